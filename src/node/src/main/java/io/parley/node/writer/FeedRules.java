package io.parley.node.writer;

import io.parley.crdt.Origin;
import io.parley.replica.LostWrites;
import io.parley.replica.internal.stream.FeedOptions;
import org.jspecify.annotations.NullMarked;

/**
 * The options of one read of the log. The feed's public signature takes only {@link LostWrites}, so
 * this record implements that too, and the feed finds the {@link FeedOptions} in it.
 *
 * @param lost says which missing writes no node has, so that the read need not wait for them
 * @param everyCopy whether to deliver the duplicates of an identity too
 * @param corrections whether to deliver corrections
 * @param changes whether to deliver every entry that can change an event's value
 */
@NullMarked
public record FeedRules(LostWrites lost, boolean everyCopy, boolean corrections, boolean changes)
    implements LostWrites, FeedOptions {
  @Override
  public boolean isLost(Origin origin, long after, long upTo) {
    return lost.isLost(origin, after, upTo);
  }
}
