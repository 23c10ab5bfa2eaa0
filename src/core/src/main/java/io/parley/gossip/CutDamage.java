package io.parley.gossip;

import io.parley.replica.LogStart;
import io.parley.replica.RepairStore;

/**
 * Tells the cleaner that entries are damaged here and cannot be repaired, because a peer has
 * already cut them from its log. The damage ends when this node cuts them too.
 *
 * @param start where the peer's log begins
 * @param rows reads the intact entries around the damage
 * @param proved the sequence before which the leaves here are known to be intact
 */
public record CutDamage(LogStart start, RepairStore rows, long proved) {}
