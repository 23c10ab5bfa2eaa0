package io.parley.client.cdi;

import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops with the web application, because the server's JNDI names are available only
 * then. It runs in every application with this jar, even one without beans.
 */
public class ApplicationListener implements ServletContextListener {
  private @Nullable AutoCloseable begun;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    BeanManager beans;
    ParleyExtension extension;
    try {
      beans = CDI.current().getBeanManager();
      extension = beans.getExtension(ParleyExtension.class);
    } catch (IllegalStateException | IllegalArgumentException | NoClassDefFoundError e) {
      // There are no beans here.
      return;
    }

    begun = extension::end;
    try {
      extension.begin(beans);
    } catch (NamingException e) {
      throw new IllegalStateException("the consumers of Parley's log cannot start", e);
    }
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    try {
      if (begun != null) {
        begun.close();
      }
    } catch (Exception e) {
      throw new IllegalStateException("the consumers of Parley's log have not stopped", e);
    }
  }
}
