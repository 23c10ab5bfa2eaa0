package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.send.VectorWeight;
import java.util.Objects;

/**
 * Asks for the next {@linkplain PageMessage page}. The sender holds earlier pages in memory,
 * because committing them alone could show part of an atomic batch. Its digest covers only what it
 * has committed, and so cannot say where to continue.
 *
 * @param held where those pages end, for each origin in them
 */
public record PageRequest(Origin sender, VersionVector held) implements Message {

  /** Refuses nulls. */
  public PageRequest {
    Objects.requireNonNull(sender, "sender");
    Objects.requireNonNull(held, "held");
  }

  @Override
  public long weight() {
    return VectorWeight.of(held);
  }
}
