package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.send.JoinedPush;
import io.parley.gossip.internal.send.VectorWeight;
import io.parley.replica.Delta;
import java.util.Objects;
import java.util.Optional;

/**
 * Carries what the sender has just committed. It is sent once to all peers, and the rounds of
 * {@link Gossip} make up for a lost one.
 *
 * @param delta of the sender's own origin
 * @param seen what the sender had of other origins when it wrote it; the delta is applied only
 *     where all of it is present. It may omit what has not changed since the origin's last write,
 *     because the delta waits for that write anyway (Singhal and Kshemkalyani, "An efficient
 *     implementation of vector clocks", 1992)
 */
public record PushMessage(Origin sender, Delta delta, VersionVector seen) implements Message {
  /** Refuses nulls. */
  public PushMessage {
    Objects.requireNonNull(sender, "sender");
    Objects.requireNonNull(delta, "delta");
    Objects.requireNonNull(seen, "seen");
  }

  @Override
  public long weight() {
    return delta.weight() + VectorWeight.of(seen);
  }

  /**
   * One push that does what this one and the next one do. It waits for all that either has seen
   * (I10).
   *
   * @param maxWeight the most that it may weigh
   * @return empty if the next one does not continue this one, or if they are too large together
   */
  public Optional<PushMessage> followedBy(PushMessage next, long maxWeight) {
    JoinedPush both = new JoinedPush(this, maxWeight);
    return both.add(next) ? Optional.of(both.message()) : Optional.empty();
  }
}
