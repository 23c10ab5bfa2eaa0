package io.parley.persistence;

import java.util.Optional;

/** The committed responses, by idempotency key or lane. They arrive as attachments of a commit. */
public interface StoredKeys {
  /** The response under a key or the last one of a lane, however old. */
  Optional<IdempotentAnswer> find(String key);

  /** The last request of a lane. Only the writer may call it. */
  default Optional<LanePosition> lane(String name) {
    return find(name).map(LanePosition::of);
  }

  /**
   * What is stored. The figures are too low while the store counts its rows, as after a start. Any
   * thread may ask.
   */
  AnswerUsage usage();

  /** As {@link #usage}, but begins the count if that is due. Only the writer may call it. */
  default AnswerUsage count() {
    return usage();
  }
}
