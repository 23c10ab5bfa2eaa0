package io.parley.replica;

import static io.parley.replica.CellComparison.end;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.merkle.Hash;
import io.parley.replica.internal.fork.ForkPoint;
import io.parley.replica.internal.fork.LogComparison;
import io.parley.replica.internal.fork.SecondCopies;
import io.parley.replica.internal.history.MovedRange;
import io.parley.replica.internal.scan.PageCut;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the two sides of a fork, which are different histories of one origin, and finds the
 * writes that this node has and a peer has not. Only the writer may use it.
 *
 * <p>Suppose that n1 is restored from a backup at version 10 and writes versions 11 to 13 anew,
 * while n2 holds its earlier versions 11 to 15. If version 11 changed a counter and was replaced on
 * both sides, it has left no trace. So the point at which the histories part is known only within
 * {@link Bounds}. And n1 may then take version 14 from n2, because a node takes whatever fits the
 * end of its history. So a write after the first difference can still be shared, and all are
 * compared.
 *
 * <p>First answer each {@link #nextEntry}, then each {@link #nextCells}, with a {@code compare}
 * method. Then call {@link #classify} until it returns true, and read the results. It holds a bit
 * for each entry after the first difference, and about 200 bytes for each named cell that differs.
 */
public final class ForkComparison {
  /**
   * Where two histories part.
   *
   * @param common the last version that is known to be the same write on both sides; 0: none
   * @param timestamp of that write
   * @param different the first version that is known not to be
   */
  public record Bounds(long common, long timestamp, long different) {
    /** Nothing is known. */
    public static final Bounds NONE = new Bounds(0, 0, Long.MAX_VALUE);
  }

  /** The writes that only this node has, of a range of versions that ends at {@code through}. */
  public record Writes(List<ForkedWrite> items, long through) {}

  private final Replica replica;
  private final RepairStore rows;

  private final Origin origin;
  private final OriginState here;
  private final Digest.Summary there;

  private final ForkPoint point;
  private final PeerRemovals removals;
  private final LogComparison log;
  private final CellComparison named;
  private final ForkedSide side;
  private final SecondCopies second;

  private final SortedMap<String, Long> unknownAmounts = new TreeMap<>();
  private @Nullable Entry lastEntry;

  /** The version at which the peer's log is cut, if the comparison has met that cut; else 0. */
  private long peerCut;

  /** The backward search for {@link #lastEntry} has passed the sequences from this one on. */
  private long searchedDownTo;

  /** The version up to which {@link #narrowBounds} has read this node's named cells. */
  private long boundsCheckedUpTo;

  /** The version up to which unshared named cells are counted; -1 until the bounds are final. */
  private long countedUpTo = -1;

  private long unsharedCells;

  /** The version of the first stored entry that only the peer has. */
  private long firstPeerEntry = Long.MAX_VALUE;

  /**
   * @param there what the peer has of the origin
   * @param known from an earlier comparison, whose evidence may have been replaced since
   */
  public ForkComparison(
      Replica replica,
      RepairStore rows,
      CounterBaselines baselines,
      Origin origin,
      Digest.Summary there,
      Bounds known) {
    this.replica = replica;
    this.rows = rows;
    this.origin = origin;
    this.here = replica.state().of(origin);
    this.there = there;
    this.log = new LogComparison(replica.store(), rows, here, there.log());
    this.removals = new PeerRemovals(replica, origin);
    this.searchedDownTo = here.log().size();
    this.point = new ForkPoint(origin, known);
    // The sides differ at or before the end of the shorter history. If they agreed up to there, one
    // node would merely be behind the other, and there would be no fork.
    point.differsAt(Math.min(here.version(), there.version()));
    ForkedCounters counters = new ForkedCounters(baselines, origin);
    this.named = new CellComparison(replica, here, point, removals, counters);
    this.side = new ForkedSide(replica.store(), point, log, named, removals, counters);
    this.second = new SecondCopies(rows, origin, here.log().size());
  }

  /** The origin whose histories are compared. */
  public Origin origin() {
    return origin;
  }

  /** The version that this node had when the comparison began. */
  public long version() {
    return here.version();
  }

  /** The version that the peer had then. */
  public long peerVersion() {
    return there.version();
  }

  /** Whether the two logs have different heads. */
  public boolean logsDiffer() {
    return !here.head().equals(there.log());
  }

  /** Whether the log here was cut since the comparison began. */
  public boolean isOutdated() {
    return replica.state().of(origin).pruning().firstSequence() != here.pruning().firstSequence();
  }

  // ---- comparing ----

  /** The sequence of the peer's entry that is needed next, with the leaves of its block. */
  public OptionalLong nextEntry() {
    return log.nextEntry();
  }

  /** Takes the {@link #nextEntry}, and the leaves of its block up to it or further. */
  public void compare(Entry entry, List<Hash> leaves) {
    if (log.compare(entry, leaves)) {
      removals.add(entry);
      point.onlyThere(entry);
      firstPeerEntry = Math.min(firstPeerEntry, entry.version());
    }
  }

  /** Takes the start of the peer's log, if that is beyond the {@link #nextEntry}. */
  public void compare(LogStart start) {
    log.compare(start);
    removals.wrote(start.version(), start.timestamp());
    peerCut = start.version();
  }

  /** Takes the peer's named cells after {@link #nextCells}. */
  public void compare(Delta delta) {
    named.compare(delta);
  }

  /** The version after which the peer's named cells are needed next. */
  public OptionalLong nextCells() {
    long compared = named.compared();
    return compared < there.version() ? OptionalLong.of(compared) : OptionalLong.empty();
  }

  /**
   * Does a bounded step, so that the writer is not held up, and returns whether the comparison is
   * complete. The phases scan the log, find its last unshared entry, narrow the bounds, and count
   * the unshared named cells. Counting is last, because what becomes of a cell depends on the
   * bounds.
   *
   * <p>This node must have the peer's writes of other origins, or a cell that they replaced would
   * seem unshared.
   */
  public boolean classify() {
    narrowByStarts();
    if (!log.scan(this::mayBeCutThere) || !findLastEntry()) {
      return false;
    }
    if (countedUpTo < 0) {
      narrowBounds();
    } else if (countedUpTo < version()) {
      countPageOfCells();
    }
    return countedUpTo >= version() && second.step(log.firstUnshared(), side::isCopied);
  }

  /** If only one side has a start's {@code StartMark}, they differ at the first write after it. */
  private void narrowByStarts() {
    point.differsAt(removals.afterStart());
    replica.removals().starts().of(origin).stream()
        .filter(mark -> !named.isShared(mark.version()))
        .forEach(mark -> point.differsAt(mark.after() + 1));
  }

  private void countPageOfCells() {
    List<NamedCell> page = named.page(countedUpTo, version());
    for (ForkedWrite write : side.unshared(page)) {
      unsharedCells++;
      if (write.action() == ForkedWrite.Action.NEEDS_AMOUNT) {
        unknownAmounts.put(((NamedCell) write.cell()).name(), write.cell().version());
      }
    }
    countedUpTo = end(page, version());
  }

  /**
   * Whether the peer may have had this entry and cut it. The entry must be from before the first
   * known difference, and an expiry of either side must cover it.
   */
  private boolean mayBeCutThere(Entry entry) {
    return entry.version() < point.different() && removals.hasExpired(entry);
  }

  /** Searches backward for {@link #lastEntry}, for up to a block. Returns whether it has ended. */
  private boolean findLastEntry() {
    for (int read = 0;
        lastEntry == null && searchedDownTo > log.firstUnshared();
        searchedDownTo--) {
      if (!log.isShared(searchedDownTo - 1)) {
        if (read++ == RepairStore.BLOCK) {
          return false;
        }
        Entry entry = entry(searchedDownTo - 1);
        lastEntry = side.getsCopy(entry) ? entry : null;
      }
    }
    return true;
  }

  /**
   * Narrows the bounds by a page of this node's named cells below the first known difference. One
   * that the peer lacks is a difference, unless the peer may have replaced or purged it.
   */
  private void narrowBounds() {
    Optional<LogStart> start = replica.store().start(origin);
    // The entries give two bounds: a cut here that does not fit the peer's log, and the first entry
    // that the peer lacks.
    start.filter(own -> !log.fits(own)).ifPresent(own -> point.differsAt(own.version()));
    if (boundsCheckedUpTo == 0 && log.firstUnshared() < here.log().size()) {
      point.differsAt(entry(log.firstUnshared()).version());
    }
    if (boundsCheckedUpTo < point.different() - 1) {
      List<NamedCell> page = named.page(boundsCheckedUpTo, point.different() - 1);
      for (NamedCell cell : page) {
        if (named.isShared(cell)) {
          point.sameAt(cell.stamp());
        } else if (!named.isSuperseded(cell) && !removals.mayHavePurged(cell)) {
          point.differsAt(cell.version());
        }
      }
      boundsCheckedUpTo = end(page, point.different() - 1);
    } else {
      finishBounds(start);
    }
  }

  /** Raises the common version to the last entry before the final difference; counting follows. */
  private void finishBounds(Optional<LogStart> start) {
    List<Entry> next = replica.store().entries(origin, point.different() - 1, version(), 1, 1);
    long commonEntries = next.isEmpty() ? here.log().size() : next.get(0).sequence();
    start.ifPresent(own -> point.sameAt(new Stamp(origin, own.version(), own.timestamp())));
    if (commonEntries > here.pruning().firstSequence()) {
      point.sameAt(entry(commonEntries - 1).stamp());
    }
    countedUpTo = point.common();
  }

  private Entry entry(long sequence) {
    return rows.entries(origin, sequence, 1)
        .get(0)
        .orElseThrow(
            () -> new DamagedException(List.of(Damage.entry(origin, sequence)), List.of()));
  }

  // ---- results ----

  /** Where the histories part. */
  public Bounds bounds() {
    return point.bounds();
  }

  /**
   * What giving up this side does to cursors. Programs cannot use the result's type.
   *
   * @param upTo the last version that a cursor of this side can have
   */
  public MovedRange moved(long upTo) {
    long common = point.common();
    // If the sides share versions 1 to 10, change different counters up to 14, and append different
    // entries at 15, a cursor up to 14 has read only entries that stay. So the range begins just
    // before either side's first own entry, and no later than the end of the peer's history.
    long sameEntriesUpTo = Math.min(there.version(), firstPeerEntry - 1);
    if (Math.max(peerCut, here.pruning().cutVersion()) > common) {
      // That first entry may have been cut, so only the common history is certain.
      sameEntriesUpTo = common;
    } else if (log.firstUnshared() < here.log().size()) {
      sameEntriesUpTo = Math.min(sameEntriesUpTo, entry(log.firstUnshared()).version() - 1);
    }
    // A cursor that was stored before the first given-up write cannot have passed one.
    long since = read(common, 1, 1).stream().mapToLong(Cell::timestamp).findFirst().orElse(0);
    return new MovedRange(origin, common, Math.max(common, sameEntriesUpTo), upTo, since, false);
  }

  /** Writes the record of a range. It must be the first write of the batch's origin. */
  public static void record(MovedRange range, WriteBatch batch) {
    batch.write(stamp -> new MovedCell(stamp, MovedCell.NAME, range));
  }

  /** The number of entries that only this node has. */
  public long entries() {
    return log.unshared();
  }

  /** How many entries without an id, or corrections, a resolution would copy a second time. */
  public long secondCopies() {
    return second.count();
  }

  /** The number of named cells that only this node has. */
  public long cells() {
    return unsharedCells;
  }

  /** The last entry that only this node has, and that a resolution writes again. */
  public Optional<Entry> lastEntry() {
    return Optional.ofNullable(lastEntry);
  }

  /** An erasure of either side that covers an entry. */
  public Optional<Absence> erasure(Entry entry) {
    return removals.erasure(entry);
  }

  /**
   * The timestamp of the last tombstone that this side may have written and purged; or 0. Such a
   * deletion has no cell to write again, so {@link DisplacedCells} repeats it by this time.
   */
  public long purged() {
    return here.pruning().purgedVersion() > point.common() ? here.pruning().purgedTimestamp() : 0;
  }

  /** The counters after a version whose amounts the caller must state. */
  public List<String> unknownAmounts(long after) {
    return unknownAmounts.entrySet().stream()
        .filter(one -> one.getValue() > after)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** This node's share of a counter, if only this node has it. */
  public Optional<PnCounter.Share> share(String counter) {
    return replica.store().named(CounterCell.KIND, counter, origin).stream()
        .filter(cell -> cell.live() && cell.version() > point.common() && !named.isShared(cell))
        .map(CounterCell::share)
        .findFirst();
  }

  /** The unshared writes among the next {@code max} cells after a version, for display. */
  public Writes list(long after, int max, long bytes) {
    List<Cell> page = read(after, max, bytes);
    return new Writes(side.unshared(page), end(page, version()));
  }

  /** As {@link #list}, for writing them again: it keeps a commit whole where it can (I13). */
  public Writes writes(long after, int max, long bytes) {
    List<Cell> page = read(after, max, bytes);
    if (end(page, version()) < version()) {
      // The page may end inside a commit. If the next cell continues that commit, its cells are
      // left for the next page, unless they are all that this page has.
      List<Cell> next = replica.store().cells(origin, end(page, 0), version(), 1, 1);
      if (next.isEmpty()) {
        return new Writes(side.unshared(page), version());
      }
      List<Cell> whole =
          page.stream().filter(cell -> !PageCut.sameCommit(cell, next.get(0))).toList();
      page = whole.isEmpty() ? page : whole;
    }
    return new Writes(side.unshared(page), end(page, version()));
  }

  /** Reads this node's cells after a version, but none of the common history. */
  private List<Cell> read(long after, int max, long bytes) {
    return replica
        .store()
        .cells(origin, Math.min(Math.max(after, point.common()), version()), version(), max, bytes);
  }
}
