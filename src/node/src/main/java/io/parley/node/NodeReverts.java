package io.parley.node;

import io.parley.node.revert.CheckpointValues;
import io.parley.node.revert.InterruptedReverts;
import io.parley.node.revert.ValueServices;
import io.parley.node.writer.ReplicationWaits;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;

/** Connects {@link CheckpointValues}, which reverts names to a checkpoint, to a running node. */
@NullMarked
final class NodeReverts {
  private static final Duration MAJORITY_TIMEOUT = Duration.ofSeconds(10);

  private NodeReverts() {}

  static CheckpointValues of(RunningNode node) {
    return new CheckpointValues(
        new CheckpointValues.Parts(
            id -> node.checkpoints.service().find(id).checkpoint(),
            node.checkpoints.states(),
            node.writer,
            new ValueServices(
                node.data.cells(),
                node.data.counters(),
                node.data.registers(),
                node.data.elements(),
                node.data.batches()),
            node.cellReader::purgedAfter,
            () -> awaitMajority(node),
            node.clock::time));
  }

  static Component component(CheckpointValues values, Executor executor) {
    InterruptedReverts interrupted = values.interrupted(executor);
    return new Component("the values of checkpoints")
        .start(values::start)
        .committed(interrupted::committed)
        .tick(interrupted::tick)
        .warnings("revert-interrupted", interrupted::warnings)
        .stop(interrupted::stop)
        .metrics(
            all ->
                all.count(
                    "parley.reverted",
                    "Names, members and keys that this node has reverted to a checkpoint",
                    () -> values,
                    CheckpointValues::reverted));
  }

  /**
   * Waits until a majority has this node's writes so far, and this node has the concurrent writes
   * that those nodes had received before. Returns false if that takes too long.
   */
  private static boolean awaitMajority(RunningNode node) {
    ReplicationWaits.Wait wait =
        node.replication.awaitRivals(node.writer.state(), nodes -> nodes / 2 + 1);
    try {
      return wait.result()
          .toCompletableFuture()
          .get(MAJORITY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .majority();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    } finally {
      wait.timeout();
    }
  }
}
