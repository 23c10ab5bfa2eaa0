/**
 * Builds and sends pushes, digests and pages ({@link io.parley.gossip.internal.send.Outgoing}), and
 * responds to requests for pages ({@link io.parley.gossip.internal.send.PageFeeder}). {@link
 * io.parley.gossip.internal.send.RestampingPlanner} pauses the sending while cells get new
 * timestamps.
 */
@NullMarked
package io.parley.gossip.internal.send;

import org.jspecify.annotations.NullMarked;
