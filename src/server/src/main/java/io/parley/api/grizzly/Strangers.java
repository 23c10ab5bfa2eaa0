package io.parley.api.grizzly;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.ConnectionProbe;
import org.glassfish.grizzly.Transport;
import org.glassfish.grizzly.nio.NIOConnection;

/**
 * Limits <b>strangers</b>, which are connections on which nobody has logged in. Each can keep about
 * 90 KiB of Grizzly's heap, and pipelined requests keep a thread until all are answered.
 * Thread-safe.
 */
final class Strangers extends ConnectionProbe.Adapter {
  /** How many strangers stay open after each {@link #look}. They take about 90 MiB at most. */
  static final int MAX = 1024;

  /**
   * The limit on strangers between two calls of {@link #look}. New connections beyond it are
   * refused.
   */
  static final int MAX_AT_ONCE = 2 * MAX;

  /** How many requests a stranger may make. A client needs two to answer a challenge. */
  static final int MAX_REQUESTS = 4;

  /**
   * How many network reads a stranger may cause. Grizzly keeps the buffer of each until the
   * request's headers are complete.
   */
  static final int MAX_READS = 256;

  private final Map<Connection<?>, Integer> reads = new ConcurrentHashMap<>();
  private final Map<Transport, Set<Connection<?>>> loggedInByPort = new ConcurrentHashMap<>();
  private final Map<Connection<?>, Integer> requests = new ConcurrentHashMap<>();
  private final Crowd crowd = new Crowd();
  private volatile boolean released;

  void loggedIn(Connection<?> connection) {
    knownOn(connection.getTransport()).add(connection);
  }

  /** Whether a port with so many connections must refuse another one. */
  boolean areTooMany(Transport port, int open) {
    return open - knownOn(port).size() >= MAX_AT_ONCE;
  }

  private boolean isKnown(Connection<?> connection) {
    return knownOn(connection.getTransport()).contains(connection);
  }

  private Set<Connection<?>> knownOn(Transport port) {
    return loggedInByPort.computeIfAbsent(port, first -> ConcurrentHashMap.newKeySet());
  }

  /**
   * Counts a request. Returns how many more the connection may make; negative if this request is
   * already too many.
   */
  int requestsLeft(Connection<?> connection) {
    return released || isKnown(connection)
        ? Integer.MAX_VALUE
        : MAX_REQUESTS - requests.merge(connection, 1, Integer::sum);
  }

  @Override
  @SuppressWarnings("rawtypes")
  public void onReadEvent(Connection connection, Buffer bytes, int count) {
    if (count > 0
        && !released
        && !isKnown(connection)
        && reads.merge(connection, 1, Integer::sum) > MAX_READS) {
      connection.terminateSilently();
    }
  }

  /** Drops what is known about closed connections. */
  void forgetClosed() {
    loggedInByPort.keySet().removeIf(Transport::isStopped);
    loggedInByPort.values().forEach(ofPort -> ofPort.removeIf(connection -> !connection.isOpen()));
    reads.keySet().removeIf(connection -> !connection.isOpen());
    requests.keySet().removeIf(connection -> !connection.isOpen());
  }

  /**
   * Returns the connections beyond {@link #MAX}. Call it about once a second.
   *
   * @param now a monotonic clock's time, in ns
   */
  synchronized List<NIOConnection> look(Stream<NIOConnection> connections, long now) {
    Stream<NIOConnection> strangers =
        connections.filter(connection -> connection.isOpen() && !isKnown(connection));
    return Crowd.excess(crowd.ages(strangers, now), MAX);
  }

  /**
   * Turns the limits off. A connection that is being accepted just now may still get this probe
   * after {@link Listener#release} has removed it from the others.
   */
  void release() {
    released = true;
  }
}
