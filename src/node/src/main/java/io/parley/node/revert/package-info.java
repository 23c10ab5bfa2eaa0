/**
 * Reads the values in automatic checkpoints, compares them, and reverts names to them.
 *
 * <p>Uses {@code checkpoint} and what that uses.
 */
@NullMarked
package io.parley.node.revert;

import org.jspecify.annotations.NullMarked;
