package io.parley.gossip;

import java.util.OptionalLong;

/**
 * How a peer's clock compares with the time that this node uses.
 *
 * @param offset how far it is ahead, microseconds; negative: behind; empty: the peer is silent
 * @param agrees whether it is near what most live nodes agree on, or near this node's where no
 *     majority does
 * @param refused by how many microseconds the peer's cells are ahead that this node refuses for
 *     their timestamps; empty if it refuses none
 */
public record PeerClock(OptionalLong offset, boolean agrees, OptionalLong refused) {}
