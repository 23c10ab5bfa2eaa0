package io.parley.persistence;

import io.parley.checkpoint.Checkpoint;
import io.parley.replica.Changes;
import io.parley.replica.CheckpointCells;
import io.parley.replica.Truncation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The changes to the completed checkpoints in one transaction of {@link JpaStore#write}.
 *
 * @param completed each replaces the checkpoint with its id; no id twice
 * @param removedIds removed after {@code completed} was written; unknown ids are ignored
 */
public record CheckpointChanges(List<CompletedCheckpoint> completed, List<String> removedIds) {
  /** Nothing changes. */
  public static final CheckpointChanges NONE = new CheckpointChanges(List.of(), List.of());

  /** Copies the lists. */
  public CheckpointChanges {
    completed = List.copyOf(completed);
    removedIds = List.copyOf(removedIds);
    long ids = completed.stream().map(CompletedCheckpoint::id).distinct().count();
    if (ids != completed.size()) {
      throw new IllegalArgumentException(
          "completed: got %d ids in %d checkpoints, want each once"
              .formatted(ids, completed.size()));
    }
  }

  /** The checkpoints that a transaction completes, and those that stop being complete. */
  static CheckpointChanges of(Changes changes) {
    if (changes.checkpoints().isEmpty()) {
      return NONE;
    }
    Set<String> touched = new HashSet<>();
    changes.checkpoints().forEach(cell -> touched.add(cell.id()));
    changes.removedCheckpoints().forEach(cell -> touched.add(cell.id()));
    return of(touched, changes.checkpointsBefore(), changes.checkpointsAfter());
  }

  static CheckpointChanges of(Truncation truncation) {
    Set<String> touched = new HashSet<>();
    truncation.removedCheckpoints().forEach(cell -> touched.add(cell.id()));
    return of(touched, truncation.checkpointsBefore(), truncation.checkpointsAfter());
  }

  private static CheckpointChanges of(
      Set<String> touched, CheckpointCells cellsBefore, CheckpointCells cellsAfter) {
    // A remove-all cell has no id, but the cells that it removed do.
    touched.remove(null);
    List<CompletedCheckpoint> completed = new ArrayList<>();
    List<String> gone = new ArrayList<>();
    for (String id : touched) {
      Optional<CompletedCheckpoint> before = completed(cellsBefore, id);
      Optional<CompletedCheckpoint> after = completed(cellsAfter, id);
      if (!after.equals(before)) {
        after.ifPresentOrElse(completed::add, () -> gone.add(id));
      }
    }
    return new CheckpointChanges(completed, gone);
  }

  private static Optional<CompletedCheckpoint> completed(CheckpointCells cells, String id) {
    return Checkpoint.of(cells, id).filter(Checkpoint::complete).map(CheckpointChanges::summary);
  }

  private static CompletedCheckpoint summary(Checkpoint checkpoint) {
    return new CompletedCheckpoint(
        checkpoint.id(),
        checkpoint.combined().root(),
        checkpoint.openedAt(),
        checkpoint.completedAt(),
        checkpoint.headers().size(),
        checkpoint.stateBytes(),
        checkpoint.minLogicalTime(),
        checkpoint.maxLogicalTime(),
        checkpoint.series());
  }
}
