package io.parley.gossip;

import io.parley.replica.LogStart;
import io.parley.replica.RepairStore;

/**
 * A peer has cut entries that are damaged here.
 *
 * @param start the peer's
 * @param rows reads around the damage
 * @param proved the sequence before which the leaves here are known to be intact
 */
public record CutDamage(LogStart start, RepairStore rows, long proved) {}
