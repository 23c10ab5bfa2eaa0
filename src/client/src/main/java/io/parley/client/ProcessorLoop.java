package io.parley.client;

import io.parley.client.internal.group.ConsumerStops;
import io.parley.client.internal.group.Lease;
import io.parley.client.internal.group.ProcessorContext;
import io.parley.client.internal.group.Wakeup;
import io.parley.client.internal.http.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The thread of a {@link Processor} that calls the handler. It alone touches the partitions and
 * their states, so they need no locks.
 *
 * <p>Each {@linkplain #step step} does what is possible now, and then the thread sleeps until its
 * {@link Wakeup} is signalled or an alarm is due:
 *
 * <ol>
 *   <li>It follows the latest {@link Lease}: it hands over revoked partitions, and drops outdated
 *       ones.
 *   <li>It restores new partitions from their checkpoints.
 *   <li>It takes the entries that the {@link Poller} has received, and gives each partition a turn
 *       to handle them and to store a checkpoint.
 *   <li>It sends the next poll.
 * </ol>
 *
 * <p>Without a valid lease, it handles nothing. Closing hands all partitions over, whereas aborting
 * drops them without a checkpoint.
 */
final class ProcessorLoop implements Runnable {
  /** How many partitions download their checkpoints at a time. */
  private static final int MAX_DOWNLOADS = 4;

  /** How long one partition handles entries before the next has its turn. */
  private static final Duration TURN = Duration.ofMillis(100);

  private static final Duration MAX_WAIT = Duration.ofSeconds(1);

  private final ProcessorContext context;
  private final Poller poller;
  private final Map<Integer, OwnedPartition> owned = new TreeMap<>();

  /** Requests from other threads. Each step moves them to {@link #requests}, which only it uses. */
  private final Queue<CheckpointRequest> incoming = new ConcurrentLinkedQueue<>();

  private final List<CheckpointRequest> requests = new ArrayList<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  /** The {@link Lease#checkpointRequested} that was last seen. Another value is a new request. */
  private String lastCheckpointRequest = "";

  /** The working partitions. This and {@link #stopped} are copies for other threads to read. */
  private volatile Set<Integer> running = Set.of();

  private volatile OptionalLong closingSince = OptionalLong.empty();

  /** The failure message of each partition that has stopped or waits. */
  private volatile List<String> stopped = List.of();

  /** Why the loop has closed itself, if a node has stopped it; see {@link ConsumerStops}. */
  private @Nullable RefusedException stoppedBy;

  private volatile boolean aborted;
  private @Nullable Thread thread;

  ProcessorLoop(ProcessorContext context) {
    this.context = context;
    this.poller = new Poller(context);
  }

  /**
   * Returns a future that completes when the loop ends. It fails with a {@link ProcessorException}
   * unless the loop was closed or interrupted.
   */
  CompletableFuture<Boolean> ended() {
    return ended;
  }

  Set<Integer> running() {
    return running;
  }

  List<String> stopped() {
    return stopped;
  }

  void submit(CheckpointRequest request) {
    incoming.add(request);
    context.membership().renewNow();
    context.wakeup().signal();
  }

  synchronized void close() {
    closingSince = OptionalLong.of(closingSince.orElseGet(System::nanoTime));
    context.wakeup().signal();
  }

  /** Ends the loop without further checkpoints, and interrupts the handler. */
  synchronized void abort() {
    aborted = true;
    if (thread != null) {
      thread.interrupt();
    }
    context.membership().leave();
  }

  synchronized boolean isCurrentThread() {
    return Thread.currentThread().equals(thread);
  }

  private synchronized void runsIn(@Nullable Thread current) {
    thread = current;
  }

  /** Whether the loop must end at once, without a hand-over. */
  private boolean mustEndNow() {
    return aborted || context.nodes().isClosed() || context.membership().ended().isDone();
  }

  private boolean isStopping() {
    return closingSince.isPresent() || mustEndNow();
  }

  @Override
  public void run() {
    runsIn(Thread.currentThread());
    ProcessorException failure = null;
    try {
      while (!mustEndNow() && step()) {
        context.wakeup().await(MAX_WAIT);
      }
      // This throws if the membership has failed, so that its failure becomes the processor's.
      context.membership().ended().getNow(true);
      if (stoppedBy != null) {
        throw stoppedBy;
      }
    } catch (InterruptedException e) {
      context.events().warn("ended by an interrupt", null);
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      failure =
          new ProcessorException(
              context.options().group(), "Ended by " + Calls.cause(e), Calls.cause(e));
    } finally {
      end(failure);
    }
  }

  private void end(@Nullable ProcessorException failure) {
    try {
      List.copyOf(owned.values()).forEach(this::drop);
      if (failure != null) {
        context.events().failed(failure);
      }
    } finally {
      runsIn(null);
      running = Set.of();
      context.membership().leave();
      if (failure == null) {
        ended.complete(true);
      } else {
        ended.completeExceptionally(failure);
      }
    }
  }

  /** Does what can be done now, and returns whether to go on. */
  private boolean step() throws InterruptedException {
    for (CheckpointRequest next = incoming.poll(); next != null; next = incoming.poll()) {
      requests.add(next);
      poller.hurry();
    }
    requests.removeIf(request -> request.result().isDone());
    Lease lease = context.membership().lease();
    // Without a lease, the loop only waits for one. A closing loop waits only while it has work to
    // store, and no longer than a hand-over may take.
    if (lease == null || !lease.isRunning()) {
      return closingSince.isEmpty()
          || (owned.values().stream().anyMatch(ProcessorLoop::hasUnstoredWork)
              && !context
                  .wakeup()
                  .isDue(closingSince.getAsLong() + OwnedPartition.HAND_OVER.toNanos()));
    }
    follow(lease);
    restore(lease);
    Set<PartitionUnit> behind = receive(lease);
    for (OwnedPartition partition : List.copyOf(owned.values())) {
      PartitionUnit unit = partition.unit();
      if (unit != null && behind.contains(unit)) {
        drop(partition);
      } else {
        takeTurn(partition);
      }
    }
    publishRunning();
    for (CheckpointRequest request : requests) {
      request.advance(lease, owned.values());
    }
    Set<PartitionUnit> units = wantingPages(lease);
    // The node may hold the poll only if it covers every working partition, no partition is moving,
    // and no caller waits. Otherwise the poll would soon have to be abandoned.
    boolean allWantPages =
        units.size() >= owned.values().stream().filter(one -> one.problem() == null).count();
    poller.send(lease, units, allWantPages && lease.isSettled() && requests.isEmpty());
    return closingSince.isEmpty() || !owned.isEmpty();
  }

  private Set<PartitionUnit> receive(Lease lease) throws InterruptedException {
    try {
      return poller.receive(lease, wantingPages(lease));
    } catch (RefusedException e) {
      if (!ConsumerStops.includes(e)) {
        throw e;
      }
      // Closing stores the work so far, which each new start would otherwise repeat.
      stoppedBy = ConsumerStops.reworded(e);
      close();
      return Set.of();
    }
  }

  private boolean isLeaving(OwnedPartition partition, Lease lease) {
    return closingSince.isPresent() || lease.revoked().contains(partition.number());
  }

  /**
   * Applies the lease to the owned partitions: it drops those that are outdated or handed over, and
   * passes the requests to discard entries or to store a checkpoint on to the others.
   */
  private void follow(Lease lease) throws InterruptedException {
    boolean requested = !lease.checkpointRequested().equals(lastCheckpointRequest);
    lastCheckpointRequest = lease.checkpointRequested();
    for (OwnedPartition partition : List.copyOf(owned.values())) {
      PartitionUnit unit = partition.unit();
      // handOver() does the work of one step, and may store a checkpoint.
      if (partition.isOutdated(lease) || (isLeaving(partition, lease) && partition.handOver())) {
        drop(partition);
      } else if (unit != null && !isLeaving(partition, lease) && partition.hasEpochOf(lease)) {
        partition.keep();
        unit.discard(lease);
        if (requested) {
          unit.requestCheckpoint();
        }
      }
    }
  }

  private void restore(Lease lease) throws InterruptedException {
    if (closingSince.isPresent()) {
      return;
    }
    for (int number : lease.partitions()) {
      owned
          .computeIfAbsent(number, _ -> new OwnedPartition(number, lease, context))
          .finishRestore();
    }
    // Those that have waited longest go first, so that unavailable states hold up no others.
    owned.values().stream()
        .filter(one -> one.needsRestore() && !one.isDownloading())
        .sorted((a, b) -> Long.signum(a.nextAttempt() - b.nextAttempt()))
        .limit(
            MAX_DOWNLOADS - owned.values().stream().filter(OwnedPartition::isDownloading).count())
        .forEach(OwnedPartition::startRestore);
    publishRunning();
  }

  private void takeTurn(OwnedPartition partition) throws InterruptedException {
    // The handler may have taken long, so the step's lease may be old.
    Lease lease = Objects.requireNonNull(context.membership().lease());
    if (partition.isOutdated(lease)
        || !partition.hasEpochOf(lease)
        || (isLeaving(partition, lease) && !partition.mayFinishPage())) {
      return;
    }
    long start = System.nanoTime();
    int handled = 0;
    while (System.nanoTime() - start < TURN.toNanos()
        && lease.isRunning()
        && !mustEndNow()
        && partition.handleNext(lease, this::isStopping)) {
      handled++;
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
    if (handled > 0) {
      // The page may have more entries, so the signal keeps the loop from sleeping after this step.
      poller.handled(handled, System.nanoTime() - start);
      context.wakeup().signal();
    }
    if (!mustEndNow()) {
      partition.checkpointIfDue();
    }
  }

  private Set<PartitionUnit> wantingPages(Lease lease) {
    Set<PartitionUnit> units = new LinkedHashSet<>();
    for (OwnedPartition partition : owned.values()) {
      PartitionUnit unit = partition.unit();
      if (unit != null
          && partition.hasEpochOf(lease)
          && !isLeaving(partition, lease)
          && unit.wantsPage(lease)) {
        units.add(unit);
      }
    }
    return units;
  }

  private static boolean hasUnstoredWork(OwnedPartition partition) {
    PartitionUnit unit = partition.unit();
    return unit != null && unit.hasChanged();
  }

  /** Forgets a partition, and warns if that loses work which no checkpoint has. */
  private void drop(OwnedPartition partition) {
    if (hasUnstoredWork(partition)) {
      context
          .events()
          .warn(
              "partition "
                  + partition.number()
                  + " continues from its stored checkpoint, so entries may be handled again",
              null);
      requests.forEach(request -> request.lost(context.options().group(), partition));
    }
    owned.remove(partition.number());
    publishRunning();
    partition.release();
  }

  private void publishRunning() {
    stopped =
        owned.values().stream()
            .flatMap(one -> Stream.ofNullable(one.problem()))
            .map(failure -> String.valueOf(failure.getMessage()))
            .toList();
    running =
        owned.values().stream()
            .filter(one -> one.unit() != null && one.failure() == null)
            .map(OwnedPartition::number)
            .collect(Collectors.toSet());
  }
}
