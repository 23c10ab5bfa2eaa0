package io.parley.node.fork;

import io.parley.crdt.Origin;
import io.parley.replica.ForkComparison;

/**
 * A page of what only this node has of an origin.
 *
 * @param entries how many entries there are on all pages
 * @param cells how many other writes there are
 */
public record ForkView(
    Origin origin,
    String peer,
    long commonVersion,
    long version,
    long peerVersion,
    long entries,
    long cells,
    ForkComparison.Writes writes) {}
