package io.parley.archive;

import io.parley.archive.erased.ErasedCounter;
import io.parley.archive.erased.ErasedSet;
import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.head.LogTiles;
import io.parley.head.PrunedException;
import io.parley.merkle.Hash;
import io.parley.replica.Absence;
import io.parley.replica.ArchiveCell;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.LocalRecord;
import io.parley.replica.LogIndex;
import io.parley.replica.LogStart;
import io.parley.replica.LostWrites;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.tlog.SignedNote;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Reads a node's logs including their archived part, and verifies what it fetches from the archive.
 * It also gives the archive's background jobs their access to the node's data.
 *
 * <p>Thread-safe. A read may block or throw an {@link ArchiveException}, so the node's writer
 * thread must not use it.
 */
public final class ArchiveReader {
  final Store store;
  final LogIndex localIndex;
  final LogTiles localTiles;
  final RemovalRecords records;
  final WholeLogs logs;
  private final ObjectStore objects;
  private final CheckedObjects checked;
  private final LogIndex index;
  private final Executor executor;
  private final LocalRecord.Source local;

  /** A reader whose totals include the erased entries. */
  public ArchiveReader(
      ObjectStore objects,
      Replica replica,
      LogIndex index,
      LogTiles tiles,
      Supplier<ReplicaState> state,
      Supplier<LostWrites> lost,
      Executor readAhead) {
    this(objects, replica, index, tiles, state, lost, readAhead, key -> Optional.empty());
  }

  /**
   * Creates a reader. Call it before the node's writer thread starts.
   *
   * @param state as the writer has published it
   * @param readAhead may reject tasks, but must run those that it accepts
   * @param local the records of the node's store
   */
  public ArchiveReader(
      ObjectStore objects,
      Replica replica,
      LogIndex index,
      LogTiles tiles,
      Supplier<ReplicaState> state,
      Supplier<LostWrites> lost,
      Executor readAhead,
      LocalRecord.Source local) {
    this.local = local;
    this.objects = objects;
    this.executor = readAhead;
    this.store = replica.store();
    this.localIndex = index;
    this.localTiles = tiles;
    this.records = new RemovalRecords(replica);
    this.checked = new CheckedObjects(objects, records);
    this.logs = new WholeLogs(objects, store, records, checked, state, lost);
    this.index =
        new ArchiveIndex(store, index, records, checked, logs, new ReadAhead(checked, readAhead));
  }

  /**
   * Returns the index for feeds. A read may return fewer entries than there are, but an empty
   * result means the end. The index's stream totals cover only the local entries.
   */
  public LogIndex index() {
    return index;
  }

  /** The node's tiles, and the archive's where those are pruned. */
  public LogTiles tiles() {
    return this::tile;
  }

  private List<Hash> tile(Origin origin, Tile tile) {
    try {
      return localTiles.read(origin, tile);
    } catch (PrunedException e) {
      LogStart cut = logs.cut(logs.visible(), origin);
      Tile full = new Tile(tile.level(), tile.index(), Tile.WIDTH);
      // The archive serves only full tiles before the cut, and none whose entries have all expired.
      if (cut == null || !full.existsAt(cut.size()) || full.existsAt(firstSequence(origin))) {
        throw e;
      }
      return checked.tile(cut, tile.level(), tile.index()).subList(0, tile.width());
    }
  }

  /** Where a log begins, with its archived part. It does not read the archive. */
  public long firstSequence(Origin origin) {
    return logs.first(origin).size();
  }

  /** An entry between {@link #firstSequence} and the local cut. */
  public Optional<Entry> entry(Origin origin, long sequence) {
    return headers(origin, sequence, sequence + 1).stream().findFirst().map(this::resolve);
  }

  /**
   * The entries in [{@code from}, {@code to}), all marked as archived. None unless all are between
   * {@link #firstSequence} and the local cut.
   */
  public List<Entry> headers(Origin origin, long from, long to) {
    return logs.cutHeaders(origin, from, to);
  }

  /**
   * Returns an archived entry with its body, or with the reason why the body is gone. An entry that
   * is not archived is returned unchanged.
   */
  public Entry resolve(Entry entry) {
    return checked.resolve(entry);
  }

  /**
   * The totals for each stream and origin. It does not read the archive. They follow an expiry
   * within seconds.
   */
  public List<ArchiveCell> archived() {
    return List.copyOf(records.archived().values());
  }

  /** The erased entries that one of those totals includes. It does not read the archive. */
  public ErasedSet.Totals erased(ArchiveCell cell) {
    return records.erasures().findAny().isEmpty()
        ? ErasedSet.Totals.NONE
        : ErasedSet.totals(local, cell.upTo().origin(), cell.name());
  }

  /** What an {@link ErasedCounter} needs to read. */
  ErasedCounter.Logs erasedLogs() {
    return new ErasedCounter.Logs() {
      @Override
      public List<Entry> headers(Origin origin, long after, long upTo) {
        return logs.headers(origin, after, upTo);
      }

      @Override
      public boolean mayHaveErased(Origin origin, long after, long upTo) {
        // An erasure with a scope covers no entry of the log. One that names no entry is by key,
        // and can cover any.
        return records
            .erasures()
            .filter(one -> one.scope() == null)
            .map(ErasureCell::entry)
            .anyMatch(
                one ->
                    one == null
                        || (one.origin().equals(origin)
                            && one.version() > after
                            && one.version() <= upTo));
      }

      @Override
      public boolean isErased(Entry header) {
        if (records.erasures(header).isEmpty()) {
          return false;
        }
        Absence absence =
            resolve(header.absence() == null ? header.without(Absence.ARCHIVED) : header).absence();
        return absence != null && absence.cause() == Absence.Cause.ERASED;
      }
    };
  }

  /** Runs reads for callers that must not block. It may reject them. */
  public Executor executor() {
    return executor;
  }

  /** Whether {@link #recheck} has work. It does not read the archive. */
  public boolean hasFailedReads() {
    return checked.hasFailedReads();
  }

  /** Repeats the reads that met a missing or damaged object, and throws if one still fails. */
  public void recheck() {
    checked.recheck(this::firstSequence);
  }

  /** Whether the archive's signed head covers the entries before a cut. */
  public boolean reaches(LogStart cut) {
    String key = Layout.checkpoint(cut.origin());
    try {
      return objects
          .get(key)
          .map(stored -> SignedNote.parse(new String(stored.bytes(), StandardCharsets.UTF_8)))
          .filter(note -> TreeHead.parse(note.text()).size() >= cut.size())
          .isPresent();
    } catch (IllegalArgumentException e) {
      throw ArchiveException.needsRestore(objects, key, "is damaged: " + e.getMessage());
    }
  }
}
