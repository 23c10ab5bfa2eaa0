package io.parley.persistence;

import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.OriginState;
import java.util.List;

/**
 * What one transaction of the single writer writes.
 *
 * @param answers to remember; no key twice
 */
record Commit(Changes changes, List<IdempotentAnswer> answers, CheckpointChanges checkpoints) {
  /** Whether it adds entries with bodies to known logs, and changes nothing else. */
  boolean onlyAppendsTo(CommittedState before) {
    if (changes.entries().isEmpty()
        || !changes.put().isEmpty()
        || !changes.removed().isEmpty()
        || !changes.attachments().isEmpty()
        || !answers.isEmpty()
        || !checkpoints.equals(CheckpointChanges.NONE)
        || !changes.current().equals(before.current())) {
      return false;
    }
    for (OriginState state : changes.origins()) {
      if (!before.has(state.origin(), state.cells())
          || !before.has(state.origin(), state.pruning())) {
        return false;
      }
    }
    return changes.entries().stream().allMatch(Entry::hasBody);
  }
}
