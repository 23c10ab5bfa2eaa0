/**
 * Decides when a starting node may take writes ({@link io.parley.gossip.internal.join.Joining}),
 * and whether it continues its origin ({@link io.parley.gossip.internal.join.OriginGuard}) or
 * begins a new incarnation ({@link io.parley.gossip.internal.join.Incarnations}).
 */
@NullMarked
package io.parley.gossip.internal.join;

import org.jspecify.annotations.NullMarked;
