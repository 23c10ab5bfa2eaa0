package io.parley.export;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import io.parley.replica.ArchiveCell;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.Delta;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.Page;
import io.parley.replica.Removals;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes one export file while the node keeps accepting writes. Not thread-safe.
 *
 * <p>It takes no snapshot. It reads the replica page by page, as a peer would, until it has caught
 * up. A value that is replaced during the export is gone from the store, so the file must also hold
 * the write that replaced it.
 *
 * <p>If tombstones have been purged, the pages no longer show every deletion. The file then lists
 * the values that remain, so that an import can remove the others. It ends with the signed heads
 * and a trailer.
 */
public final class Exporter {
  static final long PAGE_BYTES = 1 << 20;

  /** An export whose lag grows by this many writes would never end. */
  private static final long MAX_LAG_GROWTH = 1_000_000;

  /** Bounds the memory of {@link #writtenStates}. A forgotten state may be written twice. */
  private static final int REMEMBERED_STATES = 16_384;

  /**
   * What was read while the node's writer thread was held.
   *
   * @param kept at most one list of remaining cells
   * @param end null unless the export has caught up and listed everything
   */
  private record Step(Frame.Cells cells, List<Frame.Kept> kept, @Nullable End end) {}

  /** What the last frames of the file need, read together with the last page. */
  private record End(HeadsState heads, long archived, boolean reconciled) {}

  private final ExportHost host;
  private final long pageBytes;
  private final Frame.Header header;

  /**
   * The replica's removals when the export began. Another instance means that the replica was
   * reloaded, which may have changed what is already exported.
   */
  private final Removals loaded;

  private final Set<StateHead> writtenStates = new HashSet<>();

  /**
   * For each origin whose remaining cells are still to be listed, the version up to which to list
   * them. It is null until the pages have caught up, and again if the listing must start over.
   */
  private @Nullable NavigableMap<Origin, Long> unlisted;

  /** How far the listing has come in each origin. */
  private VersionVector listed = VersionVector.EMPTY;

  private VersionVector exported;

  /** The fewest writes that the export has ever been behind the replica. */
  private long leastLag = Long.MAX_VALUE;

  private long missingStates;

  /** Runs in the writer's turn that reads a backup's last page; null for an export. */
  private @Nullable Runnable backupEnd;

  /**
   * Whether to compare all named cells with their hashes, and to list them if tombstones were
   * purged. That takes time for every cell in the store, so an incremental backup skips it unless
   * one of its pages shows a purge.
   */
  private boolean checksAll = true;

  /** Begins an export of all that a cursor does not cover. */
  public Exporter(ExportHost host, VersionVector after) {
    this(host, after, PAGE_BYTES);
  }

  Exporter(ExportHost host, VersionVector after, long pageBytes) {
    this.host = host;
    this.pageBytes = pageBytes;
    SourceCheck.awaitBodies(host, after);
    this.loaded = host.read(() -> host.replica().removals());
    this.header = header(host.read(() -> host.replica().state()), host.heads(), after);
    this.exported = header.after();
  }

  /**
   * Writes a full backup or an increment, with password hashes. Only Parley's own server should
   * call it.
   *
   * @param atEnd runs on the writer while the replica holds exactly what the backup does
   */
  public static void backUp(ExportHost host, VersionVector after, OutputStream out, Runnable atEnd)
      throws IOException {
    Exporter exporter = new Exporter(host, after);
    exporter.backupEnd = atEnd;
    exporter.checksAll = after.size() == 0;
    exporter.writeTo(out);
  }

  private static Frame.Header header(ReplicaState state, HeadsState heads, VersionVector after) {
    List<Frame.Log> logs = new ArrayList<>();
    long entries = 0;
    for (OriginState one : state.origins().values()) {
      long from = Math.min(after.get(one.origin()), one.version());
      logs.add(
          new Frame.Log(
              one.origin(), from, one.version(), one.isBeforeCut() ? LogHead.UNKNOWN : one.head()));
      // This is an upper bound, because not every version is an entry, and the log may be cut.
      entries += Math.min(one.version() - from, one.log().size() - one.pruning().firstSequence());
    }
    String node = state.current().node();
    return new Frame.Header(
        node,
        heads.keys().stream().filter(keys -> keys.node().equals(node)).toList(),
        entries,
        logs);
  }

  /** The id of the exporting node. */
  public String node() {
    return header.node();
  }

  /** Writes the file. If the node fails, the file ends with the cause, which is thrown too. */
  public void writeTo(OutputStream target) throws IOException {
    FrameWriter out = new FrameWriter(target);
    out.write(header);
    try {
      Set<Origin> checked = new HashSet<>();
      End end = null;
      while (end == null) {
        Step step = host.read(() -> step(out.position()));
        if (!step.cells().page().deltas().isEmpty()) {
          writeStates(step.cells().page(), out);
          out.write(backupEnd == null ? step.cells().redacted() : step.cells());
        }
        for (Frame.Kept kept : step.kept()) {
          // An import removes what is not listed, so a cell that the store has lost must not be
          // taken for a deleted one.
          if (checked.add(kept.origin())) {
            SourceCheck.requireAllCells(host, kept.origin(), out.position());
          }
          out.write(kept);
        }
        end = step.end();
      }
      // The store may have lost a cell at any time during the export, so this check comes last.
      if (checksAll) {
        exported
            .asMap()
            .keySet()
            .forEach(origin -> SourceCheck.requireAllCells(host, origin, out.position()));
      }
      writeHeads(end.heads(), out);
      out.write(new Frame.Trailer(missingStates, end.archived(), end.reconciled()));
    } catch (RuntimeException e) {
      out.write(new Frame.Failure(Objects.toString(e.getMessage(), e.toString())));
      throw e;
    }
  }

  /**
   * Reads the next page. Once the pages have caught up, it also reads the next part of the list of
   * remaining cells, or else the end. It runs while the replica does not change.
   *
   * @param position the file's length so far, for messages
   */
  private Step step(long position) {
    ReplicaState state = host.replica().state();
    if (!loaded.equals(host.replica().removals())) {
      throw new ExportException(
          ExportException.Kind.UNAVAILABLE,
          position,
          "the node has reloaded its replica; export again");
    }
    long lag = exported.lacks(state.version());
    leastLag = Math.min(leastLag, lag);
    if (lag - leastLag > MAX_LAG_GROWTH) {
      throw new ExportException(
          ExportException.Kind.UNAVAILABLE,
          position,
          "writes arrive faster than the file is read; use a faster connection");
    }
    Frame.Cells cells = ExportPages.next(host, exported, pageBytes);
    for (Delta delta : cells.page().deltas()) {
      exported = exported.with(delta.origin(), delta.to());
      if (delta.purged() != null) {
        // Tombstones were purged that the file lacks. They may have deleted a cell that is listed
        // already, so the listing starts over.
        unlisted = null;
        checksAll = true;
      }
    }
    if (cells.page().more()) {
      return new Step(cells, List.of(), null);
    }
    // A negative timestamp means that no tombstone was ever purged, so nothing needs listing.
    if (unlisted == null) {
      unlisted =
          new TreeMap<>(state.purgedTimestamp() < 0 || !checksAll ? Map.of() : exported.asMap());
      listed = VersionVector.EMPTY;
    }
    if (!unlisted.isEmpty()) {
      return new Step(cells, List.of(list(unlisted)), null);
    }
    if (backupEnd != null) {
      backupEnd.run();
    }
    long archived =
        loaded.archiving().stream()
            .flatMap(origin -> loaded.archived(origin).values().stream())
            .mapToLong(ArchiveCell::entries)
            .sum();
    return new Step(cells, List.of(), new End(host.heads(), archived, state.isReconciled()));
  }

  /**
   * Lists the next named cells that still exist. An import removes the cells that are not listed,
   * as the purged tombstones would have done.
   */
  private Frame.Kept list(NavigableMap<Origin, Long> left) {
    Origin origin = left.firstKey();
    long upTo = left.firstEntry().getValue();
    long from = listed.get(origin);
    List<Stamp> stamps =
        host.replica().store().named(origin, from, upTo, Limits.MAX_PAGE_CELLS, pageBytes).stream()
            .map(Cell::stamp)
            .toList();
    long to = stamps.isEmpty() ? upTo : stamps.get(stamps.size() - 1).version();
    listed = listed.with(origin, to);
    // This removes the origin only if the list has reached its last version.
    left.remove(origin, to);
    return new Frame.Kept(origin, from, to, stamps);
  }

  /** Writes the bytes of the checkpoint states that a page names, ahead of that page. */
  private void writeStates(Page page, FrameWriter out) throws IOException {
    if (writtenStates.size() > REMEMBERED_STATES) {
      writtenStates.clear();
    }
    List<StateHead> states =
        page.deltas().stream()
            .flatMap(delta -> delta.cells().stream())
            .flatMap(Exporter::states)
            .filter(writtenStates::add)
            .toList();
    Runnable unpin = host.states().pin(states);
    try {
      for (StateHead state : states) {
        if (!host.states().holds(state)) {
          missingStates++;
          continue;
        }
        out.write(new Frame.State(state));
        IntFunction<byte[]> chunks = host.states().read(state);
        for (int i = 0; i < state.chunks(); i++) {
          out.write(new Frame.Bytes(Chunk.of(chunks.apply(i))));
        }
      }
    } finally {
      unpin.run();
    }
  }

  private static Stream<StateHead> states(Cell cell) {
    return cell instanceof NamedCell named
        ? CellKinds.traits(named.kind()).states(named).stream()
            .map(state -> new StateHead(state.size(), state.root()))
        : Stream.empty();
  }

  private void writeHeads(HeadsState state, FrameWriter out) throws IOException {
    out.write(new Frame.Signed(state.keys(), List.of()));
    List<Head> heads =
        exported.asMap().keySet().stream()
            .flatMap(origin -> state.log(origin).essential().stream())
            .toList();
    for (int i = 0; i < heads.size(); i += FrameCodec.MAX_HEADS) {
      out.write(
          new Frame.Signed(
              List.of(), heads.subList(i, Math.min(heads.size(), i + FrameCodec.MAX_HEADS))));
    }
  }
}
