/**
 * Checkpoints of this node: when they are opened and removed, which states it submits, fetches,
 * checks and gives out.
 *
 * <p>Uses {@code state} and what that uses.
 */
@NullMarked
package io.parley.node.checkpoint;

import org.jspecify.annotations.NullMarked;
