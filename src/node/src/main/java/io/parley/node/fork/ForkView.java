package io.parley.node.fork;

import io.parley.crdt.Origin;
import io.parley.replica.ForkComparison;
import io.parley.text.internal.Warning;
import java.util.List;

/**
 * One page of the writes that only this node's side of a fork has.
 *
 * @param peer the node that has the other side
 * @param commonVersion the last version that both sides share
 * @param entries how many entries there are on all pages
 * @param cells how many other writes there are
 * @param warnings about resolving the fork, for all pages
 */
public record ForkView(
    Origin origin,
    String peer,
    long commonVersion,
    long version,
    long peerVersion,
    long entries,
    long cells,
    ForkComparison.Writes writes,
    List<Warning> warnings) {}
