package io.parley.app.sink.service.sql;

import io.parley.app.sink.Doubts;
import io.parley.app.sink.Message;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.Target;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.service.sql.Positions.Cursor;
import io.parley.app.sink.service.sql.Positions.State;
import io.parley.app.sink.service.sql.RowBatches.Batch;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.stream.Corrections;
import io.parley.retention.internal.RowQuery;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Delivers a sink's entries to a SQL table exactly once (invariant I26 of the design), by keeping
 * the sink's cursor in the table's own database.
 *
 * <p>The <b>cursor</b> is the position in the log up to which the table is filled. A <b>sender</b>
 * is a node that delivers; there is usually one, but a network split can make two. An <b>epoch</b>
 * begins when the sink is created or rewound, and has a cursor of its own (see {@link Positions}).
 *
 * <ol>
 *   <li>{@link #open} creates or checks the table, lets {@link Upkeep} apply erasures and restores,
 *       and reads the cursor.
 *   <li>{@link #send} has {@link RowBatches} prepare the rows. It then locks the cursor, checks
 *       that no other sender has moved it, and commits the rows together with the new cursor. If
 *       the cursor has moved, it fails as {@link TargetException.Kind#OVERTAKEN}, and the caller
 *       opens again.
 * </ol>
 *
 * <p>A crash therefore keeps both the rows and the cursor, or neither. Entries that come again
 * after a rewind, and duplicates of an event, map to the same primary key and add no row.
 */
public final class SqlTarget implements Target {
  private static final int BATCH = 1000;

  /** Finds a server's data source by its name. */
  public interface DataSources {
    DataSource get(String name) throws NamingException;
  }

  private final SinkDefinition.Sql sql;
  private final TableAccess access;
  private final Rows rows;
  private final NodeLog log;
  private final Upkeep upkeep;
  private final StaleEntries staleEntries;
  private final StaleReader staleReader;
  private final RowBatches batches;

  private volatile long epoch;

  /** The stored cursor as this sender has last read or written it. */
  private Cursor expected =
      new Cursor(VersionVector.EMPTY, VersionVector.EMPTY, VersionVector.EMPTY);

  /** Covers the entries that were parked because the table refused them. */
  private VersionVector refused = VersionVector.EMPTY;

  private Doubts doubts = Doubts.NONE;

  /**
   * @param view the view whose rows the table gets; null for a table of whole entries
   */
  public SqlTarget(
      String name,
      SinkDefinition.Sql sql,
      @Nullable ViewDefinition view,
      DataSources sources,
      NodeLog log) {
    this.sql = sql;
    this.rows = new Rows(view);
    this.access = new TableAccess(name, sql, rows, sources);
    this.log = log;
    this.staleEntries = new StaleEntries(access, rows, log);
    this.upkeep = new Upkeep(access, log, rows.areOfView() ? staleEntries : null);
    this.staleReader = new StaleReader(access, rows, log);
    this.batches = new RowBatches(access, rows, log, upkeep, staleEntries, all -> doubts = all);
  }

  @Override
  public int batch() {
    return BATCH;
  }

  @Override
  public boolean choosesCopies() {
    return rows.areOfView();
  }

  @Override
  public Corrections corrections() {
    return Corrections.FOLLOWED;
  }

  @Override
  public Doubts doubts() {
    return doubts;
  }

  @Override
  public VersionVector open(History history, VersionVector acknowledged, Past past)
      throws TargetException {
    epoch = history.epoch();
    batches.beginPage(history.firstStart());
    expected =
        access.connected(
            session -> {
              State state = access.open(session);
              if (!rows.areOfView()) {
                batches.inspectPrimaryKey(session, sql.table());
              }
              state = upkeep.keepUp(session, state, past);
              if (state.cursors().isEmpty()) {
                history.beforeFilling().run();
              }
              if (!state.cursors().containsKey(epoch)) {
                // The old epoch's cursor may have postponed the check for a restored log. Run it
                // now, because new rows would hide lost ones.
                state = upkeep.keepUp(session, beginEpoch(session, history, past), past);
              }
              staleEntries.markChangedPeriods(session);
              Cursor cursor = Objects.requireNonNull(state.cursors().get(epoch));
              // Another sender, a rewind or a restore has changed the cursor, so what this sender
              // remembers about stale entries is out of date.
              if (!cursor.equals(expected)) {
                staleEntries.reset();
                staleReader.reset();
              }
              if (upkeep.hasLostRows() || !cursor.equals(expected)) {
                upkeep.countDetached(session, state);
              }
              batches.checkForCorrections(session);
              doubts = access.shareDoubts(session, history.doubts());
              return cursor;
            });
    refused = expected.refused();
    // If the consumer group has not passed all refused entries, the node that parked them may have
    // died before the group recorded that. Going back to the group's cursor parks them again.
    return acknowledged.covers(refused)
        ? expected.reached()
        : expected.reached().minimum(acknowledged);
  }

  @Override
  public Optional<Loss> takeLoss() {
    return upkeep.takeLoss();
  }

  @Override
  public void caughtUp() throws TargetException {
    upkeep.deleteMoved();
  }

  /** Deletes the rows whose entries the log has lost. */
  public void deleteLost() throws TargetException {
    upkeep.deleteDetached(Table.LOST);
  }

  /**
   * Replaces the cursors of earlier epochs with an empty cursor, unless another sender has done so.
   */
  private State beginEpoch(Session session, History history, Past past)
      throws SQLException, TargetException {
    Positions positions = access.positions(session);
    State state = access.locked(session);
    if (!state.cursors().containsKey(epoch)) {
      VersionVector reached = VersionVector.EMPTY;
      VersionVector times = VersionVector.EMPTY;
      for (Cursor other : state.cursors().values()) {
        reached = reached.merge(other.reached());
        times = times.merge(other.times());
      }
      if (!reached.covers(history.delivered())) {
        throw new TargetException(
            TargetException.Kind.EMPTIED, access.about("was dropped or restored from a backup"));
      }
      positions.deleteBefore(epoch);
      // The new cursor starts at the beginning, and counts as having followed all resolved forks.
      // It keeps the old times, which Restores needs.
      positions.put(
          epoch, new Cursor(past.moved().correct(VersionVector.EMPTY), VersionVector.EMPTY, times));
      state = positions.read().orElseThrow();
    }
    session.connection.commit();
    return state;
  }

  @Override
  public Stale stale(Past past, Predicate<Entry> sendable, Runnable onOverrun)
      throws TargetException {
    if (!rows.areOfView()) {
      return Stale.NONE;
    }
    return access.connected(
        session -> {
          staleEntries.markChangedVerdicts(session, past.erasures(), onOverrun);
          Stale next = staleReader.next(session, expected.reached(), sendable, onOverrun);
          doubts = access.doubts(session).read();
          return next;
        });
  }

  @Override
  public void parked(EntryRef entry) {
    refused = refused.merge(VersionVector.EMPTY.with(entry.origin(), entry.version()));
  }

  @Override
  public void send(List<Message> messages, VersionVector cursor, Past past) throws TargetException {
    Cursor next = new Cursor(expected.reached().merge(cursor), refused, timesOf(cursor));
    if (messages.isEmpty() && next.equals(expected)) {
      return;
    }
    // Prepare before the lock is taken, because the view may have to catch up.
    Batch batch = batches.prepare(messages, expected.reached(), next.reached(), past);
    expected =
        access.connected(
            session -> {
              while (!write(session, batch, next, past)) {
                session.connection.rollback();
              }
              return next;
            });
  }

  /** Runs one transaction. Returns false if it must be rolled back and repeated. */
  private boolean write(Session session, Batch batch, Cursor next, Past past)
      throws SQLException, TargetException {
    session.preferIndexes();
    State state = access.locked(session);
    if (!expected.equals(state.cursors().get(epoch))
        || upkeep.isOverdue(state)
        || access.outdated(session).isPresent()) {
      throw access.overtaken();
    }
    access.positions(session).put(epoch, next);
    Upkeep.inserting(state.owner(), past, access.positions(session));
    try {
      return batch.commit(session, state);
    } catch (SQLException e) {
      // A deferred constraint refuses a row only in the commit.
      if (SqlErrors.isRefusal(e)) {
        throw TargetException.refused(SqlErrors.summarize(e), SqlErrors.describe(e), e);
      }
      throw e;
    }
  }

  /**
   * The {@link Cursor#times} for a new cursor, by which {@link Restores} notices a restored log.
   */
  private VersionVector timesOf(VersionVector cursor) {
    ReplicaState here = log.state();
    Map<Origin, Long> times = cursor.above(expected.reached());
    times.replaceAll((origin, version) -> here.of(origin).timestamp());
    return expected.times().merge(VersionVector.of(times));
  }

  @Override
  public void erase(Past past) throws TargetException {
    access.connected(
        session -> {
          State before = access.lockedForErasing(session).orElse(null);
          if (before != null) {
            State state = upkeep.keepUp(session, before, past);
            doubts = access.doubts(session).read();
            upkeep.detachedRows(session, state).requireErased(access);
          }
          return true;
        });
  }

  /**
   * See {@link TableCheck}. Fails if the database cannot be read, or as {@link NodeLog#read} does.
   */
  public TableReport check(TableCheck.Progress progress) throws TargetException {
    return access.connected(new TableCheck(access, rows, log, progress)::run);
  }

  /** See {@link RowSearch}. */
  public List<RowQuery.Found> findRows(List<RowQuery> queries) throws TargetException {
    return access.connected(session -> new RowSearch(sql.table(), rows).find(session, queries));
  }

  @Override
  public Optional<String> blindSpot() {
    return Optional.of(
            access.about(
                "can keep rows of expired entries after an erasure, because its older rows have no _content, _original and _written. Check those rows, and then rewind the sink"))
        .filter(text -> access.unfilledEpoch >= epoch);
  }

  @Override
  public String test(Message sample) throws TargetException {
    return access.connected(
        session -> {
          access.prepare(session);
          access.table(session).insert(List.of(rows.sample(sample)));
          return access.about("took a sample row, which was rolled back");
        });
  }
}
