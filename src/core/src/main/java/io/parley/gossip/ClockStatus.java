package io.parley.gossip;

import java.util.OptionalLong;

/**
 * How a node's clock compares with the clocks of its live peers.
 *
 * @param offset how far this node's wall clock is ahead of the time that it uses, microseconds;
 *     negative: behind; 0 while it uses its own
 * @param outlier whether most live nodes agree on another time, and have done so for some rounds
 * @param written how far the greatest timestamp that this node has written is ahead of the time
 *     that it uses, microseconds; empty: within what peers accept
 */
public record ClockStatus(long offset, boolean outlier, OptionalLong written) {}
