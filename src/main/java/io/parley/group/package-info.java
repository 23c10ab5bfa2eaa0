/**
 * Consumer groups: what their cells mean, and the writes that change them. There is no coordinator;
 * every node computes the owners from the cells that it has.
 *
 * <p>May use {@code replica}, {@code crdt}, {@code merkle} and {@code java.*}. No threads, clocks
 * or unseeded randomness. A write that throws has changed nothing.
 */
@NullMarked
package io.parley.group;

import org.jspecify.annotations.NullMarked;
