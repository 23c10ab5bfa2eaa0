package io.parley.api.server;

import io.parley.api.http.Payara;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Lets the connection of a caller who has logged in stay idle on a dedicated WildFly. Undertow's
 * read timeout also counts between requests, and a POST that is sent just as it ends fails. So it
 * is raised above the time for which clients keep a connection, except while a body is awaited.
 *
 * <p>Call these methods only while the request's body or response is unfinished. Afterwards they
 * could keep Undertow from reading the next request.
 */
public final class IdleConnections {
  private static final System.Logger LOG = System.getLogger(IdleConnections.class.getName());

  /**
   * The {@code read-timeout} in {@code 40-http.cli}. Any other timeout was chosen by the server's
   * administrator, and is left alone.
   */
  private static final int READ_MILLIS = 20_000;

  /** Clients may keep an idle connection for as long as 20 minutes. */
  private static final int IDLE_MILLIS = 21 * 60_000;

  private record Undertow(
      Method exchange,
      Method connection,
      Method channel,
      Method getOption,
      Method setOption,
      Method source,
      Method suspendReads,
      Object readTimeout) {}

  private static volatile @Nullable Undertow undertow;

  private IdleConnections() {}

  /** For a request that has arrived whole, from a caller who has logged in. */
  public static void allow(HttpServletRequest request) {
    replaceTimeout(request, READ_MILLIS, IDLE_MILLIS);
  }

  /** For a request whose body is still arriving. */
  public static void forbid(HttpServletRequest request) {
    replaceTimeout(request, IDLE_MILLIS, READ_MILLIS);
  }

  private static void replaceTimeout(HttpServletRequest request, int from, int to) {
    if (Payara.IS_SERVER || !request.getProtocol().equals("HTTP/1.1")) {
      return;
    }
    try {
      Undertow api = undertow;
      if (api == null) {
        api = lookUp(request.getClass());
        undertow = api;
      }
      Object channel = api.channel.invoke(api.connection.invoke(api.exchange.invoke(request)));
      if (api.getOption.invoke(channel, api.readTimeout) instanceof Integer now && now == from) {
        api.setOption.invoke(channel, api.readTimeout, to);
        // This cancels the running timer. Undertow starts another when it next waits for bytes.
        api.suspendReads.invoke(api.source.invoke(channel));
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.log(System.Logger.Level.DEBUG, "The server's read timeout applies", e);
    }
  }

  private static Undertow lookUp(Class<?> request) throws ReflectiveOperationException {
    Method exchange = request.getMethod("getExchange");
    ClassLoader core = exchange.getReturnType().getClassLoader();
    Method channel =
        core.loadClass("io.undertow.server.AbstractServerConnection").getMethod("getChannel");
    Class<?> stream = channel.getReturnType();
    Class<?> option = stream.getClassLoader().loadClass("org.xnio.Option");
    Method source = stream.getMethod("getSourceChannel");
    return new Undertow(
        exchange,
        exchange.getReturnType().getMethod("getConnection"),
        channel,
        stream.getMethod("getOption", option),
        stream.getMethod("setOption", option, Object.class),
        source,
        source.getReturnType().getMethod("suspendReads"),
        stream.getClassLoader().loadClass("org.xnio.Options").getField("READ_TIMEOUT").get(null));
  }
}
