package io.parley.app.sink.service;

import io.parley.app.sink.Target;
import io.parley.app.sink.TargetException;
import io.parley.app.view.service.ViewBehindException;
import io.parley.group.Group;
import io.parley.group.GroupRefusedException;
import io.parley.group.Partition;
import io.parley.node.error.ReplicationException;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a sink's {@link Delivery} unless it is idle, and records failures, lasting waits and
 * recovery for its status and its backoff. Any thread may read the counts, and the rest is for the
 * sink's task.
 */
final class DeliveryAttempts {
  private static final System.Logger LOG = System.getLogger(Sink.class.getName());
  private static final long SECOND = TimeUnit.SECONDS.toMicros(1);
  private static final long MAX_BACKOFF = 60 * SECOND;

  /** How often an idle sink stores its cursor, and a failed erasure is tried again. */
  static final long IDLE = 5 * SECOND;

  /** A shorter wait for peers, the view or the log is normal, and is not reported. */
  private static final long MAX_STALL = 30 * SECOND;

  private final Sinks.Parts parts;
  private final String name;
  private final BooleanSupplier retired;
  private final AtomicLong delivered = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private volatile boolean caughtUp;
  private long nextIdle;

  /** The first and the latest of the runs in a row that could not go on; 0 without any. */
  private long stalledSince;

  private long stalledAt;

  /** The log's entries and the group when nothing was left to deliver. */
  private List<?> idleAt = List.of();

  DeliveryAttempts(Sinks.Parts parts, String name, BooleanSupplier retired) {
    this.parts = parts;
    this.name = name;
    this.retired = retired;
  }

  long delivered() {
    return delivered.get();
  }

  long failures() {
    return failures.get();
  }

  /** Whether any run {@linkplain Delivery#hasCaughtUp has caught up}. Any thread may ask. */
  boolean hasCaughtUp() {
    return caughtUp;
  }

  /**
   * Whether a time has come. Callers schedule at most {@link #IDLE} ahead, so a time further ahead
   * means that the clock has gone back, and counts as due.
   */
  boolean isDue(long time) {
    long now = parts.time().getAsLong();
    return now >= time || now < time - IDLE;
  }

  /**
   * Delivers a page unless nothing has changed, and returns whether more is due at once.
   *
   * @param wanted whether this node should still send
   */
  boolean run(Group group, Notes notes, Target target, boolean parks, BooleanSupplier wanted) {
    Optional<SinkStatus.Failure> outage = notes.outage();
    boolean storeIdle = isDue(nextIdle);
    List<?> seen = List.of(parts.writer().state().entries(), group.cell().stamp());
    Partition partition = group.partition(0);
    if (!storeIdle
        && seen.equals(idleAt)
        && partition.toReplay().isEmpty()
        && partition.toDiscard().isEmpty()) {
      return false;
    }
    idleAt = List.of();
    nextIdle = storeIdle ? group.now() + IDLE : nextIdle;
    Delivery delivery = new Delivery(parts, name, group, notes, target, parks, wanted);
    try {
      boolean more = delivery.run(storeIdle);
      if (delivery.hasCaughtUp()) {
        caughtUp = true;
      }
      idleAt = more ? List.of() : seen;
      if (delivery.obstacle().isPresent() && delivery.delivered() == 0) {
        stalled(delivery.obstacle().get(), outage);
        return false;
      }
      stalledSince = 0;
      // A run that was stopped before its first request does not show that the target works.
      if (!more || delivery.delivered() > 0) {
        outage.ifPresent(this::recovered);
      }
      return more;
    } catch (TargetException e) {
      if (e.kind() == TargetException.Kind.EMPTIED) {
        delivery.refill();
      } else if (e.kind() != TargetException.Kind.OVERTAKEN) {
        failed(
            e.getMessage(),
            e.retryAfter(),
            outage.filter(one -> delivery.delivered() == 0),
            delivery.blocker());
      } else {
        stalled(e.getMessage() + ", or has writes that this node lacks", outage);
      }
    } catch (ViewBehindException e) {
      stalled("It waits for its view to catch up, or for a statement to become final", outage);
    } catch (GroupRefusedException e) {
      // The group has changed meanwhile.
      throw e;
    } catch (ReplicationException | StoreException e) {
      stalled("It cannot read or write at its node: " + e.getMessage(), outage);
      throw e;
    } catch (RuntimeException e) {
      if (outage.isEmpty()) {
        LOG.log(
            System.Logger.Level.WARNING,
            "Sink " + name + " has failed unexpectedly, and will try again",
            e);
      }
      failed(
          Objects.toString(e.getMessage(), e.toString()),
          Duration.ZERO,
          outage,
          delivery.blocker());
    } finally {
      if (delivery.delivered() > 0) {
        stalledSince = 0;
      }
      delivered.addAndGet(delivery.delivered());
    }
    return false;
  }

  /**
   * Records a failure with the time of the next try. The wait doubles from a second to a minute,
   * unless the target asks for longer. The shift is capped only so that it cannot overflow.
   *
   * @param before the previous failure of the same outage; empty if this one begins an outage
   */
  private void failed(
      String message,
      Duration retryAfter,
      Optional<SinkStatus.Failure> before,
      SinkStatus.@Nullable Blocker entry) {
    if (retired.getAsBoolean()) {
      return;
    }
    failures.incrementAndGet();
    long now = parts.time().getAsLong();
    long tries = before.map(SinkStatus.Failure::tries).orElse(0L) + 1;
    long wait =
        Math.max(
            Math.min(MAX_BACKOFF, SECOND << Math.min(tries - 1, 10)),
            TimeUnit.MICROSECONDS.convert(retryAfter));
    long since = before.map(SinkStatus.Failure::since).orElse(now);
    record(new SinkStatus.Failure(message, parts.self(), now, since, tries, now + wait, entry));
  }

  /**
   * Reports a wait as a failure once it has lasted for {@link #MAX_STALL}. It sets no backoff,
   * because the target is not at fault. A reported failure is replaced only if it has another cause
   * and is itself that old, so that alternating causes do not make a write in each run.
   */
  private void stalled(String cause, Optional<SinkStatus.Failure> reported) {
    long now = parts.time().getAsLong();
    if (stalledSince == 0 || now - stalledAt > MAX_STALL) {
      stalledSince = now;
    }
    stalledAt = now;
    if (!retired.getAsBoolean()
        && now - stalledSince >= MAX_STALL
        && reported
            .filter(one -> one.message().equals(cause) || now - one.time() < MAX_STALL)
            .isEmpty()) {
      failures.incrementAndGet();
      record(new SinkStatus.Failure(cause, parts.self(), now, stalledSince, 1, now, null));
    }
  }

  /** Keeps the last failure for the status, with 0 tries to say that it is over. */
  private void recovered(SinkStatus.Failure last) {
    record(
        new SinkStatus.Failure(last.message(), last.node(), last.time(), last.since(), 0, 0, null));
  }

  private void record(SinkStatus.Failure failure) {
    parts.commit(batch -> Notes.fail(batch, name, failure));
  }
}
