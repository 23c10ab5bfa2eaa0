package io.parley.persistence;

import io.parley.replica.Changes;
import java.util.List;

/**
 * What one transaction of the single writer writes.
 *
 * @param answers to remember; no key twice
 */
record Commit(Changes changes, List<IdempotentAnswer> answers, CheckpointChanges checkpoints) {}
