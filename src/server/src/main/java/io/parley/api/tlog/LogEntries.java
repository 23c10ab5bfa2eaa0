package io.parley.api.tlog;

import io.parley.crdt.Origin;
import io.parley.head.LogTiles;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ReplicaState;
import java.util.List;
import java.util.Optional;

/** The entries that receipts and bundles are made of, on a server or in memory. */
public interface LogEntries {
  /** The state as of the last commit. */
  ReplicaState state();

  /** All entries before this one have expired. */
  default long firstSequence(Origin origin) {
    return state().of(origin).pruning().firstSequence();
  }

  /** An entry with its body, if the log has it. */
  Optional<Entry> entry(Origin origin, long sequence);

  /**
   * The entries in [{@code from}, {@code to}), perhaps without bodies. None unless the log has them
   * all.
   */
  List<Entry> headers(Origin origin, long from, long to);

  /**
   * The first few of some {@link #headers} with their bodies; none if the log has lost the first.
   *
   * @param filter selects these, and no entry between them
   */
  default List<Entry> withBodies(List<Entry> headers, EntryFilter filter) {
    return entry(headers.get(0).origin(), headers.get(0).sequence()).stream().toList();
  }

  /**
   * Prefetches entries by ascending sequence. It may return only some of them, such as those that
   * are small enough to hold in memory together.
   */
  default List<Entry> batch(Origin origin, List<Long> sequences) {
    return List.of();
  }

  /** The node's tiles, extended to {@link #firstSequence}. */
  default LogTiles tiles(LogTiles own) {
    return own;
  }
}
