package io.parley.persistence;

import java.util.Optional;

/** The committed responses, by idempotency key. They arrive as attachments of a commit. */
public interface StoredKeys {
  /** The response under a key, however old. */
  Optional<IdempotentAnswer> find(String key);

  /** How many keys are stored. Only the writer may call it. */
  long count();
}
