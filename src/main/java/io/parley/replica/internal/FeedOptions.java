package io.parley.replica.internal;

/**
 * Lets a feed's {@code LostWrites} say what its consumer wants. Without it, a feed delivers each
 * identity once, and includes corrections.
 */
public interface FeedOptions {
  /** Whether the consumer decides itself which entry with an identity counts. */
  boolean everyCopy();

  boolean corrections();
}
