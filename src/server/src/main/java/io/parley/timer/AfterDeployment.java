package io.parley.timer;

import jakarta.ejb.EJB;
import jakarta.servlet.GenericServlet;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;

/**
 * Signals the end of deployment and serves no requests. It is the last servlet loaded at startup,
 * so it is the last application code that a deployment calls.
 *
 * <p>Payara briefly closes the WAR's JARs at the end of a deployment. A class that another thread
 * is loading just then fails to load. The failure is permanent if a static initialiser needs the
 * class. So background work starts only after that.
 *
 * <p>Payara also stops loading classes before it destroys beans. So there the node stops with this
 * servlet.
 */
public class AfterDeployment extends GenericServlet {
  private static final long serialVersionUID = 1;

  @EJB private transient NodeStartup startup;

  @Override
  public void init() {
    startup.deployed();
  }

  @Override
  public void destroy() {
    if (System.getProperty("com.sun.aas.instanceRoot") != null) {
      startup.undeploying();
    }
  }

  @Override
  public void service(ServletRequest request, ServletResponse response) {
    throw new UnsupportedOperationException("has no path");
  }
}
