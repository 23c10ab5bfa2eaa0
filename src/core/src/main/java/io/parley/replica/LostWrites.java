package io.parley.replica;

import io.parley.crdt.Origin;

/** Tells the writes that are lost for good from those that have yet to arrive. */
@FunctionalInterface
public interface LostWrites {
  /** Every missing write may still arrive. */
  LostWrites NONE = (origin, after, upTo) -> false;

  /**
   * Whether no node has any of an origin's versions in ({@code after}, {@code upTo}]. Finding out
   * can take some gossip rounds; until then the result is false.
   */
  boolean isLost(Origin origin, long after, long upTo);
}
