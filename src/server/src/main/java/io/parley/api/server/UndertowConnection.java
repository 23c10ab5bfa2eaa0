package io.parley.api.server;

import io.parley.api.http.Payara;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a request on WildFly. The servlet API can only complete a response, after which
 * Undertow may still wait for the client to read the rest. See also {@link PayaraConnections}.
 */
public final class UndertowConnection {
  private static final System.Logger LOG = System.getLogger(UndertowConnection.class.getName());

  private final @Nullable Closeable connection;

  private UndertowConnection(@Nullable Closeable connection) {
    this.connection = connection;
  }

  /** Call it while the request is suspended. On other servers the result does nothing. */
  public static UndertowConnection of(ServletRequest request) {
    if (Payara.IS_SERVER) {
      return new UndertowConnection(null);
    }
    try {
      // An injected request is a proxy, which cannot be unwrapped.
      ServletRequest original = request.getAsyncContext().getRequest();

      return new UndertowConnection((Closeable) get(exchange(original), "getConnection"));
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.log(System.Logger.Level.DEBUG, "Only the server's write timeout applies", e);
      return new UndertowConnection(null);
    }
  }

  private static Object exchange(ServletRequest request) throws ReflectiveOperationException {
    return request instanceof ServletRequestWrapper wrapper
        ? exchange(wrapper.getRequest())
        : get(request, "getExchange");
  }

  static Object get(Object from, String getter) throws ReflectiveOperationException {
    return from.getClass().getMethod(getter).invoke(from);
  }

  /** Closes it without flushing. With HTTP/2, only the request's stream is reset. */
  public void abort() {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "The connection has failed already", e);
    }
  }
}
