package io.parley.gossip.internal;

import org.jspecify.annotations.NullMarked;

/**
 * Whether a removal keeps this node and a peer apart.
 *
 * @param screened whether the peer is refused until this node has all that its database holds
 * @param unsent for a refused peer that is connected, how many of its writes have stayed missing
 *     here
 * @param refusesThisNode whether the peer has said that it has removed this node
 */
@NullMarked
public record Admission(boolean screened, long unsent, boolean refusesThisNode) {
  public static final Admission NONE = new Admission(false, 0, false);

  /** Why a removed node with unsent writes may not return. */
  public String refusal(String node) {
    return "%1$s was removed, and its database has at least %2$d %3$s that this node never got. It is refused, because such writes can bring back deleted values or supersede a final statement. Its database is intact: copy what you need from it, start %1$s with an empty database, and run parley peers add %1$s. To take all its writes despite that risk, export them there and import them here instead"
        .formatted(node, unsent, unsent == 1 ? "write" : "writes");
  }
}
