package io.parley.app.sink.service.sql;

import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.Target;
import io.parley.app.sink.TargetException;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads a table's {@link StaleEntries} from the log, in pages. It passes over all of them before it
 * begins again, so that those which stay stale hold up no others. For one thread.
 */
final class StaleReader {
  private static final int PAGE = 1000;
  private static final long PAGE_BYTES = 1 << 20;

  /** Entries whose versions are at most this far apart are read together. */
  private static final int MAX_GAP = 32;

  private final TableAccess access;
  private final Rows rows;
  private final NodeLog log;
  private final Deque<EntryRef> queue = new ArrayDeque<>();
  private long nextBlock;

  StaleReader(TableAccess access, Rows rows, NodeLog log) {
    this.access = access;
    this.rows = rows;
    this.log = log;
  }

  /**
   * Returns the next page for {@link Target#stale}. Its entries stay stale until {@link Mirror} has
   * written them. Entries that cannot be sent cease to be stale here.
   *
   * <p>A stale entry that has expired can leave the table wrong in two ways. It may have a row that
   * is outdated, as after a change of price, which is reported as an overrun. Or it may have begun
   * to count and have no row, which raises a doubt. Another row with its id does not help, because
   * that may be of another event, or have other values.
   *
   * @param cursor the feed will deliver the entries after it
   */
  Target.Stale next(
      Session session, VersionVector cursor, Predicate<Entry> sendable, Runnable onOverrun)
      throws SQLException, TargetException {
    Positions positions = access.positions(session);
    StoredEntrySet stored = StoredEntrySet.stale(positions);
    if (!fill(stored, cursor)) {
      return Target.Stale.NONE;
    }
    VersionVector known = log.state().version();
    if (positions.read().filter(state -> state.isCoveredBy(known)).isEmpty()) {
      // This node's verdicts may be older than the table's.
      reset();
      return new Target.Stale(List.of(), false, true);
    }
    // The set starts with all entries that are taken from the queue. Those that will be sent are
    // removed from it below, and the rest cease to be stale.
    Set<EntryRef> dequeued = new HashSet<>();
    List<Entry> read = new ArrayList<>();
    while (!queue.isEmpty()
        && dequeued.size() < PAGE
        && read.stream().mapToLong(Entry::weight).sum() < PAGE_BYTES) {
      readRun(dequeued, read);
    }
    RemovalSet.Expiries expiries = log.removals().expiries();
    read.removeIf(entry -> expiries.covers(EntryRef.of(entry), entry.stream()));
    Set<EntryRef> expired = new HashSet<>(dequeued);
    read.forEach(entry -> expired.remove(EntryRef.of(entry)));
    // Only a view with periods keeps expired entries in its totals, through its statements. For
    // other views, a stale entry that has expired leaves nothing to disagree with.
    boolean billed = Objects.requireNonNull(rows.view).period() != null;
    Set<EntryRef> withRows =
        billed ? access.table(session).rowsOf(List.copyOf(expired)).keySet() : Set.of();
    if (!withRows.isEmpty()) {
      onOverrun.run();
    }
    read.removeIf(sendable.negate());
    read.forEach(entry -> dequeued.remove(EntryRef.of(entry)));
    if (!dequeued.isEmpty()) {
      giveUp(dequeued, billed && !withRows.containsAll(expired), stored, session);
    }
    return new Target.Stale(read, fill(stored, cursor), false);
  }

  /**
   * Removes entries that cannot be sent from the stale ones, and commits.
   *
   * @param mayLackRow whether that may leave the table without a row that a statement has billed
   */
  private void giveUp(
      Set<EntryRef> unsendable, boolean mayLackRow, StoredEntrySet stored, Session session)
      throws SQLException, TargetException {
    access.locked(session);
    if (mayLackRow) {
      access.doubts(session).raise(Cause.VERDICT, log.now(), VersionVector.EMPTY);
    }
    stored.change(unsendable.stream().collect(Collectors.toMap(entry -> entry, entry -> false)));
    session.connection.commit();
  }

  /** Begins a new pass. */
  void reset() {
    queue.clear();
    nextBlock = 0;
  }

  /** Refills an empty queue from the next stored blocks. Returns false at the end of a pass. */
  private boolean fill(StoredEntrySet stored, VersionVector cursor) throws SQLException {
    while (queue.isEmpty()) {
      EntrySet some = stored.from(nextBlock);
      if (some.blocks().isEmpty()) {
        reset();
        return false;
      }
      for (long block : some.blocks()) {
        some.entriesIn(block).stream()
            .filter(entry -> entry.isCoveredBy(cursor))
            .forEach(queue::add);
        nextBlock = block + 1;
      }
    }
    return true;
  }

  /** Takes neighbours from the head of the queue, and reads those that the log has. */
  private void readRun(Set<EntryRef> dequeued, List<Entry> read) {
    EntryRef first = queue.element();
    long end = first.version();
    for (EntryRef next : queue) {
      if (!next.origin().equals(first.origin())
          || next.version() > Math.min(end + MAX_GAP, first.version() + PAGE - 1)) {
        break;
      }
      end = next.version();
    }
    List<Entry> run = log.entries(first.origin(), first.version() - 1, end);
    // The read may end early at its limit of bytes, so only the entries up to its last one leave
    // the queue. If it is empty, the log has none of them, and all leave.
    VersionVector upTo =
        VersionVector.EMPTY.with(
            first.origin(), run.isEmpty() ? end : run.get(run.size() - 1).version());
    while (!queue.isEmpty() && queue.element().isCoveredBy(upTo)) {
      dequeued.add(queue.remove());
    }
    run.stream().filter(entry -> dequeued.contains(EntryRef.of(entry))).forEach(read::add);
  }
}
