package io.parley.hazelcast.tls;

import com.hazelcast.internal.nio.Packet;
import io.parley.limit.FairShares;
import java.util.IdentityHashMap;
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

  private static final long SWEEP_INTERVAL_NANOS = 1_000_000_000L;

  private record UnreadPacket(Object connection, int bytes, long since) {}

  private final FairShares bytes;
  private final LongSupplier nanos;

  /** The admitted packets. Equal packets each take room, so they are compared by identity. */
  private final IdentityHashMap<Packet, UnreadPacket> waiting = new IdentityHashMap<>();

  private long lastSweep;

  /**
   * Creates an unused budget.
   *
   * @param max in bytes
   * @param nanos a clock, of which only differences matter
   */
  PacketBudget(long max, LongSupplier nanos) {
    this.bytes = new FairShares(max, max / 2);
    this.nanos = nanos;
  }

  /** Reserves room for a packet until it is {@link #read}. Returns false if there is none. */
  synchronized boolean admit(Packet packet, Object connection) {
    int length = packet.totalSize();
    if (length <= SMALL) {
      return true;
    }
    long now = nanos.getAsLong();
    boolean admitted = bytes.tryTake(connection, length);
    // Hazelcast drops packets without notice, and their room would stay taken for ever. So when the
    // budget is full, the old ones are written off, at most once a second.
    if (!admitted && now - lastSweep > SWEEP_INTERVAL_NANOS) {
      lastSweep = now;
      waiting.values().removeIf(one -> now - one.since() > FORGOTTEN_NANOS && release(one));
      admitted = bytes.tryTake(connection, length);
    }
    if (admitted) {
      waiting.put(packet, new UnreadPacket(connection, length, now));
    }
    return admitted;
  }

  /** Releases a packet's room when reading begins. */
  synchronized void read(Packet packet) {
    UnreadPacket one = waiting.remove(packet);
    if (one != null) {
      release(one);
    }
  }

  /**
   * Gives a packet's room back. It always returns true, so that the sweep's condition can call it.
   */
  private boolean release(UnreadPacket one) {
    bytes.release(one.connection(), one.bytes());
    return true;
  }
}
