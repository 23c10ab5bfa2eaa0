package io.parley.export;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.Head;
import io.parley.head.PrefixProof;
import io.parley.head.PublicKeys;
import io.parley.replica.Cell;
import io.parley.replica.Delta;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import io.parley.replica.NamedCell;
import io.parley.replica.Page;
import io.parley.replica.Stamp;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One unit of an export file. {@link FrameCodec} encodes it, and {@link ExportCheck} verifies each
 * frame before it is used.
 */
sealed interface Frame {
  /**
   * The first frame.
   *
   * @param keys of the exporting node
   * @param entries an estimate, for progress
   */
  record Header(String node, List<PublicKeys> keys, long entries, List<Log> logs) implements Frame {
    /** What the importing node must have already. */
    VersionVector after() {
      return VersionVector.of(
          logs.stream()
              .filter(log -> log.after() > 0)
              .collect(Collectors.toMap(Log::origin, Log::after, Math::max)));
    }
  }

  /**
   * An origin when the export began.
   *
   * @param after the version after which the file's writes begin
   * @param version the exporting node's version, which the pages must reach at least
   * @param head the log's size and root at that version, or {@link LogHead#UNKNOWN}
   */
  record Log(Origin origin, long after, long version, LogHead head) {
    public Log {
      if (version < 1 || version > Limits.MAX_VERSION || after > version) {
        throw new IllegalArgumentException(
            "versions of " + origin + ": got " + after + " to " + version + ", want a valid range");
      }
    }
  }

  /** A page in which each delta with entries has the log's root. */
  record Cells(Page page, List<PrefixProof> proofs) implements Frame {
    /** Without password hashes, which only a backup may carry. */
    Cells redacted() {
      return new Cells(
          new Page(page.deltas().stream().map(Cells::redacted).toList(), page.more(), page.end()),
          proofs);
    }

    private static Delta redacted(Delta one) {
      List<Cell> cells =
          one.cells().stream()
              .map(cell -> cell instanceof NamedCell named ? named.redacted() : cell)
              .toList();
      return new Delta(
          one.origin(), one.from(), one.to(), cells, one.head(), one.start(), one.purged());
    }
  }

  /** Precedes a state's chunks, which precede the page that names the state. */
  record State(StateHead head) implements Frame {}

  record Bytes(Chunk chunk) implements Frame {}

  /**
   * The named cells (all values but entries) with versions in ({@code from}, {@code to}] that
   * remain after all pages so far. An import removes the other named cells in that range, whose
   * tombstones were purged.
   */
  record Kept(Origin origin, long from, long to, List<Stamp> stamps) implements Frame {}

  /** Public keys of nodes, or signed heads of logs. */
  record Signed(List<PublicKeys> keys, List<Head> heads) implements Frame {}

  /**
   * The last frame of a whole file.
   *
   * @param reconciled false if the exporting node may hold deleted values
   */
  record Trailer(long missingStates, long archivedEntries, boolean reconciled) implements Frame {}

  /** Takes the place of the trailer. */
  record Failure(String cause) implements Frame {}
}
