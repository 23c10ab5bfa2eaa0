package io.parley.api.server;

import io.parley.api.http.Payara;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces WildFly's {@code max-post-size} for the API, whose routes have their own limits.
 *
 * <p>Undertow has one limit for a body and its trailers, which it collects in memory, even for a
 * refused request (CVE-2026-15561). No value suits both, because an import has any size. So the
 * listener keeps a small limit, and requests to the API get a limit on their framing instead.
 *
 * <p>A filter would be too late: Undertow refuses a long {@code Content-Length} before it calls
 * one. This class therefore puts a handler before the deployment. Undertow 2.3.27 also copies the
 * limit into a private counter as soon as it has the headers of a chunked request, so the handler
 * replaces that counter. Earlier versions have none, and no limit on trailers.
 */
@WebListener
public class UndertowBodies implements ServletContextListener {
  private static final System.Logger LOG = System.getLogger(UndertowBodies.class.getName());

  @Override
  public void contextInitialized(ServletContextEvent event) {
    if (Payara.IS_SERVER) {
      return;
    }
    try {
      Object deployment = UndertowConnection.get(event.getServletContext(), "getDeployment");
      Object info = UndertowConnection.get(deployment, "getDeploymentInfo");
      ClassLoader server = info.getClass().getClassLoader();
      Class<?> wrapper = server.loadClass("io.undertow.server.HandlerWrapper");
      Class<?> exchange = server.loadClass("io.undertow.server.HttpServerExchange");
      Exchanges exchanges =
          new Exchanges(
              exchange.getMethod("getRelativePath"),
              exchange.getMethod("getRequestContentLength"),
              exchange.getMethod("isRequestComplete"),
              exchange.getMethod("setMaxEntitySize", long.class));
      // Undertow's classes are not on this application's class path, so proxies implement its
      // interfaces. This one is HandlerWrapper.wrap(next), which returns an HttpHandler.
      InvocationHandler wrap =
          (self, method, next) -> implement(method.getReturnType(), exchanges.before(next[0]));
      info.getClass()
          .getMethod("addInitialHandlerChainWrapper", wrapper)
          .invoke(info, implement(wrapper, wrap));
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.log(
          Level.WARNING,
          "Parley could not lift the server's max-post-size for the API, so it also limits states and imports. Raise it if large uploads are refused. Cause: "
              + e);
    }
  }

  private static Object implement(Class<?> type, InvocationHandler handler) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (self, method, arguments) ->
            method.getDeclaringClass() == Object.class
                ? method.invoke(handler, arguments)
                : handler.invoke(self, method, arguments));
  }

  /** The methods that every request needs, which are looked up once. */
  private record Exchanges(Method path, Method length, Method complete, Method setLimit) {
    InvocationHandler before(Object next) {
      return (self, handleRequest, arguments) -> {
        replaceLimit(arguments[0]);
        try {
          return handleRequest.invoke(next, arguments);
        } catch (InvocationTargetException e) {
          throw e.getTargetException();
        }
      };
    }

    private void replaceLimit(Object exchange) {
      try {
        if (!(boolean) complete.invoke(exchange)
            && ((String) path.invoke(exchange)).startsWith("/api/v1/")) {
          setLimit.invoke(exchange, Long.MAX_VALUE);
          if ((long) length.invoke(exchange) < 0) {
            limitFraming(exchange);
          }
        }
      } catch (ReflectiveOperationException | RuntimeException e) {
        LOG.log(Level.DEBUG, "This request has no counter of chunks to replace", e);
      }
    }
  }

  private static void limitFraming(Object exchange) throws ReflectiveOperationException {
    Object conduit = exchange;
    for (String getter : List.of("getConnection", "getChannel", "getSourceChannel", "getConduit")) {
      conduit = UndertowConnection.get(conduit, getter);
    }
    Object reader = field(conduit, "chunkReader").get(conduit);
    Field counter = field(reader, "maxEntitySizeChecker");
    counter.set(reader, implement(counter.getType(), new FramingCounter()));
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  /**
   * Undertow calls {@code add} with each chunk's size, and {@code increment} for any other byte.
   */
  private static final class FramingCounter implements InvocationHandler {
    /**
     * The limit on the bytes between two chunks' data, and on the trailers. Parley's own WildFly
     * allows the same for a request's headers.
     */
    private static final int MAX_BYTES = 16_384;

    /** Undertow keeps its flags in the higher bits of a chunk's size. */
    private static final long MAX_CHUNK = 1L << 56;

    private int sinceLastChunk;

    @Override
    public @Nullable Object invoke(Object self, Method method, Object[] arguments)
        throws IOException {
      if (method.getName().equals("add")) {
        if ((long) arguments[0] > MAX_CHUNK) {
          throw new IOException("A chunk's size is invalid");
        }
        sinceLastChunk = 0;
      } else if (++sinceLastChunk > MAX_BYTES) {
        throw new IOException("Trailers or a chunk's extensions exceed " + MAX_BYTES + " bytes");
      }
      return null;
    }
  }
}
