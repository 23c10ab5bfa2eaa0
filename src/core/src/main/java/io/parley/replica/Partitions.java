package io.parley.replica;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Checks;
import java.nio.ByteBuffer;

/** Maps entries to a group's partitions. Stored cursors depend on it, so it must never change. */
public final class Partitions {
  /** The most partitions of a group. */
  public static final int MAX = 256;

  private Partitions() {}

  /** The entry's partition, below {@code count}. */
  public static int of(Entry entry, int count) {
    return of(entry.origin(), entry.header(), count);
  }

  /**
   * Chooses an entry's partition, below {@code count}. An entry with a key goes by the key's hash,
   * which its header holds. Without a key it goes by its identity, so that an entry and its
   * duplicates reach the same consumer, who must get only one of them (I15). Entries with neither
   * are dealt to the partitions in turn, by their sequence.
   */
  public static int of(Origin origin, EntryHeader header, int count) {
    if (header.partition() != EntryHeader.NO_PARTITION) {
      return header.partition() % count;
    }
    Hash identity = header.identity();
    return Math.floorMod(
        identity == null
            ? origin.incarnation() + header.sequence()
            : ByteBuffer.wrap(identity.bytes()).getLong(),
        count);
  }

  /**
   * Returns the number of one of {@code count} partitions, or throws an {@link
   * InvalidInputException}.
   */
  public static int require(long partition, int count) {
    return Checks.range("partition", partition, 0, count - 1);
  }

  static int read(FieldReader in) {
    return require(in.natural(), MAX);
  }
}
