package io.parley.api.server;

import io.parley.api.grizzly.GrizzlyConnections;
import io.parley.api.http.Pace;
import io.parley.api.http.Payara;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Bounds Payara's connections, and closes those whose clients have stopped reading. The servlet API
 * can do neither. Does nothing on other servers. If a release of Payara hides its connections, the
 * log says so once and calls go on. Thread-safe.
 */
@ApplicationScoped
public class PayaraConnections {
  private static final System.Logger LOG = System.getLogger(PayaraConnections.class.getName());

  private static final String REQUEST = "org.apache.catalina.connector.RequestFacade";

  /** The getters that lead from Payara's request to Grizzly's connection. */
  private static final List<String> TO_CONNECTION =
      List.of("getUnwrappedCoyoteRequest", "getCoyoteRequest", "getContext", "getConnection");

  private record Watch(List<Method> getters, GrizzlyConnections connections, Runnable endSweeps) {}

  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;

  @Inject private Scheduler scheduler;

  @Inject private StreamEnds ends;

  private final AtomicBoolean warned = new AtomicBoolean();
  private volatile @Nullable Watch watch;

  /** How many filters have called {@link #start} and not yet {@link #stop}. */
  private int filters;

  /**
   * Begins to look after the ports, before anybody has called. Payara has a filter for each virtual
   * server, and each must call this and {@link #stop} once.
   */
  public synchronized void start() {
    if (filters++ > 0 || !Payara.IS_SERVER) {
      return;
    }
    try {
      List<Method> getters = new ArrayList<>();
      Class<?> type = Class.forName(REQUEST);
      for (String name : TO_CONNECTION) {
        Method getter = type.getMethod(name);
        getters.add(getter);
        type = getter.getReturnType();
      }
      GrizzlyConnections connections = new GrizzlyConnections(ends);
      watch = new Watch(getters, connections, scheduler.sweep(() -> sweep(connections)));
      sweep(connections);
    } catch (ReflectiveOperationException | LinkageError e) {
      warn(e);
    }
  }

  /** Looks after the request's connection from now on. Call it on the request's first thread. */
  public void called(HttpServletRequest request, boolean loggedIn) {
    withConnection(request, (all, connection) -> all.called(connection, loggedIn));
  }

  /** Closes a suspended request's connection without completing the response. */
  public void abort(HttpServletRequest request) {
    withConnection(request, (all, connection) -> GrizzlyConnections.abort(connection));
  }

  private void withConnection(
      HttpServletRequest request, BiConsumer<GrizzlyConnections, Object> action) {
    Watch current = watch;
    if (current == null) {
      return;
    }
    Object reached = request;
    while (reached instanceof ServletRequestWrapper wrapper) {
      reached = wrapper.getRequest();
    }
    try {
      for (Method getter : current.getters()) {
        reached = getter.invoke(reached);
      }
      action.accept(current.connections(), reached);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      warn(e);
    }
  }

  private void sweep(GrizzlyConnections connections) {
    boolean started = node.started();
    try {
      connections.look(
          started ? settings.get().get(AccessSettings.MAX_CONNECTIONS) : 0,
          started ? settings.get().get(LimitSettings.READ_PATIENCE) : Pace.DEFAULT_PATIENCE,
          System.nanoTime());
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      warn(e);
    }
  }

  private void warn(Throwable cause) {
    if (!warned.getAndSet(true)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "Parley cannot access Payara's connections, perhaps because this release of Payara is not supported. While that lasts, it neither limits their number nor closes stalled ones. Use a supported release, or let a reverse proxy do both",
          cause);
    }
  }

  /**
   * Leaves the ports to the server again. This is no {@code PreDestroy} method, because Payara
   * destroys beans after the application's class loader has stopped.
   */
  public synchronized void stop() {
    Watch started = watch;
    if (--filters == 0 && started != null) {
      watch = null;
      started.endSweeps().run();
      started.connections().release();
    }
  }
}
