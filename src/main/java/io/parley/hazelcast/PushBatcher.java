package io.parley.hazelcast;

import io.parley.gossip.Ack;
import io.parley.gossip.AckRequest;
import io.parley.gossip.Acknowledgements;
import io.parley.gossip.PushMessage;
import io.parley.replica.Limits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Joins the pushes of a busy node, because each push costs every peer a commit. A single write is
 * sent at once. After a push of several writes the sender pauses, so that the next ones gather. It
 * does not pause while writes here or at a peer wait for acknowledgements. Messages stay in order.
 *
 * <p>Source: RFC 896, "The small-packet problem", with a timer in place of the acknowledgement.
 */
final class PushBatcher implements Consumer<List<QueuedMessage>> {
  /** Several commits long, and far shorter than the time after which a push counts as lost. */
  private static final Duration LINGER = Duration.ofMillis(10);

  /** Larger pushes save nothing more. This fits every allowed message size. */
  static final long FULL_BYTES = Limits.MIN_MESSAGE_BYTES / 2;

  private final Consumer<QueuedMessage> publisher;
  private final LongConsumer pause;
  private final LongSupplier nanoTime;
  private long urgentUntil;

  /**
   * @param pause waits for this many nanoseconds
   */
  PushBatcher(Consumer<QueuedMessage> publisher, LongConsumer pause, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.urgentUntil = nanoTime.getAsLong();
    this.publisher = publisher;
    this.pause = pause;
  }

  @Override
  public void accept(List<QueuedMessage> waiting) {
    boolean busy = false;
    long bytes = 0;
    for (QueuedMessage one : joined(waiting)) {
      publisher.accept(one);
      if (one.message() instanceof AckRequest || one.message() instanceof Ack) {
        urgentUntil = nanoTime.getAsLong() + 2 * Acknowledgements.RENEWAL.toNanos();
      }
      busy |=
          one.message() instanceof PushMessage push && push.delta().to() - push.delta().from() > 1;
      bytes += one.message().weight();
    }
    // A pause must not limit how much can be sent.
    if (busy
        && nanoTime.getAsLong() - urgentUntil >= 0
        && bytes < FULL_BYTES
        && waiting.size() < OutboundQueue.AT_ONCE) {
      pause.accept(LINGER.toNanos());
    }
  }

  private static Deque<QueuedMessage> joined(List<QueuedMessage> waiting) {
    Deque<QueuedMessage> joined = new ArrayDeque<>();
    for (QueuedMessage next : waiting) {
      Optional<PushMessage> both =
          joined.isEmpty() ? Optional.empty() : join(joined.getLast(), next);
      if (both.isPresent()) {
        joined.removeLast();
        joined.add(new QueuedMessage(next.node(), both.get()));
      } else {
        joined.add(next);
      }
    }
    return joined;
  }

  private static Optional<PushMessage> join(QueuedMessage one, QueuedMessage next) {
    return Objects.equals(one.node(), next.node())
            && one.message() instanceof PushMessage first
            && next.message() instanceof PushMessage second
        ? first.followedBy(second, FULL_BYTES)
        : Optional.empty();
  }
}
