package io.parley.node.checkpoint;

import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.Transfer;
import io.parley.checkpoint.TransferStatistics;
import io.parley.concurrent.SerialTask;
import io.parley.gossip.Peer;
import io.parley.hazelcast.ReceivedTransfer;
import io.parley.merkle.Hash;
import io.parley.node.writer.Writer;
import io.parley.replica.CheckpointCells;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Fetches states outside the writer, so bulk data neither waits in its queue nor delays writes.
 * Thread-safe.
 */
final class Transfers {
  private static final System.Logger LOG = System.getLogger(Transfers.class.getName());

  /** The limit on messages per run, because a task that never ends would look hung. */
  private static final int RUN_MESSAGES = 64;

  private static final long RUN_BYTES = 8L << 20;

  private final Transfer transfer;
  private final ChunkStore store;
  private final Pins pins;
  private final Writer writer;
  private final Supplier<List<ReceivedTransfer>> inbox;
  private final SerialTask task;
  final TrackedStates tracked = new TrackedStates(this::look);
  private final AtomicBoolean tickDue = new AtomicBoolean();
  private final Queue<Hash> wanted = new ConcurrentLinkedQueue<>();
  private final Map<Hash, CompletableFuture<Boolean>> waiting = new ConcurrentHashMap<>();
  private volatile TransferStatistics statistics;
  private @Nullable CheckpointCells known;

  /** Supplies received messages, up to a count and a byte limit. */
  public interface Mail {
    List<ReceivedTransfer> drain(int max, long bytes);
  }

  Transfers(
      Transfer transfer, ChunkStore store, Pins pins, Writer writer, Mail mail, Executor executor) {
    this.transfer = transfer;
    this.store = store;
    this.pins = pins;
    this.writer = writer;
    this.inbox = () -> mail.drain(RUN_MESSAGES, RUN_BYTES);
    this.statistics = transfer.statistics();
    this.task = new SerialTask(executor, this::run);
  }

  /** The timer's beat. */
  void tick() {
    tickDue.set(true);
    task.ask();
  }

  /** Something has arrived, or checkpoints have changed. */
  void look() {
    task.ask();
  }

  /** Marks a damaged or lost chunk as missing and requests it from peers. */
  void lostChunk(Hash name) {
    store.forget(name);
    wanted.add(name);
    task.ask();
  }

  /** Marks a damaged or lost manifest as missing and requests it from peers. */
  void lostList(Hash root) {
    store.unlist(root);
    wanted.add(root);
    task.ask();
  }

  /** Requests a missing chunk, and blocks until it arrives or the deadline passes. */
  void fetch(Hash name, Duration deadline) {
    CompletableFuture<Boolean> answer =
        waiting.computeIfAbsent(name, n -> new CompletableFuture<>());
    try {
      if (store.chunk(name).isPresent()) {
        return;
      }
      wanted.add(name);
      task.ask();
      var unused = answer.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LOG.log(System.Logger.Level.DEBUG, "Not fetched in time: {0}", name);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      waiting.remove(name, answer);
    }
  }

  void stop(Duration deadline) {
    waiting.values().forEach(answer -> answer.complete(false));
    task.stop(deadline);
  }

  /** The transfer statistics so far. */
  TransferStatistics statistics() {
    return statistics;
  }

  private void run() {
    CheckpointCells present = writer.state().checkpoints();
    if (!present.equals(known)) {
      // A running sweep does not know the new states, and would remove their manifests.
      pins.awaitStep();
      transfer.want(Checkpoints.states(present));
      known = present;
    }
    transfer.peers(
        writer.status().peers().stream()
            .filter(peer -> peer.state() == Peer.State.LIVE)
            .map(Peer::node)
            .collect(Collectors.toSet()));
    for (Hash name = wanted.poll(); name != null; name = wanted.poll()) {
      transfer.heal(name);
    }
    List<ReceivedTransfer> messages = inbox.get();
    messages.forEach(message -> transfer.receive(message.from(), message.message()));
    if (tickDue.getAndSet(false)) {
      transfer.tick();
      tracked.tick();
    }
    tracked.update(transfer);
    statistics = transfer.statistics();
    if (!messages.isEmpty()) {
      waiting.forEach(
          (name, answer) -> {
            if (store.chunk(name).isPresent()) {
              answer.complete(true);
            }
          });
      task.ask();
    }
  }
}
