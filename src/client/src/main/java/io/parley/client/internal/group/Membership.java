package io.parley.client.internal.group;

import io.parley.client.ParleyException;
import io.parley.client.Processor;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Route;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link Processor} in its consumer group: it joins, renews the {@link Lease} and leaves.
 * It has a thread of its own, so that a slow handler does not lose the lease. Thread-safe.
 */
public final class Membership implements Runnable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(5);

  private final Nodes nodes;
  private final MemberCalls calls;
  private final ProcessorEvents events;

  /** Wakes the processor's loop when there is a new lease, or this thread has ended. */
  private final Wakeup worker;

  /** Wakes this thread for an early renewal, or to leave. */
  private final Wakeup wakeup = new Wakeup();

  private final Set<Integer> holding = new ConcurrentSkipListSet<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile @Nullable Lease lease;
  private volatile boolean leaving;

  Membership(Nodes nodes, MemberCalls calls, ProcessorEvents events, Wakeup worker) {
    this.nodes = nodes;
    this.calls = calls;
    this.events = events;
    this.worker = worker;
  }

  /** Returns the latest lease, or null until the processor has joined. */
  public @Nullable Lease lease() {
    return lease;
  }

  /**
   * Returns a future that completes when the thread ends. It fails if a node has refused a renewal
   * for good.
   */
  public CompletableFuture<Boolean> ended() {
    return ended;
  }

  /**
   * Tells the group that a partition is in use. If it is revoked, its next owner then waits for
   * {@link #release}.
   */
  public void hold(int partition) {
    holding.add(partition);
  }

  public void release(int partition) {
    holding.remove(partition);
    renewNow();
  }

  public void renewNow() {
    wakeup.signal();
  }

  /** Makes {@link #run} leave, so that no renewal can follow and join again. */
  public void leave() {
    leaving = true;
    wakeup.signal();
  }

  /** Joins within the client's timeout. Call it before {@link #run}, if at all. */
  public void join() throws InterruptedException {
    long end = System.nanoTime() + nodes.timeout().toNanos();
    while (true) {
      try {
        renew();
        return;
      } catch (ParleyException e) {
        if (!MemberCalls.isTemporary(e) || nodes.isClosed() || System.nanoTime() - end > 0) {
          throw e;
        }
        wakeup.await(Calls.PAUSE);
      }
    }
  }

  private void renew() throws InterruptedException {
    // Only a processor that has not joined yet creates the group, so a deleted one stays deleted.
    if (lease == null) {
      calls.create(timeout());
    }
    lease = calls.renew(holding, timeout());
    worker.signal();
  }

  /**
   * Returns the timeout of one renewal, which leaves time to try another node before the lease
   * ends.
   */
  private Duration timeout() {
    Lease last = lease;
    Duration share =
        last == null
            ? nodes.timeout()
            : Collections.max(List.of(Route.SILENT, last.duration().dividedBy(4)));
    return Collections.min(List.of(MAX_TIMEOUT, share));
  }

  /**
   * Returns the pause between renewals. A sixth of the lease leaves several attempts before the
   * lease stops being {@linkplain Lease#isRunning certain}. While partitions move, the pause is
   * short, because each step of a move needs a renewal.
   */
  private Duration interval() {
    Lease last = lease;
    if (last == null) {
      return INTERVAL;
    }
    return last.isSettled()
        ? Collections.min(List.of(INTERVAL, last.duration().dividedBy(6)))
        : Calls.PAUSE;
  }

  @Override
  public void run() {
    try {
      renewUntilLeaving();
      sendLeave();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      ended.completeExceptionally(e);
    } finally {
      ended.complete(true);
      worker.signal();
    }
  }

  private void renewUntilLeaving() throws InterruptedException {
    int failures = 0;
    while (!leaving && !nodes.isClosed()) {
      try {
        renew();
        failures = 0;
        wakeup.await(interval());
      } catch (ParleyException e) {
        if (!MemberCalls.isTemporary(e)) {
          throw e;
        }
        events.retrying(e);
        wakeup.await(Duration.ofNanos(Retries.backoffNanos(Calls.PAUSE, ++failures, INTERVAL)));
      }
    }
  }

  private void sendLeave() throws InterruptedException {
    try {
      if (lease != null && !nodes.isClosed()) {
        calls.leave(timeout());
      }
    } catch (ParleyException e) {
      if (!MemberCalls.is(e, Calls.UNKNOWN_NAME)) {
        events.warn(
            "could not leave, so its partitions move when the lease ends: " + e.getMessage(), null);
      }
    }
  }
}
