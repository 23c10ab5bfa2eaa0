package io.parley.app.sink.sql;

import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.Doubts;
import io.parley.app.sink.Message;
import io.parley.app.sink.NodeLog;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.Target;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.sql.Positions.Cursor;
import io.parley.app.sink.sql.Positions.State;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.Corrections;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Delivers exactly once (I26). Rows commit together with the cursor, which a sender compares under
 * a lock. The primary key also makes a rewind and a second copy of an identity harmless.
 */
public final class SqlTarget implements Target {
  private static final int BATCH = 1000;

  /** Finds a server's data source by its name. */
  public interface DataSources {
    DataSource get(String name) throws NamingException;
  }

  /** Writes the rows of one transaction, and commits it. Returns false if it must be repeated. */
  private interface Batch {
    boolean commit(Session session, State state) throws SQLException, TargetException;
  }

  private final SinkDefinition.Sql sql;
  private final TableAccess access;
  private final Rows rows;
  private final NodeLog log;
  private final Upkeep upkeep;
  private final StaleEntries staleEntries;
  private final StaleReader staleReader;
  private final RawInserts inserts = new RawInserts();
  private long start;
  private Runnable beforeFilling = () -> {};

  /** As of before the page was read that is being sent. */
  private RemovalSet.Expiries expiries = new RemovalSet.Expiries(List.of());

  private long epoch;
  private Cursor expected =
      new Cursor(VersionVector.EMPTY, VersionVector.EMPTY, VersionVector.EMPTY);
  private VersionVector refused = VersionVector.EMPTY;

  private VersionVector deliveredEarlier = VersionVector.EMPTY;

  /** Whether corrections concern the table. Until they do, no event is looked up for them. */
  private boolean corrected;

  private Doubts noted = Doubts.NONE;
  private Doubts doubts = Doubts.NONE;

  /**
   * @param view null: whole entries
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
  public void expectEntriesUpTo(VersionVector delivered) {
    deliveredEarlier = delivered;
  }

  @Override
  public void startedAt(long timestamp) {
    start = timestamp;
  }

  @Override
  public void beforeFilling(Runnable action) {
    beforeFilling = action;
  }

  @Override
  public void shareDoubts(Doubts noted) {
    this.noted = noted;
  }

  @Override
  public Doubts doubts() {
    return doubts;
  }

  @Override
  public VersionVector open(long epoch, VersionVector acknowledged, Past past)
      throws TargetException {
    this.epoch = epoch;
    expiries = log.removals().expiries();
    expected =
        access.connected(
            session -> {
              State state = access.open(session);
              if (!rows.areOfView()) {
                inserts.inspect(session, sql.table());
              }
              state = upkeep.keepUp(session, state, past);
              if (state.cursors().isEmpty()) {
                beforeFilling.run();
              }
              if (!state.cursors().containsKey(epoch)) {
                // The earlier cursor may have put off a comparison, which new rows would mislead.
                state = upkeep.keepUp(session, beginEpoch(session, past), past);
              }
              staleEntries.markChangedPeriods(session);
              Cursor cursor = Objects.requireNonNull(state.cursors().get(epoch));
              if (!cursor.equals(expected)) {
                staleEntries.reset();
                staleReader.reset();
              }
              if (upkeep.hasLostRows() || !cursor.equals(expected)) {
                upkeep.countDetached(session, state);
              }
              corrected = new Voids(access.positions(session)).exist();
              doubts = access.shareDoubts(session, noted);
              return cursor;
            });
    refused = expected.refused();
    // The node that has parked an entry may be gone before its peers have heard of that.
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

  @Override
  public void deleteLost() throws TargetException {
    upkeep.deleteDetached(Table.LOST);
  }

  private State beginEpoch(Session session, Past past) throws SQLException, TargetException {
    Positions positions = access.positions(session);
    State state = access.locked(session);
    if (!state.cursors().containsKey(epoch)) {
      VersionVector reached = VersionVector.EMPTY;
      VersionVector times = VersionVector.EMPTY;
      for (Cursor other : state.cursors().values()) {
        reached = reached.merge(other.reached());
        times = times.merge(other.times());
      }
      if (!reached.covers(deliveredEarlier)) {
        throw new TargetException(
            TargetException.Kind.EMPTIED, access.about("was dropped or restored from a backup"));
      }
      positions.deleteBefore(epoch);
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
    // Before the lock is taken, because the view may have to catch up.
    Batch batch = batchOf(messages, next.reached(), past);
    expected =
        access.connected(
            session -> {
              while (!write(session, batch, next, past)) {
                session.connection.rollback();
              }
              return next;
            });
  }

  private Batch batchOf(List<Message> messages, VersionVector cursor, Past past)
      throws TargetException {
    if (messages.isEmpty()) {
      return (session, state) -> {
        session.connection.commit();
        return true;
      };
    }
    // The table may have had a later correction that this node lacks.
    VersionVector reached = expected.reached();
    if (corrected
        && !log.state().version().covers(reached)
        && messages.stream()
            .anyMatch(one -> one.isCorrection() || EntryRef.of(one.entry()).isCoveredBy(reached))) {
      throw access.overtaken();
    }
    corrected |= messages.stream().anyMatch(Message::isCorrection);
    return rows.areOfView() ? viewBatch(messages, cursor, past) : rawBatch(messages, cursor, past);
  }

  private Batch viewBatch(List<Message> messages, VersionVector cursor, Past past)
      throws TargetException {
    VersionVector known = log.state().version();
    List<ViewEvent> events = staleEntries.readView(reader -> ViewEvent.read(reader, log, messages));
    RemovalSet removals = log.removals();
    if (events.stream().anyMatch(event -> event.hasExpiredBetween(expiries, removals.expiries()))) {
      // The view may lack the entry, and only the next read of the log reports that as an overrun.
      throw new TargetException(
          TargetException.Kind.OVERTAKEN, access.about("is sent entries that have just expired"));
    }
    return (session, state) -> {
      Positions positions = access.positions(session);
      Mirror mirror = new Mirror(access.table(session), rows, log, removals, cursor, start);
      mirror.write(
          events,
          new EventLookup(rows, removals, past.moved(), corrected, upkeep.hasLostRows()),
          positions);
      if (mirror.hasMetRetainedRival()
          && !Upkeep.isDone(state, new Past(past.moved(), removals.erasures()))) {
        throw new TargetException(
            TargetException.Kind.OVERTAKEN, access.about("must have an erasure first"));
      }
      if (corrected) {
        new Voids(positions).begin();
      }
      if (!state.isCoveredBy(known)) {
        staleEntries.markBehind(session, known);
      }
      if (mirror.hasMetAmbiguousRow()) {
        doubt(session, Cause.AMBIGUITY, VersionVector.EMPTY);
      }
      staleEntries.commit(session, mirror, past);
      return true;
    };
  }

  private Batch rawBatch(List<Message> messages, VersionVector cursor, Past past) {
    List<Rows.Source> events =
        messages.stream()
            .filter(one -> !one.isCorrection())
            .flatMap(one -> Rows.of(one).stream())
            .toList();
    VersionVector known = log.state().version();
    LoggedCorrections logged = corrected ? LoggedCorrections.read(log, messages) : null;
    return (session, state) -> {
      Table table = access.table(session);
      RawWrite write = logged == null ? null : new RawWrite(table, logged, past.moved());
      if (!inserts.insert(table, write == null ? events : write.admit(events))) {
        return false;
      }
      if (write != null) {
        write.apply(messages.stream().filter(Message::isCorrection).toList(), cursor);
        new Voids(access.positions(session)).add(Objects.requireNonNull(logged));
      }
      // What this node lacks may be a correction of one of these entries, or a copy that one voids.
      if (!state.isCoveredBy(known)
          && messages.stream().anyMatch(one -> one.entry().header().identity() != null)
          && new Voids(access.positions(session)).exist()) {
        doubt(session, Cause.SPLIT, expected.reached().minimum(known));
      }
      session.connection.commit();
      return true;
    };
  }

  private void doubt(Session session, Cause cause, VersionVector after) throws SQLException {
    access.doubts(session).raise(cause, log.now(), after);
    doubts = access.doubts(session).read();
  }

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
        throw new TargetException(
            TargetException.Kind.REFUSED, SqlErrors.describe(e), Duration.ZERO, e);
      }
      throw e;
    }
  }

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

  @Override
  public Optional<String> blindSpot() {
    return access.blindSpot();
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
