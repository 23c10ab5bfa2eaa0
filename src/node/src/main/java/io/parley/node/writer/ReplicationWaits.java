package io.parley.node.writer;

import io.parley.gossip.Acknowledgements;
import io.parley.gossip.Confirmed;
import io.parley.replica.ReplicaState;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The committed writes that wait until enough nodes have confirmed them. Thread-safe. */
public final class ReplicationWaits {
  /**
   * The nodes that hold a write, this one first.
   *
   * @param enough whether the requested number was reached
   * @param majority whether they are more than half of the cluster
   */
  public record Result(List<String> nodes, boolean enough, boolean majority) {}

  /** One waiting write. */
  public final class Wait {
    private final ReplicaState state;
    private final IntUnaryOperator required;
    private final Supplier<Predicate<String>> condition;

    /** Whether a peer must also have {@link Confirmed#hasShownRivals shown its rivals}. */
    private final boolean forRivals;

    private final CompletableFuture<Result> result = new CompletableFuture<>();

    private Wait(
        ReplicaState state,
        IntUnaryOperator required,
        Supplier<Predicate<String>> condition,
        boolean forRivals) {
      this.forRivals = forRivals;
      this.state = state;
      this.required = required;
      this.condition = condition;
    }

    /** May complete on the writer's thread, so dependent stages must not block. */
    public CompletionStage<Result> result() {
      return result;
    }

    /** Ends the wait with the nodes that have confirmed so far. */
    public void timeout() {
      waiting.remove(this);
      result.complete(count(peers));
    }

    private Result count(List<Confirmed> confirmed) {
      Predicate<String> fulfils = condition.get();
      List<String> nodes = new ArrayList<>(List.of(state.current().node()));
      for (Confirmed peer : confirmed) {
        if ((forRivals ? peer.hasShownRivals(state) : peer.holds(state))
            && fulfils.test(peer.node())) {
          nodes.add(peer.node());
        }
      }
      int total = Math.max(confirmed.size() + 1, minNodes.getAsInt());
      return new Result(
          nodes, nodes.size() >= required.applyAsInt(total), nodes.size() > total / 2);
    }
  }

  /**
   * Asks the peers for one kind of acknowledgement, at most once in each {@link
   * Acknowledgements#RENEWAL}, however many writes wait.
   */
  private final class Renewal {
    private final Runnable request;
    private final AtomicLong due = new AtomicLong(Long.MIN_VALUE);

    Renewal(Runnable request) {
      this.request = request;
    }

    void renew() {
      long now = elapsed.getAsLong();
      long next = due.get();
      if (now >= next
          && due.compareAndSet(
              next, now + TimeUnit.MICROSECONDS.convert(Acknowledgements.RENEWAL))) {
        request.run();
      }
    }
  }

  /** Asks the peers to confirm what they have of this node's writes. */
  private final Renewal plainRenewal;

  /**
   * Asks for the fuller reports that {@link Confirmed#hasShownRivals} needs. It has its own
   * schedule, so that a recent plain request does not suppress it.
   */
  private final Renewal wholeRenewal;

  private final IntSupplier minNodes;
  private final LongSupplier elapsed;
  private final Executor responses;
  private final Queue<Wait> waiting = new ConcurrentLinkedQueue<>();
  private volatile List<Confirmed> peers = List.of();

  /**
   * @param request causes a call of {@link Acknowledgements#request}
   * @param requestWhole causes a call of {@link Acknowledgements#requestWhole}
   * @param minNodes the least size of the cluster, however few peers this node knows
   * @param elapsed the monotonic clock, in microseconds
   * @param responses completes groups of waits, so that they do not delay the writer
   */
  public ReplicationWaits(
      Runnable request,
      Runnable requestWhole,
      IntSupplier minNodes,
      LongSupplier elapsed,
      Executor responses) {
    this.plainRenewal = new Renewal(request);
    this.wholeRenewal = new Renewal(requestWhole);
    this.minNodes = minNodes;
    this.elapsed = elapsed;
    this.responses = responses;
  }

  /**
   * Waits until enough nodes hold a committed state. The caller must arrange the timeout.
   *
   * @param required maps the size of the cluster to the number of nodes
   * @param condition gives a further test that a peer must pass; call {@link #check} when it
   *     changes
   */
  public Wait await(
      ReplicaState state, IntUnaryOperator required, Supplier<Predicate<String>> condition) {
    return begin(new Wait(state, required, condition, false));
  }

  /**
   * As {@link #await}, but a peer counts only once this node also has all that the peer had
   * received before the write. This node then knows the peer's <b>rivals</b>, which are concurrent
   * writes of the same set member or map key (I31).
   */
  public Wait awaitRivals(ReplicaState state, IntUnaryOperator required) {
    return begin(new Wait(state, required, () -> peer -> true, true));
  }

  private Wait begin(Wait wait) {
    // Queued before the first count, so that no confirmation falls between the two.
    waiting.add(wait);
    Result now = wait.count(peers);
    if (now.enough()) {
      waiting.remove(wait);
      wait.result.complete(now);
    } else {
      renew(wait);
    }
    return wait;
  }

  /** The listener for {@link Acknowledgements#listen}. */
  public void confirmed(List<Confirmed> latest) {
    peers = latest;
    check();
  }

  /** Completes the waits that have enough nodes. */
  public void check() {
    List<Runnable> done = new ArrayList<>();
    for (Iterator<Wait> all = waiting.iterator(); all.hasNext(); ) {
      Wait wait = all.next();
      Result now = wait.count(peers);
      if (now.enough()) {
        all.remove();
        done.add(() -> wait.result.complete(now));
      } else {
        renew(wait);
      }
    }
    complete(done);
  }

  /**
   * Completes one wait on this thread, and hands several to the executor so that they do not delay
   * the writer. If the executor refuses, they complete here too.
   */
  private void complete(List<Runnable> done) {
    Executor executor = done.size() > 1 ? responses : Runnable::run;
    try {
      executor.execute(() -> done.forEach(Runnable::run));
    } catch (RejectedExecutionException e) {
      done.forEach(Runnable::run);
    }
  }

  private void renew(Wait wait) {
    (wait.forRivals ? wholeRenewal : plainRenewal).renew();
  }

  /** Ends all waits, because the node is stopping. */
  public void stop() {
    // No lambda: Payara loads no classes during undeployment.
    for (Wait wait : waiting) {
      wait.timeout();
    }
  }
}
