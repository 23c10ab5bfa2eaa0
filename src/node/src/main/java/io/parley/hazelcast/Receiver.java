package io.parley.hazelcast;

import com.google.protobuf.InvalidProtocolBufferException;
import com.hazelcast.cluster.Member;
import com.hazelcast.internal.serialization.impl.SerializationConstants;
import com.hazelcast.topic.MessageListener;
import com.hazelcast.topic.impl.DataAwareMessage;
import io.parley.checkpoint.TransferMessage;
import io.parley.gossip.Message;
import io.parley.wire.Arrived;
import io.parley.wire.MalformedMessageException;
import io.parley.wire.WireCodec;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Receives a message from a topic: decodes it, checks the sender against the publishing member, and
 * puts it in the inbox of its kind. Never blocks Hazelcast's thread and never throws into it.
 */
final class Receiver implements MessageListener<Object> {
  private static final Logger LOG = System.getLogger(Receiver.class.getName());

  /** A simulated network split ends by itself, in case the administrator never ends it. */
  private static final Duration LONGEST_SPLIT = Duration.ofMinutes(10);

  /** {@link WireCodec#decode}. */
  interface Decoder {
    Arrived decode(byte[] bytes) throws MalformedMessageException;
  }

  private final Decoder decoder;
  private final Inbox<Message> gossip;
  private final Inbox<ReceivedTransfer> transfers;
  private final SendWindow window;
  private final TransportCounters counters;
  private final @Nullable MessageAuthenticator seals;

  /** The error that keeps this node from decoding messages; null while it can. */
  private volatile @Nullable String deafness;

  private final Flooders flooders = new Flooders();

  /** The nodes that an administrator has split this one from, even if that has expired. */
  private volatile Set<String> splitFrom = Set.of();

  private volatile long splitSince;

  /**
   * Creates a receiver that fills these two inboxes.
   *
   * @param seals null if messages are not sealed
   */
  Receiver(
      Decoder decoder,
      Inbox<Message> gossip,
      Inbox<ReceivedTransfer> transfers,
      SendWindow window,
      TransportCounters counters,
      @Nullable MessageAuthenticator seals) {
    this.decoder = decoder;
    this.gossip = gossip;
    this.transfers = transfers;
    this.window = window;
    this.counters = counters;
    this.seals = seals;
  }

  @Override
  public void onMessage(com.hazelcast.topic.Message<Object> published) {
    Member publisher = published.getPublishingMember();
    if (publisher != null && publisher.localMember()) {
      return;
    }
    try {
      receive(published, publisher);
    } catch (LinkageError e) {
      recordLinkageError(e);
    } catch (RuntimeException | StackOverflowError e) {
      counters.dropped(DropReason.MALFORMED);
      LOG.log(Level.DEBUG, "Dropped what " + publisher + " published", e);
    }
  }

  /** Records a class that failed to initialise. Only a redeployment fixes that. */
  private void recordLinkageError(LinkageError e) {
    counters.dropped(DropReason.UNREADABLE);
    if (deafness == null) {
      LOG.log(Level.ERROR, "Messages cannot be read; deploy the application again", e);
    }
    deafness = e.toString();
  }

  /** The nodes whose messages are dropped now, to simulate a network split. */
  Set<String> splitFrom() {
    return System.nanoTime() - splitSince < LONGEST_SPLIT.toNanos() ? splitFrom : Set.of();
  }

  void splitFrom(Set<String> nodes) {
    splitSince = System.nanoTime();
    splitFrom = nodes;
  }

  /** Drops a node's messages without decoding them, for a few seconds; see {@link Flooders}. */
  void ignore(String node) {
    flooders.ignore(node, System.nanoTime());
  }

  /** Why nothing can be read; null while it can. */
  @Nullable String deafness() {
    return deafness;
  }

  private void receive(com.hazelcast.topic.Message<Object> published, Member publisher) {
    String node = publisher == null ? null : publisher.getAttribute(Members.NODE_ATTRIBUTE);
    if (node == null) {
      counters.dropped(DropReason.UNKNOWN_SENDER);
      return;
    }
    // Accept only byte arrays, so that no object is deserialized.
    if (!(published instanceof DataAwareMessage data)
        || data.getMessageData().getType() != SerializationConstants.CONSTANT_TYPE_BYTE_ARRAY) {
      counters.dropped(DropReason.MALFORMED);
      return;
    }
    byte[] bytes = (byte[]) data.getMessageObject();
    if (seals == null) {
      receive(node, bytes);
      return;
    }
    MessageAuthenticator.Opened opened;
    try {
      opened = seals.open(bytes);
    } catch (InvalidProtocolBufferException e) {
      counters.dropped(DropReason.MALFORMED);
      return;
    }
    // A message whose seal does not verify is dropped. Otherwise the sender is taken from the seal,
    // which proves it, and not from the member's attribute, which is only a claim.
    if (opened == null) {
      counters.dropped(DropReason.UNPROVED);
    } else {
      receive(opened.sender(), opened.envelope());
    }
  }

  private void receive(String node, byte[] bytes) {
    if (!splitFrom.isEmpty() && splitFrom().contains(node)) {
      counters.dropped(DropReason.SPLIT);
      return;
    }
    if (flooders.isIgnored(node, System.nanoTime())) {
      counters.dropped(DropReason.IGNORED);
      return;
    }
    Arrived arrived;
    try {
      arrived = decoder.decode(bytes);
      deafness = null;
    } catch (MalformedMessageException e) {
      counters.dropped(reason(e));
      LOG.log(Level.DEBUG, () -> "Dropped a message of " + node + ": " + e.getMessage());
      return;
    }
    if (!arrived.sender().node().equals(node)) {
      counters.dropped(DropReason.SENDER_MISMATCH);
      return;
    }
    // The member is evidently not frozen, so it may be sent more.
    window.forget(node);
    Message message = arrived.gossip();
    TransferMessage transfer = arrived.transfer();
    if (message != null) {
      gossip.put(message, Message.ENVELOPE_BYTES + message.weight(), bytes.length);
    } else if (transfer != null) {
      transfers.put(
          new ReceivedTransfer(node, transfer),
          Message.ENVELOPE_BYTES + transfer.weight(),
          bytes.length);
    }
  }

  private static DropReason reason(MalformedMessageException e) {
    return switch (e.reason()) {
      case OVERSIZED -> DropReason.OVERSIZED;
      case MALFORMED -> DropReason.MALFORMED;
      case WRONG_VERSION -> DropReason.WRONG_VERSION;
      case INVALID -> DropReason.INVALID;
    };
  }
}
