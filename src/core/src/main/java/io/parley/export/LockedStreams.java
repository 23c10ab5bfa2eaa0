package io.parley.export;

import io.parley.crdt.Origin;
import io.parley.replica.ArchiveStartCell;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.RefusedException;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.stream.Patterns;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Keeps an import from removing bodies in <b>locked</b> streams, which forbid erasure at this node.
 * Only the node's writer thread may use it.
 *
 * <p>An imported erasure or policy cannot simply be left out, because this node's digest of its
 * origin would then differ from the exporting node's for ever. So the same commit writes a cell
 * that replaces it and spares the locked streams, and peers receive only the replacement. An expiry
 * or a cut cannot be replaced by a weaker one, so those make the import fail.
 */
final class LockedStreams {
  final Map<String, Long> skippedErasures = new HashMap<>();
  final Set<String> skippedPolicies = new HashSet<>();

  private final ExportHost host;
  private final ExportCheck file;

  /**
   * The locks that came with the file. They do not restrict the import, because the file's erasures
   * and expiries are the history of those same streams.
   */
  private final Set<String> imported = new HashSet<>();

  LockedStreams(ExportHost host, ExportCheck file) {
    this.host = host;
    this.file = file;
  }

  /** Returns the locked streams and patterns, except those that came with the file. */
  private SortedSet<String> locked() {
    SortedSet<String> locked = CellKinds.locks(host.replica().store(), List.of()).locks();
    locked.removeAll(imported);
    return locked;
  }

  /**
   * Returns the locked streams, with each pattern replaced by the known streams that it matches.
   */
  private SortedSet<String> streams(SortedSet<String> locked) {
    List<String> patterns = locked.stream().filter(Patterns::hasWildcard).toList();
    NavigableSet<String> streams = new TreeSet<>(locked);
    if (!patterns.isEmpty()) {
      patterns.forEach(streams::remove);
      KnownStreams.of(host.replica()).stream()
          .filter(stream -> Patterns.anyCovers(patterns, stream))
          .forEach(streams::add);
    }
    return streams;
  }

  private static List<Cell> newCells(List<Delta> deltas, WriteBatch batch) {
    return deltas.stream()
        .flatMap(delta -> delta.cells().stream())
        .filter(cell -> cell.version() > batch.version(cell.origin()))
        .toList();
  }

  /** Refuses deltas that would expire what a locked stream's policy here keeps. */
  void requireNoExpiry(List<Delta> deltas, WriteBatch batch) {
    List<Cell> cells = newCells(deltas, batch);
    List<Cell> records = cells.stream().filter(NamedCell.class::isInstance).toList();
    if (records.isEmpty() && deltas.stream().allMatch(delta -> delta.start() == null)) {
      return;
    }
    for (String stream : streams(locked())) {
      KeptBodies kept = new KeptBodies(host.replica(), stream, cells);
      for (Delta delta : deltas) {
        LogStart cut = delta.start();
        if (cut != null && cut.size() > batch.result().of(cut.origin()).log().size()) {
          require(kept, cut.origin(), expiredUpTo(cut, stream), batch);
        }
      }
      for (Cell cell : records) {
        if (cell instanceof ExpiryCell expiry && expiry.name().equals(stream)) {
          require(kept, expiry.upTo().origin(), expiry.upTo().version(), batch);
        } else if (cell instanceof ArchiveStartCell start) {
          require(kept, Origin.parse(start.name()), start.start().version(), batch);
        }
      }
    }
  }

  /**
   * Returns the version up to which a cut implies that the stream's entries have expired. If the
   * stream may be among the cut's archived entries, only those before the archived range count.
   */
  private static long expiredUpTo(LogStart cut, String stream) {
    return cut.archived() != null && cut.archived().mayInclude(stream::equals)
        ? cut.archived().from().version()
        : cut.version();
  }

  private void require(KeptBodies kept, Origin origin, long upTo, WriteBatch batch) {
    if (kept.anyUpTo(origin, upTo, batch.now())) {
      throw file.refusal(
          ExportException.Kind.CONFLICT,
          "the file would expire entries of %s in stream \"%s\", which forbids erasure and keeps them here; to give them up, set a retention here first"
              .formatted(origin, kept.stream()));
    }
  }

  /**
   * As {@link io.parley.gossip.Imports#apply}, but erasures and stricter policies do not take
   * effect in locked streams.
   */
  WriteBatch.Applied apply(List<Delta> deltas, WriteBatch batch) throws RefusedException {
    List<Cell> cells = newCells(deltas, batch);
    SortedSet<String> locked = locked();
    Map<ErasureCell, List<String>> erasures = new LinkedHashMap<>();
    for (Cell cell : cells) {
      if (cell instanceof ErasureCell erasure) {
        List<String> reached = reached(erasure, locked, cells);
        if (!reached.isEmpty()) {
          erasures.put(erasure, reached);
        }
      }
    }
    List<NamedCell> records =
        cells.stream().filter(NamedCell.class::isInstance).map(NamedCell.class::cast).toList();
    Policies<RetentionCell, RetentionLimits> arriving = CellKinds.policies(records);
    arriving.locks().stream().filter(lock -> !locked.contains(lock)).forEach(imported::add);
    LockedPolicies policies =
        locked.stream().anyMatch(arriving::concerns)
            ? new LockedPolicies(host.replica().store(), batch, locked)
            : null;
    if (!erasures.isEmpty() || policies != null) {
      // The replacements are local writes. If the file has more of this node's current origin, a
      // later page would bring the versions that they take, so start a new incarnation first.
      file.header()
          .logs()
          .forEach(log -> host.imports().leaveIfOutgrown(log.origin(), log.version(), batch));
    }
    WriteBatch.Applied applied =
        host.imports()
            .apply(deltas.stream().map(one -> without(one, erasures.keySet())).toList(), batch);
    erasures.forEach((erasure, streams) -> narrow(erasure, streams, batch));
    if (policies != null) {
      skippedPolicies.addAll(policies.restore(streams(locked)));
    }
    new ImportedPatterns(host.replica(), file, batch).check(arriving);
    return applied;
  }

  /** Returns the locked streams and patterns in which an erasure could remove a body. */
  private List<String> reached(ErasureCell erasure, Set<String> locked, List<Cell> cells) {
    EntryRef ref = erasure.entry();
    Optional<String> only =
        ref == null || locked.isEmpty()
            ? Optional.ofNullable(erasure.stream())
            : streamOf(ref, cells);
    // If the stream is unknown, an erasure of a key may reach any locked stream. An entry whose
    // header is cut may be in any stream that the archive has of its origin.
    Collection<String> possible =
        only.isPresent()
            ? List.of(only.get())
            : ref == null ? locked : host.replica().removals().archived(ref.origin()).keySet();
    return possible.stream()
        .filter(name -> Patterns.anyCovers(locked, name))
        .filter(name -> !Patterns.anyCovers(erasure.except(), name))
        .toList();
  }

  /** Returns an entry's stream, or empty if its header is neither stored nor among these cells. */
  private Optional<String> streamOf(EntryRef ref, List<Cell> cells) {
    if (ref.isCoveredBy(host.replica().state().version())) {
      return host
          .replica()
          .store()
          .summaries(ref.origin(), null, ref.version() - 1, ref.version(), 1)
          .stream()
          .map(stored -> stored.header().stream())
          .findFirst();
    }
    return cells.stream()
        .filter(cell -> cell instanceof Entry entry && EntryRef.of(entry).equals(ref))
        .map(cell -> ((Entry) cell).stream())
        .findFirst();
  }

  private static Delta without(Delta delta, Set<ErasureCell> erasures) {
    return new Delta(
        delta.origin(),
        delta.from(),
        delta.to(),
        delta.cells().stream()
            .filter(cell -> !(cell instanceof ErasureCell erasure && erasures.contains(erasure)))
            .toList(),
        delta.head(),
        delta.start(),
        delta.purged());
  }

  /** Writes a replacement for an erasure that spares these streams. */
  private void narrow(ErasureCell erasure, List<String> streams, WriteBatch batch) {
    // A batch may take only the first part of a page. A later batch then replaces this erasure.
    if (erasure.version() <= batch.version(erasure.origin())) {
      batch.write(stamp -> erasure.sparing(streams, stamp));
      streams.forEach(stream -> skippedErasures.merge(stream, 1L, Long::sum));
    }
  }
}
