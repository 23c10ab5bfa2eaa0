/**
 * Holds what the parts of the protocol share ({@link
 * io.parley.gossip.internal.cluster.ClusterView}), and what follows from the peers' digests: which
 * versions are stable ({@link io.parley.gossip.internal.cluster.Stability}), and which writes are
 * lost for good ({@link io.parley.gossip.internal.cluster.MissingWrites}).
 */
@NullMarked
package io.parley.gossip.internal.cluster;

import org.jspecify.annotations.NullMarked;
