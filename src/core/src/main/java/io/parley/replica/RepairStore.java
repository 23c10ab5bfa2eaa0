package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Port: finds and replaces the damaged rows of a {@link Store}. Any thread may read, but only the
 * writer writes, between turns. Every method may throw {@link StoreException}, but not for damage.
 */
public interface RepairStore {
  /** A log is proved and repaired in aligned blocks of this many entries. */
  int BLOCK = 256;

  /**
   * The row of a named cell.
   *
   * @param cell what it decodes to, which is wrong unless it is intact
   * @param held whether a copy is provably the cell that was written to this row
   */
  record Row(long version, boolean intact, Optional<NamedCell> cell, Predicate<NamedCell> held) {}

  /**
   * What one transaction of a repair writes.
   *
   * @param origins states whose hash of named cells, usage or pruning have changed
   * @param put cells to store, over any row of the same origin and version
   * @param removed rows to delete; the timestamps mean nothing
   */
  record Rewrite(List<OriginState> origins, List<NamedCell> put, List<Stamp> removed) {}

  /** Notes possible damage. Every read of the store does this for what it finds. */
  void suspect(Damage damage);

  /** Returns and forgets what was suspected. A read that raced with a write may have been wrong. */
  List<Damage> takeSuspects();

  /** Where a check of a log begins: at its {@link Store#firstSequence}. */
  default long firstToCheck(Origin origin) {
    return 0;
  }

  /**
   * Consecutive entries of one block, each empty if it is damaged; none outside the stored log.
   *
   * @param bytes stops after the entry with which the payloads reach this sum
   */
  List<Optional<Entry>> entries(Origin origin, long sequence, long bytes);

  /** The leaves of the block that holds this sequence. */
  List<Hash> leaves(Origin origin, long sequence);

  /**
   * Replaces damaged entries with those of these copies that the log's own tree proves.
   *
   * @param copies consecutive and not empty
   * @param leaves the {@link #leaves} of their block at the peer; not trusted either
   */
  void restore(List<Entry> copies, List<Hash> leaves);

  /**
   * Whether the log's tree proves the {@link #leaves} of a full block. Rebuilds damaged ones from
   * the rows, if it can.
   */
  default boolean restoreLeaves(Origin origin, long sequence) {
    return true;
  }

  /** The next rows of named cells in ({@code after}, {@code upTo}], as {@link Store#cells}. */
  List<Row> rows(Origin origin, long after, long upTo, long bytes);

  /** Writes all in one durable transaction. The replica must be reloaded afterwards. */
  void rewrite(Rewrite rewrite);
}
