package io.parley.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.topic.ITopic;
import io.parley.crdt.Origin;
import io.parley.wire.WireCodec;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Encodes, seals and publishes messages. Never throws: it counts what it cannot send. Thread-safe.
 */
final class Publisher {
  private static final Logger LOG = System.getLogger(Publisher.class.getName());

  private final HazelcastSettings settings;
  private final WireCodec codec;
  private final Members members;
  private final SendWindow window;
  private final MemberKeeper keeper;

  /**
   * Adds a <b>seal</b> to each message, which proves its sender. Null if messages are not sealed.
   */
  private final @Nullable MessageAuthenticator seals;

  Publisher(
      HazelcastSettings settings,
      WireCodec codec,
      Members members,
      SendWindow window,
      MemberKeeper keeper,
      @Nullable MessageAuthenticator seals) {
    this.settings = settings;
    this.codec = codec;
    this.members = members;
    this.window = window;
    this.keeper = keeper;
    this.seals = seals;
  }

  void publish(QueuedMessage outgoing, TransportCounters counters) {
    publish(
        counters,
        outgoing.node(),
        () -> codec.encode(outgoing.message()),
        (running, encoded) -> {
          if (outgoing.node() == null) {
            publishToAll(running, encoded, counters);
          } else {
            publishTo(outgoing.node(), running, encoded, counters);
          }
        });
  }

  void publish(TransferLane.QueuedTransfer outgoing, TransportCounters counters) {

    publish(
        counters,
        outgoing.node(),
        // The receiver of a transfer uses only the sender's node id, so any incarnation will do.
        () -> codec.encode(new Origin(settings.nodeId(), 0), outgoing.message()),
        (running, encoded) -> {
          String node = outgoing.node();
          if (members.others().contains(node) && !window.mayPush(node, encoded.length)) {
            counters.dropped(DropReason.SILENT_MEMBER);
          } else {
            publishTo(node, running, encoded, counters);
          }
        });
  }

  /**
   * Encodes a message, and passes it to {@code publisher}.
   *
   * @param node the receiver, or null for all members
   */
  private void publish(
      TransportCounters counters,
      @Nullable String node,
      Supplier<byte[]> encoded,
      BiConsumer<HazelcastInstance, byte[]> publisher) {
    HazelcastInstance running = keeper.instance();
    if (running == null) {
      counters.dropped(DropReason.NOT_RUNNING);
      return;
    }
    if (node != null && !members.isCompatible(node)) {
      boolean isMember = members.others().contains(node);
      counters.dropped(isMember ? DropReason.NO_COMMON_VERSION : DropReason.NO_MEMBER);
      return;
    }
    try {
      byte[] bytes = encoded.get();
      if (bytes.length > settings.maxMessageBytes()) {
        counters.dropped(DropReason.TOO_LONG);
      } else {
        publisher.accept(running, bytes);
      }
    } catch (RuntimeException e) {
      counters.dropped(DropReason.SEND_FAILED);
      LOG.log(Level.DEBUG, "A message was not sent", e);
    }
  }

  private void publishTo(
      String node, HazelcastInstance running, byte[] encoded, TransportCounters counters) {
    if (members.others().contains(node)) {
      running
          .<byte[]>getTopic(MemberConfig.NODE_TOPIC + node)
          .publish(sealed(List.of(node), encoded));
      counters.sent(encoded.length);
    } else {
      counters.dropped(DropReason.NO_MEMBER);
    }
  }

  /**
   * Publishes on the shared topic. If a member has been silent for so long that its {@link
   * SendWindow} is full, it sends to each of the other members separately instead.
   */
  private void publishToAll(HazelcastInstance running, byte[] encoded, TransportCounters counters) {
    List<String> reached = new ArrayList<>();
    boolean allMayReceive = true;
    for (String node : members.others()) {
      // A member with another protocol cannot read the message, so it needs no seal.
      if (!members.isCompatible(node)) {
        continue;
      }
      if (window.mayPush(node, encoded.length)) {
        reached.add(node);
      } else {
        allMayReceive = false;
        counters.dropped(DropReason.SILENT_MEMBER);
      }
    }
    byte[] sealed = sealed(reached, encoded);
    if (allMayReceive) {
      ITopic<byte[]> live = running.getTopic(MemberConfig.LIVE_TOPIC);
      live.publish(sealed);
    } else {
      reached.forEach(
          node -> running.<byte[]>getTopic(MemberConfig.NODE_TOPIC + node).publish(sealed));
    }
    counters.sent(encoded.length);
  }

  private byte[] sealed(List<String> receivers, byte[] encoded) {
    return seals == null ? encoded : seals.seal(receivers, encoded);
  }
}
