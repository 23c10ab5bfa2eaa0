package io.parley.client;

import io.parley.client.internal.group.Lease;
import java.util.Collection;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A call of {@link Processor#checkpoint} or {@link Processor#awaitCaughtUp} that waits until all
 * partitions are stored. Only the {@link ProcessorLoop} advances it.
 */
final class CheckpointRequest {
  private final long madeAt = System.nanoTime();
  private final boolean catchUp;
  private final Set<OwnedPartition> stored = new HashSet<>();
  private final CompletableFuture<Boolean> result = new CompletableFuture<>();

  /**
   * @param catchUp whether each partition must first handle what the node has now
   */
  CheckpointRequest(boolean catchUp) {
    this.catchUp = catchUp;
  }

  CompletableFuture<Boolean> result() {
    return result;
  }

  /** Stores the partitions that are ready, and completes the result once all are stored. */
  void advance(Lease lease, Collection<OwnedPartition> partitions) throws InterruptedException {
    // An earlier lease may lack a move, a rewind or a replay that the caller knows of.
    if (!lease.isAfter(madeAt)) {
      return;
    }
    for (OwnedPartition partition : partitions) {
      if (!stored.contains(partition) && isReady(partition, lease) && partition.checkpoint()) {
        stored.add(partition);
      }
    }
    // To have caught up, the member must also run every partition of its lease, and none may be
    // moving to or from it.
    if (stored.containsAll(partitions)
        && (!catchUp || (lease.isSettled() && partitions.size() == lease.partitions().size()))) {
      partitions.stream()
          .map(OwnedPartition::failure)
          .filter(Objects::nonNull)
          .findFirst()
          .ifPresentOrElse(result::completeExceptionally, () -> result.complete(true));
    }
  }

  /**
   * Whether a partition may be stored for this request. To catch up, it must have handled what the
   * node had when the request was made. A partition that is not running counts as ready unless it
   * has yet to be restored.
   */
  private boolean isReady(OwnedPartition partition, Lease lease) {
    PartitionUnit unit = partition.unit();
    return !catchUp || (unit == null ? !partition.needsRestore() : unit.hasCaughtUp(madeAt, lease));
  }

  /**
   * Fails a plain checkpoint request, because a partition was dropped with work that no checkpoint
   * has.
   */
  void lost(String group, OwnedPartition partition) {
    if (!catchUp && !stored.contains(partition)) {
      result.completeExceptionally(
          new ProcessorException(
              group,
              partition.number(),
              "It has moved or was reset before the checkpoint; its owner continues from the stored one",
              null));
    }
  }
}
