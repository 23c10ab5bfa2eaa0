package io.parley.hazelcast.tls;

import com.hazelcast.internal.nio.Packet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Limits the heap that unread events hold. Hazelcast limits their number but not their bytes. One
 * connection may use half the budget. Thread-safe.
 */
final class PacketBudget {
  /** Even a full Hazelcast queue of packets this small takes little memory. */
  static final int SMALL = 4096;

  /** A packet that is unread for this long was dropped by Hazelcast. */
  private static final long FORGOTTEN_NANOS = 20_000_000_000L;

  private static final long LOOK_NANOS = 1_000_000_000L;

  private record UnreadPacket(Object connection, int bytes, long since) {}

  private final long max;
  private final LongSupplier nanos;
  private final IdentityHashMap<Packet, UnreadPacket> waiting = new IdentityHashMap<>();
  private final Map<Object, Long> perConnection = new HashMap<>();
  private long bytes;
  private long looked;

  /**
   * @param max in bytes
   * @param nanos a clock, of which only differences matter
   */
  PacketBudget(long max, LongSupplier nanos) {
    this.max = max;
    this.nanos = nanos;
  }

  /** Reserves room for a packet until it is {@link #read}. Returns false if there is none. */
  synchronized boolean admit(Packet packet, Object connection) {
    int length = packet.totalSize();
    if (length <= SMALL) {
      return true;
    }
    long now = nanos.getAsLong();
    if (!hasRoom(length, connection) && now - looked > LOOK_NANOS) {
      looked = now;
      waiting.values().removeIf(one -> now - one.since() > FORGOTTEN_NANOS && release(one));
    }
    if (!hasRoom(length, connection)) {
      return false;
    }
    waiting.put(packet, new UnreadPacket(connection, length, now));
    perConnection.merge(connection, (long) length, Long::sum);
    bytes += length;
    return true;
  }

  private boolean hasRoom(int length, Object connection) {
    return bytes + length <= max && perConnection.getOrDefault(connection, 0L) + length <= max / 2;
  }

  /** Releases a packet's room when reading begins. */
  synchronized void read(Packet packet) {
    UnreadPacket one = waiting.remove(packet);
    if (one != null) {
      release(one);
    }
  }

  private boolean release(UnreadPacket one) {
    bytes -= one.bytes();
    perConnection.computeIfPresent(
        one.connection(), (c, held) -> held == one.bytes() ? null : held - one.bytes());
    return true;
  }
}
