/**
 * Writes and reads of the log, counters, registers and other cells, each checked against the limits
 * of this node.
 *
 * <p>Uses {@code writer} and what that uses.
 */
@NullMarked
package io.parley.node.state;

import org.jspecify.annotations.NullMarked;
