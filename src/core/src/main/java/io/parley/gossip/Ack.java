package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.send.VectorWeight;
import java.util.Objects;

/**
 * Confirms versions to a peer that sent an {@link AckRequest}.
 *
 * @param committed the sender's committed versions of some origins
 * @param whole whether {@code committed} lists every origin that the sender has
 */
public record Ack(Origin sender, VersionVector committed, boolean whole) implements Message {
  /** Confirms some origins. */
  public Ack(Origin sender, VersionVector committed) {
    this(sender, committed, false);
  }

  /** Refuses nulls. */
  public Ack {
    Objects.requireNonNull(sender, "sender");
    Objects.requireNonNull(committed, "committed");
  }

  @Override
  public long weight() {
    return VectorWeight.of(committed);
  }
}
