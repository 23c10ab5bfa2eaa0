package io.parley.persistence;

import io.parley.replica.Changes;
import io.parley.replica.Store;
import java.util.List;
import java.util.Optional;

/** A store that commits idempotency keys together with the writes that they belong to. */
public interface KeyedStore extends Store {
  /** The committed responses, by key; see {@link IdempotentAnswers}. */
  interface Keys {
    Optional<IdempotentAnswer> find(String key);

    long count();

    int forget(long createdMicros, int max);
  }

  Keys answers();

  /** Commits all of these, or none. */
  void write(Changes changes, List<IdempotentAnswer> answers, CheckpointChanges checkpoints);
}
