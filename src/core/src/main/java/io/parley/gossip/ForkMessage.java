package io.parley.gossip;

import io.parley.crdt.Origin;
import java.util.Objects;

/** Tells a peer that its history of an origin and the sender's are not the same. */
public record ForkMessage(Origin sender, Fork fork) implements Message {
  /** Refuses nulls. */
  public ForkMessage {
    Objects.requireNonNull(sender, "sender");
    Objects.requireNonNull(fork, "fork");
  }

  @Override
  public long weight() {
    // An upper bound of the bytes of an origin, a version and two hashes.
    return 200;
  }
}
