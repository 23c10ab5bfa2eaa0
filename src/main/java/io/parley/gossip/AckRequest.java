package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.util.Objects;

/**
 * Asks a peer for an {@link Ack} now, and for one after each of its commits in the next seconds.
 *
 * @param wanted what the sender has and the peer has not confirmed
 */
public record AckRequest(Origin sender, VersionVector wanted) implements Message {
  /** Refuses nulls. */
  public AckRequest {
    Objects.requireNonNull(sender, "sender");
    Objects.requireNonNull(wanted, "wanted");
  }

  @Override
  public long weight() {
    return PushMessage.vectorBytes(wanted);
  }
}
