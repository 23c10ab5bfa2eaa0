/**
 * The one writer of a node: its queue, its turns, its store and its clock.
 *
 * <p>Uses {@code config} and {@code error}.
 */
@NullMarked
package io.parley.node.writer;

import org.jspecify.annotations.NullMarked;
