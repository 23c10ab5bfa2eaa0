package io.parley.hazelcast.tls;

import static com.hazelcast.internal.nio.IOUtil.compactOrClear;

import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.nio.Packet;
import com.hazelcast.internal.nio.PacketIOHelper;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.tcp.PacketDecoder;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;

/**
 * Replaces Hazelcast's packet decoder, to protect the node from what other members send. Refuses an
 * oversized packet before allocating memory for it. Drops packets that have a forbidden type or
 * exceed the budget. Gives each event the connection's {@link Postmark}.
 */
final class BoundedPacketDecoder extends PacketDecoder {
  private static final Logger LOG = System.getLogger(BoundedPacketDecoder.class.getName());

  /** Version, flags and partition come before the length. */
  private static final int LENGTH_AT = 7;

  private static final int HEADER_BYTES = LENGTH_AT + Integer.BYTES;

  private final PacketIOHelper reader = new PacketIOHelper();
  private final int maxBytes;
  private final ArrivingPackets<ServerConnection> arriving;
  private final PacketBudget budget;
  private final Runnable refused;
  private final Runnable full;

  /** Whether {@link #reader} has taken a packet's header, and waits for the rest. */
  private boolean inPartialPacket;

  /**
   * Creates the decoder of one connection.
   *
   * @param refused called for each packet of a forbidden type
   * @param full called for each packet that exceeds the budget
   */
  BoundedPacketDecoder(
      ServerConnection connection,
      Consumer<Packet> packets,
      int maxBytes,
      ArrivingPackets<ServerConnection> arriving,
      PacketBudget budget,
      Runnable refused,
      Runnable full) {
    super(connection, packets);
    this.maxBytes = maxBytes;
    this.arriving = arriving;
    this.budget = budget;
    this.refused = refused;
    this.full = full;
  }

  @Override
  public void handlerAdded() {
    super.handlerAdded();
    channel.addCloseListener(closed -> arriving.ends(connection));
  }

  @Override
  protected void onPacketComplete(Packet packet) {
    byte[] bytes = packet.toByteArray();
    try {
      if (bytes.length <= HeapData.DATA_OFFSET) {
        throw new HazelcastSerializationException("packet: got " + bytes.length + " bytes");
      }
      AllowedTypes.require(packet.getType(), at -> bytes[HeapData.DATA_OFFSET + at]);
    } catch (HazelcastSerializationException | ArrayIndexOutOfBoundsException e) {
      LOG.log(Level.DEBUG, "Dropped a packet of " + connection, e);
      refused.run();
      return;
    }
    // An event is a topic's message. Most come as event packets, which wait in the queue that the
    // budget limits. But Hazelcast sends one event in 100,000 wrapped in an operation, which goes
    // to another queue. Such an event is accepted only if it is small.
    boolean room = true;
    if (packet.getPacketType() == Packet.Type.EVENT) {
      stamp(bytes, bytes.length);
      room = budget.admit(packet, connection);
    } else if (AllowedTypes.isEvent(packet.getType(), at -> bytes[HeapData.DATA_OFFSET + at])) {
      // The operation has an int after its event, so the postmark's place ends before that.
      stamp(bytes, bytes.length - Integer.BYTES);
      room = bytes.length <= PacketBudget.SMALL;
    }
    if (room) {
      super.onPacketComplete(packet);
    } else {
      full.run();
    }
  }

  /**
   * Writes the connection's postmark into an event. Other packets must not get one, because the
   * master relays other members' operations over its own connections.
   */
  private void stamp(byte[] packet, int end) {
    if (channel.attributeMap().get(TlsSession.class) instanceof TlsSession session) {
      session.inbound().postmark().stamp(packet, end);
    }
  }

  @Override
  public HandlerStatus onRead() throws IOException {
    src.flip();
    try {
      while (src.hasRemaining()) {
        int length = 0;
        if (!inPartialPacket) {
          if (src.remaining() < HEADER_BYTES) {
            break;
          }
          // Peek at the length, because the reader allocates that much as soon as it sees it.
          length = src.getInt(src.position() + LENGTH_AT);
          if (length < 0 || length > maxBytes) {
            throw new IOException("packet: got " + length + " bytes, want 0 to " + maxBytes);
          }
        }
        Packet packet = reader.readFrom(src);
        if (packet == null) {
          if (!inPartialPacket) {
            inPartialPacket = true;
            arriving.begins(connection, length);
            if (!connection.isAlive()) {
              // Another thread closed it meanwhile, and the close listener has already run.
              arriving.ends(connection);
            }
          }
          break;
        }
        if (inPartialPacket) {
          inPartialPacket = false;
          arriving.ends(connection);
        }
        onPacketComplete(packet);
      }
      return HandlerStatus.CLEAN;
    } finally {
      compactOrClear(src);
    }
  }
}
