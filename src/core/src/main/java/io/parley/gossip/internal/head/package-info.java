/**
 * Chooses the heads that this node signs ({@link io.parley.gossip.internal.head.HeadSigner}) and
 * offers to each peer ({@link io.parley.gossip.internal.head.HeadQueue}). The writer's thread
 * reaches them through {@link io.parley.gossip.internal.head.SignedHeads}.
 */
@NullMarked
package io.parley.gossip.internal.head;

import org.jspecify.annotations.NullMarked;
