package io.parley.hazelcast.tls;

import io.parley.limit.FairShares;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Limits the heap that partly received packets hold. Hazelcast allocates a whole packet when its
 * first bytes arrive. Over the limit, this class closes the longest-waiting connection of the host
 * with the most such packets. Thread-safe.
 *
 * @param <C> a connection
 */
final class ArrivingPackets<C> {
  /** Smaller packets take little memory compared with their connection's buffers. */
  static final int SMALL = 64 * 1024;

  private final long max;
  private final Function<C, Object> host;
  private final Consumer<C> close;

  /** The length of the packet that each connection is receiving, the oldest first. */
  private final Map<C, Integer> arriving = new LinkedHashMap<>();

  private long bytes;

  /**
   * Creates the limit.
   *
   * @param max the limit in bytes, which must exceed the largest packet
   * @param close closes a connection; must not block
   */
  ArrivingPackets(long max, Function<C, Object> host, Consumer<C> close) {
    this.max = max;
    this.host = host;
    this.close = close;
  }

  /** Records the start of a packet. A connection receives one packet at a time. */
  void begins(C connection, int length) {
    if (length <= SMALL) {
      return;
    }
    List<C> closing = new ArrayList<>();
    synchronized (this) {
      arriving.put(connection, length);
      bytes += length;
      while (bytes > max) {
        // Keeping all but one yields the single connection to close, which may be this one.
        C one = FairShares.excess(List.copyOf(arriving.keySet()), host, arriving.size() - 1).get(0);
        ends(one);
        closing.add(one);
      }
    }
    closing.forEach(close);
  }

  /** Records that the packet is complete or its connection is closed. */
  synchronized void ends(C connection) {
    Integer length = arriving.remove(connection);
    if (length != null) {
      bytes -= length;
    }
  }
}
