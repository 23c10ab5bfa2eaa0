package io.parley.node.writer;

import io.parley.crdt.Origin;
import io.parley.replica.LostWrites;
import io.parley.replica.internal.FeedOptions;
import org.jspecify.annotations.NullMarked;

/** What a feed or a poll waits for, and what it delivers. */
@NullMarked
public record FeedRules(
    LostWrites lost,
    boolean everyCopy,
    boolean corrections,
    boolean changes,
    Runnable onSkippedCorrection)
    implements LostWrites, FeedOptions {
  @Override
  public boolean isLost(Origin origin, long after, long upTo) {
    return lost.isLost(origin, after, upTo);
  }

  @Override
  public void skippedCorrection() {
    onSkippedCorrection.run();
  }
}
