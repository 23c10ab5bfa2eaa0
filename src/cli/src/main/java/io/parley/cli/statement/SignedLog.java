package io.parley.cli.statement;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.StreamPattern;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads one origin's log up to a trusted head. Every entry is verified against that head, and comes
 * in the log's order. The <b>cut</b> is the point before which the source has deleted even the
 * headers, so that it cannot give those entries.
 */
public interface SignedLog {
  /** An entry with its body, or without it and with the reason. */
  record Item(Entry entry, @Nullable Gap gap) {}

  Origin origin();

  long size();

  /** The root of the first entries; empty if the hashes for it are pruned. */
  Optional<Hash> rootAt(long size);

  /** Reads all entries without their bodies. Returns where the cut ends, or 0. */
  long headers(Consumer<Entry> action);

  /**
   * Reads the entries of some streams with their bodies, from sequence {@code from} until before
   * {@code to}. Returns where the cut ends, or 0.
   */
  long read(List<StreamPattern> streams, long from, long to, Consumer<Item> action);
}
