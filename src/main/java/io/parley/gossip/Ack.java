package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.util.Objects;

/**
 * Confirms versions to a peer that sent an {@link AckRequest}.
 *
 * @param committed the sender's committed versions of some origins
 */
public record Ack(Origin sender, VersionVector committed) implements Message {
  /** Refuses nulls. */
  public Ack {
    Objects.requireNonNull(sender, "sender");
    Objects.requireNonNull(committed, "committed");
  }

  @Override
  public long weight() {
    return PushMessage.vectorBytes(committed);
  }
}
