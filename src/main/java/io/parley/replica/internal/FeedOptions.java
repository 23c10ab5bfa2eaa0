package io.parley.replica.internal;

/**
 * Lets a feed's {@code LostWrites} say what its consumer wants. Without it, a feed delivers each
 * identity once, and includes corrections.
 */
public interface FeedOptions {
  /** Whether the consumer decides itself which entry with an identity counts. */
  boolean everyCopy();

  boolean corrections();

  /**
   * Whether the consumer gets what each entry changes. Every partition then needs all corrections,
   * and all copies in a conflict.
   */
  default boolean changes() {
    return false;
  }

  /** Called for each correction that the consumer does not want. */
  default void skippedCorrection() {}
}
