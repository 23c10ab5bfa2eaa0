package io.parley.persistence;

import io.parley.persistence.cell.CellCache;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import java.util.List;

/**
 * What one transaction of the single writer writes.
 *
 * @param answers to remember; no key twice
 */
record Commit(Changes changes, List<IdempotentAnswer> answers, CheckpointChanges checkpoints) {
  /**
   * Whether the commit may go only to the redo log now, and to the tables later. That holds if it
   * only adds entries with bodies, changes cells that are read through the {@link CellCache}, and
   * stores responses, all for known origins.
   *
   * @param before the state after the previous commit. An origin that it lacks, or whose log was
   *     cut or purged since, rules out deferring
   */
  boolean isDeferrableAfter(CommittedState before) {
    if (!checkpoints.equals(CheckpointChanges.NONE)
        || !changes.current().equals(before.current())
        // A commit without cells tests whether the database takes writes.
        || (changes.entries().isEmpty() && changes.put().isEmpty())
        || !changes.attachments().equals(answers)
        || !areCached(changes.put())
        || !areCached(changes.removed())) {
      return false;
    }
    for (OriginState state : changes.origins()) {
      if (!before.has(state.origin(), state.pruning())) {
        return false;
      }
    }
    return changes.entries().stream().allMatch(Entry::hasBody);
  }

  /** Whether a replay may join it with others: it only writes cached kinds, and responses. */
  boolean changesOnlyValues() {
    return checkpoints.equals(CheckpointChanges.NONE)
        && changes.entries().isEmpty()
        && changes.attachments().isEmpty()
        && areCached(changes.put());
  }

  private static boolean areCached(List<NamedCell> cells) {
    return cells.stream().allMatch(cell -> CellCache.takes(cell.kind()));
  }
}
