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
}
