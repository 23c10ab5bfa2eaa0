package io.parley.api.grizzly;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.Transport;
import org.glassfish.grizzly.nio.NIOConnection;
import org.glassfish.grizzly.nio.NIOTransport;

/**
 * Protects Payara from clients that hold connections without using them. A periodic {@link #look}
 * closes connections that have stopped reading ({@link Stalls}), that leave a request unfinished
 * ({@link UnfinishedRequests}), or that are among too many without a login ({@link Strangers}).
 * Thread-safe.
 *
 * <p>With a limit on connections, all of this applies to every connection of the ports for
 * applications. Without a limit, only stalls are checked, and only on connections that have called
 * this application.
 */
public final class GrizzlyConnections {
  private static final System.Logger LOG = System.getLogger(GrizzlyConnections.class.getName());

  private final Ports ports;
  private final Executor ends;
  private final Set<NIOConnection> callers = ConcurrentHashMap.newKeySet();
  private final Map<NIOTransport, Listener> listeners = new HashMap<>();
  private final Stalls stalls = new Stalls();
  private final Strangers strangers = new Strangers();
  private final UnfinishedRequests unfinished = new UnfinishedRequests();
  private boolean released;

  /**
   * Looks after the connections of the Payara in which this runs.
   *
   * @param ends closes connections, which runs the listeners of the server and its applications
   */
  public GrizzlyConnections(Executor ends) {
    this(new PayaraPorts(), ends);
  }

  GrizzlyConnections(Ports ports, Executor ends) {
    this.ports = ports;
    this.ends = ends;
  }

  /**
   * Notes that a call has arrived.
   *
   * @param connection one of Grizzly's connections
   * @param loggedIn whether the call has valid credentials
   */
  public void called(Object connection, boolean loggedIn) {
    NIOConnection caller = (NIOConnection) connection;
    if (loggedIn) {
      strangers.loggedIn(caller);
    }
    callers.add(caller);
  }

  /**
   * Closes stalled connections, unfinished requests and surplus strangers, and limits ports that
   * are new. Call it about once a second.
   *
   * @param maxConnections the limit for each new port; 0 for none
   * @param patience how long a client may read nothing, or leave a request unfinished
   * @param now a monotonic clock's time, in ns
   * @throws ReflectiveOperationException if this release of Payara does not list its connections;
   *     stalled callers are still closed
   */
  public synchronized void look(int maxConnections, Duration patience, long now)
      throws ReflectiveOperationException {
    callers.removeIf(caller -> !caller.isOpen());
    strangers.forgetClosed();
    listeners.keySet().removeIf(NIOTransport::isStopped);
    if (released) {
      return;
    }
    close(stalls.look(Stream.concat(callers.stream(), ofLimitedPorts()), patience, now));
    if (maxConnections > 0) {
      for (NIOTransport port : ports.list()) {
        if (port.getState().getState() == Transport.State.STARTED && !listeners.containsKey(port)) {
          listeners.put(port, new Listener(port, maxConnections, strangers));
        }
      }
    }
    close(strangers.look(ofLimitedPorts(), now));
    close(unfinished.look(ofLimitedPorts(), patience, now));
  }

  private Stream<NIOConnection> ofLimitedPorts() {
    return listeners.values().stream().flatMap(Listener::connections);
  }

  private void close(List<NIOConnection> connections) {
    if (!connections.isEmpty()) {
      ends.execute(() -> connections.forEach(GrizzlyConnections::reset));
    }
  }

  /**
   * Closes a connection with a TCP reset, which a linger time of 0 causes. After an ordinary close,
   * the operating system would keep the socket and go on trying to deliver its unsent bytes.
   */
  private static void reset(NIOConnection connection) {
    try {
      ((NetworkChannel) connection.getChannel()).setOption(StandardSocketOptions.SO_LINGER, 0);
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "A connection has ended by itself", e);
    }
    connection.terminateSilently();
  }

  /** Leaves all connections to the server again. */
  public synchronized void release() {
    released = true;
    strangers.release();
    stalls.release();
    listeners.values().forEach(Listener::release);
  }

  /** Closes one of Grizzly's connections after what is queued for it. */
  public static void abort(Object connection) {
    ((Connection<?>) connection).closeSilently();
  }
}
