package io.parley.replica.internal;

import io.parley.crdt.Origin;
import io.parley.replica.LostWrites;

/** Makes a feed deliver every copy of an identity, for a consumer that decides which one counts. */
public record EveryCopy(LostWrites lost) implements LostWrites {
  @Override
  public boolean isLost(Origin origin, long after, long upTo) {
    return lost.isLost(origin, after, upTo);
  }
}
