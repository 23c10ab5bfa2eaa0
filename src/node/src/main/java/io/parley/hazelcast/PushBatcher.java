package io.parley.hazelcast;

import io.parley.gossip.Ack;
import io.parley.gossip.AckRequest;
import io.parley.gossip.Acknowledgements;
import io.parley.gossip.BriefMessage;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.gossip.internal.send.JoinedPush;
import io.parley.replica.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Joins the pushes (messages that send new writes to all peers) of a busy node, because each push
 * costs every peer a commit. A single write is sent at once. After a push of several writes, or
 * many pushes in quick succession, the sender pauses, so that the next ones gather. The more writes
 * there are, the longer it pauses. It does not pause while writes here or at a peer wait for
 * acknowledgements. Messages stay in order, except that later pushes may overtake a routine digest.
 *
 * <p>Source: RFC 896, "The small-packet problem", with a timer in place of the acknowledgement.
 */
final class PushBatcher implements Consumer<List<QueuedMessage>> {
  /** The shortest pause, which lasts several commits. */
  static final Duration LINGER = Duration.ofMillis(10);

  /** The longest pause, which is still a third of the time after which a push is lost. */
  static final Duration MAX_LINGER = Duration.ofMillis(160);

  /**
   * The writes a second that cause the longest pause. At lower rates it is shorter in proportion,
   * because the peers then have time to spare, and should get each write soon.
   */
  static final int BUSY_RATE = 20_000;

  /**
   * So many writes in each commit cause the longest pause too. They show that callers queue up,
   * which on a slow machine or database happens at a lower rate.
   */
  static final int BUSY_COMMIT = 32;

  /**
   * The weight up to which pushes are joined. Larger pushes would save nothing more, and this fits
   * even the smallest allowed limit on messages.
   */
  static final long FULL_BYTES = Limits.MIN_MESSAGE_BYTES / 2;

  /** So many quick pushes of one write each suggest a single caller that writes in a loop. */
  static final int MIN_STREAK = 16;

  private static final int MAX_STREAK = 1024;

  /**
   * A send that takes longer suggests a frozen member or a full queue in Hazelcast. For {@link
   * #SLOW_FOR} afterwards no message is urgent, so that no writer thread blocks in a send.
   */
  private static final Duration SLOW_SEND = Duration.ofMillis(100);

  private static final Duration SLOW_FOR = Duration.ofSeconds(5);

  private final Consumer<QueuedMessage> publisher;
  private final LongConsumer pause;
  private final LongSupplier nanoTime;

  /** Until when writes are assumed to wait for acknowledgements, by {@link #nanoTime}. */
  private volatile long urgentUntil;

  /** Until when a slow send keeps all messages from being urgent. */
  private volatile long slowUntil;

  private long lastPush;

  /** How many pushes in a row have come less than half a pause apart. */
  private int streak;

  /**
   * The streak that causes a pause. It doubles with each such pause, and falls back once a push has
   * several writes. So pauses become rare if they gather nothing, as when the caller waits for each
   * write to appear at a peer before it makes the next.
   */
  private int streakToPause = MIN_STREAK;

  /**
   * Creates a batcher that passes the joined messages to {@code publisher}.
   *
   * @param pause waits for this many nanoseconds
   */
  PushBatcher(Consumer<QueuedMessage> publisher, LongConsumer pause, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.urgentUntil = nanoTime.getAsLong();
    this.slowUntil = urgentUntil;
    this.publisher = publisher;
    this.pause = pause;
  }

  /**
   * Whether a write may be waiting for this message, and it is quick to send, so that the caller
   * may send it on its own thread. Thread-safe.
   */
  boolean isUrgent(Message message) {
    return isAcknowledging()
        && nanoTime.getAsLong() - slowUntil >= 0
        && (message instanceof Ack
            || (message instanceof PushMessage && message.weight() < FULL_BYTES));
  }

  /** Whether a message should end a pause. */
  static boolean endsPause(Message message) {
    return !(message instanceof PushMessage) && !isRoutine(message);
  }

  /**
   * Whether it is a digest for whose response nobody waits. It still follows all earlier messages,
   * which is all that a probe needs. Each round sends several, which would otherwise divide every
   * pause.
   */
  private static boolean isRoutine(Message message) {
    return switch (message) {
      case DigestMessage digest -> isRoutine(digest.want(), digest.answer());
      case BriefMessage brief -> isRoutine(brief.want(), brief.answer());
      default -> false;
    };
  }

  private static boolean isRoutine(Want want, Answer answer) {
    return want != Want.ALL && answer != Answer.ALWAYS;
  }

  private boolean isAcknowledging() {
    return nanoTime.getAsLong() - urgentUntil < 0;
  }

  /** Sends one message, and never pauses. */
  void send(QueuedMessage one) {
    long before = nanoTime.getAsLong();
    publisher.accept(one);
    long now = nanoTime.getAsLong();
    if (now - before > SLOW_SEND.toNanos()) {
      slowUntil = now + SLOW_FOR.toNanos();
    }
    if (one.message() instanceof AckRequest || one.message() instanceof Ack) {
      // Waiting writes renew their request periodically. Two periods bridge a late renewal.
      urgentUntil = now + 2 * Acknowledgements.RENEWAL.toNanos();
    }
  }

  @Override
  public void accept(List<QueuedMessage> waiting) {
    boolean busy = false;
    long bytes = 0;
    long writes = 0;
    long since = lastPush;
    for (QueuedMessage one : joined(waiting)) {
      send(one);
      if (one.message() instanceof PushMessage push) {
        busy |= expectsMore(push);
        writes += push.delta().to() - push.delta().from();
      }
      bytes += one.message().weight();
    }
    // A full batch, by bytes or by count, shows that more is queued. A pause would then only limit
    // how much can be sent.
    if (busy
        && !isAcknowledging()
        && bytes < FULL_BYTES
        && waiting.size() < OutboundQueue.AT_ONCE) {
      long commits = waiting.stream().filter(one -> one.message() instanceof PushMessage).count();
      pause.accept(linger(writes, commits, nanoTime.getAsLong() - since));
    }
  }

  /** The nanoseconds to pause after so many writes have gathered in so many nanoseconds. */
  private static long linger(long writes, long commits, long nanos) {
    double rate = writes * 1e9 / Math.max(LINGER.toNanos(), nanos);
    // One large commit after a quiet time is no sign of load.
    double perCommit = nanos > 2 * MAX_LINGER.toNanos() ? 0 : (double) writes / commits;
    double load = Math.max(rate / BUSY_RATE, perCommit / BUSY_COMMIT);
    return Math.clamp((long) (MAX_LINGER.toNanos() * load), LINGER.toNanos(), MAX_LINGER.toNanos());
  }

  /**
   * Notes a sent push, and returns whether a pause is likely to gather more. That is so if the push
   * has several writes, or ends a long enough streak.
   */
  private boolean expectsMore(PushMessage push) {
    long now = nanoTime.getAsLong();
    streak = now - lastPush < LINGER.toNanos() / 2 ? streak + 1 : 1;
    lastPush = now;
    if (push.delta().to() - push.delta().from() > 1) {
      streakToPause = MIN_STREAK;
    } else if (streak >= streakToPause) {
      streakToPause = Math.min(MAX_STREAK, 2 * streakToPause);
    } else {
      return false;
    }
    streak = 0;
    return true;
  }

  private static List<QueuedMessage> joined(List<QueuedMessage> waiting) {
    List<QueuedMessage> joined = new ArrayList<>();
    for (int next = 0; next < waiting.size(); ) {
      QueuedMessage first = waiting.get(next++);
      if (first.message() instanceof PushMessage push && next < waiting.size()) {
        JoinedPush all = new JoinedPush(push, FULL_BYTES);
        List<QueuedMessage> overtaken = new ArrayList<>();
        for (; next < waiting.size(); next++) {
          QueuedMessage one = waiting.get(next);
          if (isRoutine(one.message())) {
            overtaken.add(one);
          } else if (!(Objects.equals(first.node(), one.node())
              && one.message() instanceof PushMessage further
              && all.add(further))) {
            break;
          }
        }
        joined.add(new QueuedMessage(first.node(), all.message()));
        joined.addAll(overtaken);
      } else {
        joined.add(first);
      }
    }
    return joined;
  }
}
