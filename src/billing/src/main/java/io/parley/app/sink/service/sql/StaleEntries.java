package io.parley.app.sink.service.sql;

import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.Target;
import io.parley.app.sink.TargetException;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.Verdicts;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries that must be written to a sink's table again, although its cursor has passed
 * them, because the view's <b>verdict</b> on them has changed: whether they count or are left out.
 *
 * <p>For example, Ann's sale and then Bob's have the same id. The view counts Ann's, so Bob's gets
 * no row. When Ann is erased, Bob's sale counts, but the feed will never bring it again. A verdict
 * can also change when a statement becomes final, or a restore loses a correction.
 *
 * <p>The cause does not matter here. The table's database has the entries that {@link Mirror} has
 * left out, and an entry is <b>stale</b> if the view now says otherwise. Usually only the view's
 * latest changes are compared. Those are unknown after a restart, a rebuild or another sender, and
 * then both sets of left-out entries are compared whole. Neither way reads the table; see {@link
 * LeftOutEntries}.
 *
 * <p>A new definition also changes values, so it makes all entries of its periods stale.
 *
 * <p>In a split, n1 may deliver the void of a sale while n2, which lacks the void, writes a row for
 * a retry of that sale. The retry may expire before any view has both, and no verdict would change.
 * So the corrections that a sender lacked become stale after the split, and delete such rows.
 *
 * <p>An expired entry has no verdict. If one may have been stale, the table gets a doubt.
 *
 * <p>Stale entries are stored until they are mirrored, so any sender can go on. For one thread.
 */
final class StaleEntries {

  /**
   * One read of the view.
   *
   * @param comparison what is stored once this read has been compared
   * @param bookmark where the next read continues
   * @param changes since the last read; null if they are unknown
   */
  private record ViewRead(
      Comparison comparison,
      Verdicts.Bookmark bookmark,
      @Nullable Map<EntryRef, Boolean> changes) {}

  private final TableAccess access;
  private final Rows rows;
  private final NodeLog log;

  /** How far the view's changes are compared; null if everything must be. */
  private Verdicts.@Nullable Bookmark compared;

  /** What {@link Positions#mirrored} is unless another sender has written. */
  private long mirrored;

  /**
   * The erasures that were known when a {@link RetainedRow} first competed with a new entry for a
   * row; null if none has. A further erasure may delete that row, and the entry then needs its own.
   */
  private RemovalSet.@Nullable Erasures erasuresAtFirstRival;

  /** Whether {@link Positions#knownToSenders} may be present. */
  private boolean mayHaveMissedCorrections = true;

  StaleEntries(TableAccess access, Rows rows, NodeLog log) {
    this.access = access;
    this.rows = rows;
    this.log = log;
  }

  /** Asks the view, whose definition must be the one that the table's rows follow. */
  <T> T readView(Function<ViewReader, T> query) throws TargetException {
    return log.read(
            reader ->
                Optional.of(reader)
                    .filter(view -> new Verdicts(view).definition().forTables().equals(rows.view))
                    .map(query))
        .orElseThrow(() -> access.overtaken("follows a view that has just been changed"));
  }

  /** Makes the next comparison a whole one. */
  void reset() {
    compared = null;
    mayHaveMissedCorrections = true;
  }

  /** Records that this sender lacks some of what the table has had. Call it under the lock. */
  void markBehind(Session session, VersionVector known) throws SQLException {
    access.positions(session).lowerKnownToSenders(known);
    mayHaveMissedCorrections = true;
  }

  /** Commits a transaction that has mirrored entries. */
  void commit(Session session, Mirror mirror, Target.Past past) throws SQLException {
    Positions positions = access.positions(session);
    noticeOtherSenders(positions);
    positions.putMirrored(mirrored + 1);
    session.connection.commit();
    mirrored++;
    if (erasuresAtFirstRival == null && mirror.hasMetRetainedRival()) {
      erasuresAtFirstRival = past.erasures();
    }
  }

  private void noticeOtherSenders(Positions positions) throws SQLException {
    long stored = positions.mirrored();
    if (stored != mirrored) {
      mirrored = stored;
      reset();
    }
  }

  /** Records that a restore may have undone corrections. Call it under the lock. */
  void markRestore(Session session) throws SQLException {
    Positions positions = access.positions(session);
    if (new Voids(positions).exist()) {
      positions.put(
          positions.comparison().orElse(new Comparison("", VersionVector.EMPTY)).restored());
    }
    reset();
  }

  /**
   * Compares the view's left-out entries with those that the table has recorded, and stores the
   * differing ones as stale. The table must have had these erasures.
   *
   * <p>If a recorded entry has left the view, its verdict cannot be compared. That is harmless
   * unless verdicts may have changed and entries have expired since the stored {@link Comparison}.
   * Then the table gets a doubt.
   *
   * @param onOverrun runs if that happens after a restore. The restore may have lost a correction,
   *     whose event counts again but has expired before it could get its row back
   */
  void markChangedVerdicts(Session session, RemovalSet.Erasures erasures, Runnable onOverrun)
      throws SQLException, TargetException {
    Positions positions = access.positions(session);
    noticeOtherSenders(positions);
    // A new erasure may have deleted the retained row that has kept an entry out.
    if (erasuresAtFirstRival != null && !erasuresAtFirstRival.includes(erasures)) {
      erasuresAtFirstRival = null;
      reset();
    }
    Optional<Comparison> last = positions.comparison();
    // Any node may have recorded a restore. The view's latest changes do not show what that has
    // undone, so everything is compared.
    Verdicts.Bookmark since = last.filter(Comparison::isRestored).isPresent() ? null : compared;
    VersionVector read = log.state().version();
    ViewRead latest =
        readView(
            reader -> {
              Verdicts verdicts = new Verdicts(reader);
              return new ViewRead(
                  Comparison.of(verdicts, log.removals()),
                  verdicts.bookmark(),
                  since == null ? null : verdicts.changesSince(since).orElse(null));
            });
    LeftOutEntries leftOut = new LeftOutEntries(StoredEntrySet.leftOut(positions), this);
    LeftOutEntries.Differences found =
        latest.changes() == null ? leftOut.compareAll() : leftOut.compareChanges(latest.changes());
    // Entries can expire while the sets are compared, so the test for missed changes uses the
    // present expiries. The stored record keeps those from before, so that the next comparison sees
    // the new ones too.
    Comparison now = new Comparison(latest.comparison().causes(), expiries().times(view()));
    Optional<Comparison> missed =
        last.filter(one -> found.lacksVerdicts() && one.mayHaveMissedChanges(now));
    if (missed.filter(Comparison::isRestored).isPresent()) {
      onOverrun.run();
    }
    // The lock is taken only if there is something to store.
    if (!found.stale().blocks().isEmpty()
        || missed.isPresent()
        || !last.equals(Optional.of(latest.comparison()))) {
      Positions.State state = access.locked(session);
      StoredEntrySet.stale(positions).addAll(found.stale());
      if (missed.isPresent()) {
        new StoredDoubts(positions).raise(Cause.VERDICT, log.now(), VersionVector.EMPTY);
      }
      // Storing the comparison clears the mark of a restore. So it is not stored if this node lacks
      // writes that the table has had, which may yet turn out to be lost, or if another node has
      // changed it meanwhile, perhaps to record a restore.
      if (state.isCoveredBy(read) && positions.comparison().equals(last)) {
        positions.put(latest.comparison());
      }
      session.connection.commit();
    }
    compared = latest.bookmark();
    if (mayHaveMissedCorrections) {
      markMissedCorrections(session, positions);
    }
  }

  /**
   * Marks the corrections that a sender lacked when it wrote; see {@link Positions#knownToSenders}.
   * It waits until this node has all that any sender has delivered.
   */
  private void markMissedCorrections(Session session, Positions positions)
      throws SQLException, TargetException {
    Optional<VersionVector> known = positions.knownToSenders();
    mayHaveMissedCorrections = known.isPresent();
    VersionVector read = log.state().version();
    if (known.isEmpty() || positions.read().filter(state -> state.isCoveredBy(read)).isEmpty()) {
      return;
    }
    EntrySet missed = readView(reader -> correctionsAfter(new PeriodRows(reader), known.get()));
    if (access.locked(session).isCoveredBy(read) && positions.knownToSenders().equals(known)) {
      StoredEntrySet.stale(positions).addAll(missed);
      positions.clearKnownToSenders();
      // The view has none of the corrections that have expired.
      if (new Voids(positions).exist() && hasExpiredBeyond(known.get())) {
        new StoredDoubts(positions).raise(Cause.SPLIT, log.now(), known.get());
      }
    }
    session.connection.commit();
  }

  private EntrySet correctionsAfter(PeriodRows all, VersionVector known) {
    RemovalSet.Expiries expiries = expiries();
    EntrySet corrections = new EntrySet();
    all.forEachRevised(
        chunk ->
            chunk.stream()
                .filter(row -> row.correction() != null && !row.ref().isCoveredBy(known))
                .filter(row -> !expiries.covers(row.ref(), row.stream()))
                .map(ViewRow::ref)
                .forEach(corrections::add));
    return corrections;
  }

  private ViewDefinition view() {
    return Objects.requireNonNull(rows.view);
  }

  private RemovalSet.Expiries expiries() {
    return log.removals().expiries();
  }

  private boolean hasExpiredBeyond(VersionVector known) {
    return expiries()
            .latest(one -> RemovalSet.Expiries.isOf(view(), one) && !one.upTo().isCoveredBy(known))
        > 0;
  }

  /**
   * Makes the entries stale whose periods have another definition than the rows follow, and records
   * the new definition. It also runs for an unchanged view with several definitions, because new
   * rules of its time zone can shift the times between them; see {@link ChangedTimes}.
   *
   * <p>For example, the filter changes from {@code n > 5} to {@code n > 0} from February on. Each
   * row of February is stale, because its values may differ. So is a sale of February with n = 1,
   * which counts now and has no row. If such a sale may have expired meanwhile, the table gets a
   * doubt.
   */
  void markChangedPeriods(Session session) throws SQLException, TargetException {
    Optional<ViewDefinition> outdated = access.outdated(session);
    if (outdated.isEmpty() && (rows.view == null || rows.view.earlier().isEmpty())) {
      return;
    }
    // A changed view is built anew, and reads wait for that. So they come before the lock.
    VersionVector read = log.state().version();
    // A closed period keeps its bounds, whatever the zone's rules say now.
    ViewDefinition view =
        view().with(readView(reader -> new Verdicts(reader).definition().closed()));
    Positions positions = access.positions(session);
    ChangedTimes changed = new ChangedTimes(outdated.orElse(view), positions.changeTimes(), view);
    Comparison last = positions.comparison().orElse(null);
    VersionVector expired =
        (last == null ? beginComparing(session, view, changed) : last).expiries();
    if (outdated.isEmpty() && !changed.haveMoved()) {
      return;
    }
    // This starts with all entries that count at the changed times. The scan of the table below
    // removes those that have a row, which leaves the ones that begin to count.
    EntrySet newlyCounted = readView(reader -> changed.countedIn(new PeriodRows(reader)));
    boolean mayHaveExpired =
        readView(reader -> changed.mayHaveLostEntries(expired, new Verdicts(reader), log));
    // Another sender may have written entries that those reads lack, or have done this work.
    if (!access.locked(session).isCoveredBy(read) || !access.outdated(session).equals(outdated)) {
      throw access.overtaken();
    }
    // Only the table knows the entries that a new filter skips, and those that have expired.
    EntrySet stale = new EntrySet();
    access
        .table(session)
        .forEach(
            row -> {
              if (row.ref().filter(newlyCounted::remove).isPresent()
                  || changed.concern(row, log.removals())) {
                stale.add(row.ref().orElseThrow());
              }
            });
    StoredEntrySet.stale(positions).addAll(newlyCounted);
    if (mayHaveExpired) {
      new StoredDoubts(positions).raise(Cause.VERDICT, log.now(), VersionVector.EMPTY);
    }
    StoredEntrySet.stale(positions).addAll(stale);
    positions.putView(view.stored());
    positions.putChangeTimes(changed.changeTimesOf(view));
    session.connection.commit();
  }

  /**
   * Stores the first comparison of a changed view's table, and returns it. A new table has missed
   * nothing. For one with rows, any expiry so far may have come too early.
   */
  private Comparison beginComparing(Session session, ViewDefinition view, ChangedTimes pending)
      throws SQLException, TargetException {
    Comparison first = readView(reader -> Comparison.of(new Verdicts(reader), log.removals()));
    List<ChangedTimes> changes = new ArrayList<>(TableUpgrade.unwatchedChanges(view));
    changes.add(pending);
    boolean mayHaveExpired = false;
    for (ChangedTimes change : changes) {
      mayHaveExpired |=
          readView(
              reader -> change.mayHaveLostEntries(VersionVector.EMPTY, new Verdicts(reader), log));
    }
    Positions positions = access.positions(session);
    access.locked(session);
    if (positions.comparison().isPresent()) {
      throw access.overtaken();
    }
    if (mayHaveExpired && (positions.mirrored() > 0 || !access.table(session).isEmpty())) {
      new StoredDoubts(positions).raise(Cause.VERDICT, log.now(), VersionVector.EMPTY);
    }
    positions.put(first);
    session.connection.commit();
    return first;
  }
}
