package io.parley.client.cdi;

import io.parley.client.internal.HostServer;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops with the web application, because the server's JNDI names are available only
 * then. It runs in every application with this jar, even one without beans. If the whole server
 * stops, it stops earlier, while a node on that server still responds.
 *
 * @hidden Public only so that the container can create it.
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public class ApplicationListener implements ServletContextListener {
  /** Ends the extension's work; null if the application has no beans. */
  private @Nullable AutoCloseable begun;

  private Runnable cancelEarlyEnd = () -> {};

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
    cancelEarlyEnd = HostServer.closeBeforeStop(extension::end);
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    cancelEarlyEnd.run();
    try {
      if (begun != null) {
        begun.close();
      }
    } catch (Exception e) {
      throw new IllegalStateException("the consumers of Parley's log have not stopped", e);
    }
  }
}
