package io.parley.api.grizzly;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.glassfish.grizzly.Buffer;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.ConnectionProbe;
import org.glassfish.grizzly.nio.NIOConnection;

/**
 * Finds connections whose clients have stopped reading. Grizzly would keep them, and their unsent
 * bytes, until the client has read everything. Not thread-safe.
 */
final class Stalls {
  /** Half of the threads of a dedicated Payara. Each stalled connection may hold one. */
  static final int MAX_STALLED = 100;

  /** A connection counts as stalled after this time without progress. */
  static final Duration STALLED = Duration.ofSeconds(2);

  /** A connection with unsent bytes. Only these have a probe, so that others pay nothing. */
  private static final class Backlog extends ConnectionProbe.Adapter {
    private final NIOConnection connection;
    private final AtomicBoolean written = new AtomicBoolean();
    private long since;

    Backlog(NIOConnection connection, long now) {
      this.connection = connection;
      this.since = now;
    }

    @Override
    @SuppressWarnings("rawtypes")
    public void onWriteEvent(Connection to, Buffer bytes, long count) {
      if (count > 0) {
        written.set(true);
      }
    }
  }

  private final Map<NIOConnection, Backlog> backlogs = new HashMap<>();

  /**
   * Returns the connections to close: those whose client has read nothing for {@code patience}, and
   * the stalled ones beyond {@link #MAX_STALLED}. Call it about once a second.
   *
   * @param now a monotonic clock's time, in ns
   */
  List<NIOConnection> look(Stream<NIOConnection> connections, Duration patience, long now) {
    connections.filter(Stalls::hasBacklog).forEach(connection -> watch(connection, now));
    List<NIOConnection> ended = new ArrayList<>();
    Map<NIOConnection, Long> stalled = new HashMap<>();
    for (Backlog backlog : List.copyOf(backlogs.values())) {
      if (!hasBacklog(backlog.connection)) {
        forget(backlog);
      } else if (backlog.written.getAndSet(false)) {
        backlog.since = now;
      } else if (now - backlog.since >= patience.toNanos()) {
        ended.add(backlog.connection);
      } else if (now - backlog.since >= STALLED.toNanos()) {
        stalled.put(backlog.connection, now - backlog.since);
      }
    }
    ended.addAll(Crowd.excess(stalled, MAX_STALLED));
    return ended;
  }

  /** Removes all probes, so that the server no longer refers to this application. */
  void release() {
    List.copyOf(backlogs.values()).forEach(this::forget);
  }

  private static boolean hasBacklog(NIOConnection connection) {
    return connection.isOpen() && !connection.getAsyncWriteQueue().isEmpty();
  }

  private void watch(NIOConnection connection, long now) {
    if (!backlogs.containsKey(connection)) {
      Backlog backlog = new Backlog(connection, now);
      connection.getMonitoringConfig().addProbes(backlog);
      backlogs.put(connection, backlog);
    }
  }

  private void forget(Backlog backlog) {
    backlogs.remove(backlog.connection);
    backlog.connection.getMonitoringConfig().removeProbes(backlog);
  }
}
