package io.parley.it.server;

import java.nio.file.Path;
import org.jboss.shrinkwrap.api.Archive;

/**
 * Manages the deployments and system properties of a running server. Arquillian's deployer would
 * undeploy the WAR after each test class. These deployments stay until a test removes them.
 * Thread-safe.
 */
public interface Deployments {
  /** The built WAR. */
  Path WAR = Path.of(System.getProperty("it.war", "target/parley.war"));

  /** Whether the server has started, so that it can be told to deploy. */
  boolean isStarted();

  /**
   * Whether a fault of the server itself keeps this process from ever being administered.
   *
   * @param logged the size of the server's log before the process began
   */
  default boolean needsRestart(long logged) {
    return false;
  }

  /** Deploys a WAR. On failure, throws an error with the server's message. */
  default void deploy(Path war) {
    String failure = tryDeploy(war);
    if (!failure.isEmpty()) {
      throw new AssertionError("not deployed: " + failure);
    }
  }

  /** Deploys a WAR. Returns the server's error message, or an empty string on success. */
  String tryDeploy(Path war);

  /** Deploys an archive made by the test. */
  void deploy(Archive<?> archive);

  /**
   * Returns whether the archive is deployed.
   *
   * @param name the file name, with its extension
   */
  boolean isDeployed(String name);

  /** Undeploys the archive if it is deployed. */
  void undeploy(String name);

  /** Sets a system property of the server, until {@link #clearProperty}. */
  void setProperty(String name, String value);

  void clearProperty(String name);

  /** Returns the HTTPS port. Only a shared server has one. */
  int httpsPort();
}
