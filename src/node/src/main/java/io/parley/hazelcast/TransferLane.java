package io.parley.hazelcast;

import io.parley.checkpoint.TransferMessage;
import io.parley.concurrent.QueueBounds;
import io.parley.gossip.Message;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * The queues for transfers, which copy the chunks of large states between nodes. They are separate
 * from gossip's queues, so that neither kind of message waits for the other.
 */
final class TransferLane {

  /** A message for one node. */
  record QueuedTransfer(String node, TransferMessage message) {}

  /** Responses for the requests of a few dozen nodes. Dropped responses are requested again. */
  private static final QueueBounds OUTBOX = new QueueBounds(4096, 32L << 20);

  /** Room for many small requests and the few answers that this node asks for. */
  private static final QueueBounds INBOX = new QueueBounds(4096, 16L << 20);

  private final TransportCounters counters = new TransportCounters();
  private final Inbox<ReceivedTransfer> inbox;
  private final OutboundQueue<QueuedTransfer> outbox;

  TransferLane(Executor executor, Publisher publisher) {
    inbox = new Inbox<>(INBOX, counters);
    outbox =
        new OutboundQueue<>(
            OUTBOX, executor, waiting -> waiting.forEach(one -> publisher.publish(one, counters)));
  }

  TransportCounters counters() {
    return counters;
  }

  Inbox<ReceivedTransfer> inbox() {
    return inbox;
  }

  void offer(String node, TransferMessage message) {
    DropReason dropped =
        outbox.offer(new QueuedTransfer(node, message), Message.ENVELOPE_BYTES + message.weight());
    if (dropped != null) {
      counters.dropped(dropped);
    }
  }

  TransportStatistics statistics(Set<String> duplicateNodeIds) {
    return counters.statistics(outbox.size(), inbox.size(), duplicateNodeIds);
  }

  void close() {
    outbox.close();
    inbox.close();
  }
}
