/**
 * Consumer groups: what their cells mean, and the writes that change them. There is no coordinator;
 * every node computes the owners from the cells that it has.
 *
 * <p>A group divides the entries of some streams into <b>partitions</b>. Each <b>member</b> holds a
 * lease, and owns some partitions. A partition's <b>checkpoint</b> has its cursor, the
 * application's states, and the <b>parked</b> entries, which failed too often and were skipped. A
 * rewind or deletion begins a new <b>epoch</b>, in which earlier checkpoints do not count.
 *
 * <p>May use {@code replica}, {@code crdt}, {@code merkle} and {@code java.*}. No threads, clocks
 * or unseeded randomness. A write that throws has changed nothing.
 */
@NullMarked
package io.parley.group;

import org.jspecify.annotations.NullMarked;
