/**
 * Tracks the other nodes: which exist or were removed ({@link
 * io.parley.gossip.internal.peer.Peers}), how much is accepted from each ({@link
 * io.parley.gossip.internal.peer.Trust}), and which have forked or are stamping too far ahead
 * ({@link io.parley.gossip.internal.peer.Faults}).
 */
@NullMarked
package io.parley.gossip.internal.peer;

import org.jspecify.annotations.NullMarked;
