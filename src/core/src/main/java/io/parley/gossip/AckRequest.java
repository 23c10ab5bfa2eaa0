package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.send.VectorWeight;
import java.util.Objects;

/**
 * Asks a peer for an {@link Ack} now, and for one after each of its commits in the next seconds.
 *
 * @param wanted what the sender has and the peer has not confirmed
 * @param whole whether each acknowledgement is to list all origins, and not only those that changed
 */
public record AckRequest(Origin sender, VersionVector wanted, boolean whole) implements Message {
  /** Asks only for the origins that change. */
  public AckRequest(Origin sender, VersionVector wanted) {
    this(sender, wanted, false);
  }

  /** Refuses nulls. */
  public AckRequest {
    Objects.requireNonNull(sender, "sender");
    Objects.requireNonNull(wanted, "wanted");
  }

  @Override
  public long weight() {
    return VectorWeight.of(wanted);
  }
}
