package io.parley.client;

import io.parley.client.internal.HostServer;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.group.Lease;
import io.parley.client.internal.group.ProcessorContext;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A running member of a consumer group. It handles the entries of its partitions, checkpoints their
 * states, and hands partitions over as members join and leave. Thread-safe.
 *
 * <pre>{@code
 * State<Long> totals = State.of("totals", Codec.longs());
 * try (Processor processor = parley.processor("billing").streams("usage.**").states(totals)
 *     .start((entry, partition) ->
 *         partition.state(totals).merge(entry.key().orElseThrow(), 1L, Long::sum))) {
 *   processor.await();
 * }
 * }</pre>
 *
 * <p>Each entry affects the states exactly once. Any other effect of the handler happens at least
 * once, and during a network split two members may handle the same partition.
 *
 * @since 1.0.0
 */
public final class Processor implements AutoCloseable {
  /**
   * The application's work. One thread makes all calls of a processor's handler and listener.
   *
   * @since 1.0.0
   */
  @FunctionalInterface
  public interface Handler {
    /**
     * If it throws, its changes to the states are undone, and the partition waits while the entry
     * is retried. See {@link ProcessorBuilder#maxTries} for parking it instead.
     */
    void handle(Entry entry, Partition partition) throws Exception;
  }

  /**
   * As {@link Handler}, for a processor that follows corrections. A change goes to the partition of
   * its key.
   *
   * @since 1.1.0
   */
  @FunctionalInterface
  public interface ChangeHandler {
    /** It may throw as {@link Handler#handle} may. */
    void handle(EventChange change, Partition partition) throws Exception;
  }

  /**
   * Learns what happens to a processor. Problems are also logged.
   *
   * @since 1.0.0
   */
  public interface Listener {
    /** A partition's checkpoints were read, with any result. */
    default void restored(Restore restore) {}

    /** An entry has failed its last try, or a replay. Like the handler, this may be repeated. */
    default void parked(int partition, Entry entry, Throwable cause) {}

    /** A partition's states were dropped from memory. */
    default void released(int partition) {}

    /** A partition has stopped, or the whole processor has ended. */
    default void failed(ProcessorException failure) {}
  }

  private final ProcessorContext context;
  private final ProcessorLoop loop;

  private Processor(ProcessorContext context) {
    this.context = context;
    this.loop = new ProcessorLoop(context);
  }

  static Processor start(ProcessorContext context, Executor executor) {
    Processor processor = new Processor(context);
    try {
      executor.execute(context.membership());
      executor.execute(processor.loop);
    } catch (RuntimeException e) {
      processor.loop.abort();
      throw e;
    }
    // Inside an application server, the processor is closed before the server stops, unless it has
    // ended by then.
    Runnable cancel = HostServer.closeBeforeStop(processor);
    var _ = processor.ended().whenComplete((result, failure) -> cancel.run());
    return processor;
  }

  /** Its name in the group. */
  public String member() {
    return context.options().member();
  }

  /** The partitions that it has restored and is working on, ascending. */
  public Set<Integer> partitions() {
    return Collections.unmodifiableSet(new TreeSet<>(loop.running()));
  }

  /**
   * Says why it has ended or has no lease, or which of its partitions have stopped or wait at an
   * entry that fails. Empty if it is working.
   *
   * @since 1.1.0
   */
  public List<String> problems() {
    if (loop.ended().isDone()) {
      return List.of(
          loop.ended()
              .handle(
                  (closed, failure) ->
                      failure == null
                          ? "It was closed or interrupted"
                          : String.valueOf(failure.getMessage()))
              .join());
    }
    Lease lease = context.membership().lease();
    if (lease == null || !lease.isRunning()) {
      Throwable last = context.events().lastRetried();
      return List.of("It has no lease" + (last == null ? "" : ": " + last.getMessage()));
    }
    return loop.stopped();
  }

  /**
   * Stores all that it has handled so far, and waits for that up to the client's timeout.
   *
   * @throws ProcessorException if any partition was not stored
   */
  public void checkpoint() {
    request(false, context.nodes().timeout(), "The checkpoint was not stored");
  }

  /**
   * Waits until it has its share of the partitions, has handled or parked their entries that its
   * node has now, and has stored the result. Other members may still be working.
   *
   * @throws ProcessorException after the timeout, or if a partition has stopped
   */
  public void awaitCaughtUp(Duration timeout) {
    request(true, timeout, "It has not caught up");
  }

  private void request(boolean catchUp, Duration timeout, String problem) {
    requireOtherThread();
    String group = context.options().group();
    CheckpointRequest request = new CheckpointRequest(catchUp);
    loop.submit(request);
    try {
      CompletableFuture.anyOf(request.result(), loop.ended())
          .get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
      if (!request.result().isDone()) {
        throw new ProcessorException(group, problem + ", because the processor has ended", null);
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof ProcessorException known
          ? known
          : new ProcessorException(group, problem, e);
    } catch (TimeoutException e) {
      Throwable last = context.events().lastRetried();
      throw new ProcessorException(
          group,
          problem
              + " within "
              + timeout
              + (last == null ? "" : "; last error: " + last.getMessage()),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProcessorException(group, problem + " before the wait was interrupted", e);
    } finally {
      // The loop drops a request that is done, so this withdraws one that has timed out.
      request.result().cancel(false);
    }
  }

  /**
   * Waits until it or its client is closed, or its executor interrupts it.
   *
   * @throws ProcessorException if it ends otherwise, for example because the group was deleted, or
   *     at a correction that it does not follow
   */
  public void await() throws InterruptedException {
    requireOtherThread();
    Outcome.await(ended());
  }

  /**
   * Returns a future that completes when both threads have ended. A failure of the membership's
   * thread also ends the loop, which reports it, so it is ignored here.
   */
  private CompletableFuture<Void> ended() {
    return CompletableFuture.allOf(
        loop.ended(), context.membership().ended().exceptionally(reportedByLoop -> true));
  }

  private void requireOtherThread() {
    if (loop.isCurrentThread()) {
      throw new IllegalStateException(
          "A handler or listener cannot wait for its own processor; use ConsumerGroup.requestCheckpoint()");
    }
  }

  /**
   * Stores a last checkpoint and leaves the group. After the client's timeout it interrupts the
   * handler and leaves without one. Called by the handler or the listener, it returns at once.
   */
  @Override
  public void close() {
    loop.close();
    if (loop.isCurrentThread()) {
      return;
    }
    // Not interruptible: an interrupt is the usual reason for closing.
    CompletableFuture<Boolean> inTime = ended().handle((result, reported) -> true);
    Nodes nodes = context.nodes();
    var _ =
        nodes.calls().ifOpenAfter(nodes.timeout(), inTime).thenRun(() -> inTime.complete(false));
    if (!inTime.join()) {
      loop.abort();
    }
  }
}
