package io.parley.replica.internal.stream;

/**
 * Says what a consumer wants from a feed. A caller passes these options by implementing this
 * interface in the {@code LostWrites} that it gives to the feed, whose public signature has no
 * parameter for them. Without them, a feed delivers each identity once, and includes corrections.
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
}
