package io.parley.replica;

import io.parley.crdt.Origin;

/**
 * The unit of replication: an entry of the log, or a named value that stays until another replaces
 * it.
 *
 * <p>Implementations are immutable; their byte arrays are owned by the cell and must not be changed
 * by anyone.
 */
public sealed interface Cell permits Entry, NamedCell {

  /** Who wrote it, and when. */
  Stamp stamp();

  /** Who wrote it. */
  default Origin origin() {
    return stamp().origin();
  }

  /** The number of the write at its origin, from 1. */
  default long version() {
    return stamp().version();
  }

  /** Hybrid timestamp: microseconds since the epoch, from 0. */
  default long timestamp() {
    return stamp().timestamp();
  }

  /**
   * An upper bound of the bytes it needs in a message or in memory; for budgets, not for
   * allocation.
   */
  int weight();

  /** The space that it takes in the store. */
  Usage usage();

  /**
   * The bytes to hash, the same on every node and in every release: the fields node, incarnation,
   * version, timestamp and content as {@link CanonicalWriter} writes them.
   */
  byte[] canonical();
}
