package io.parley.app.sink.service.sql;

import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.Doubts;
import io.parley.app.sink.Message;
import io.parley.app.sink.Target.Past;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.service.sql.Positions.State;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Turns a batch of log entries into changes to the rows of a sink's table. {@link SqlTarget} runs
 * the result in the transaction that moves the table's cursor.
 *
 * <p>A batch has two phases. {@link #prepare} reads the view and the log, which can take seconds
 * and so holds no lock. {@link Batch#commit} then writes the rows under the table's lock. A table
 * that is filled from a view is written by {@link Mirror}. A table of whole entries is written by
 * {@link #insert} and, once there are corrections, by {@link RawWrite}.
 *
 * <p>If a batch may leave a wrong row behind, its transaction also records a doubt (see {@link
 * Doubts}). For one thread at a time.
 */
final class RowBatches {
  /** The prepared row changes of one transaction. */
  interface Batch {
    /**
     * Writes the rows and commits. Returns false if the caller must roll back and call it again.
     */
    boolean commit(Session session, State state) throws SQLException, TargetException;
  }

  private final TableAccess access;
  private final Rows rows;
  private final NodeLog log;
  private final Upkeep upkeep;
  private final StaleEntries staleEntries;
  private final Consumer<Doubts> onDoubts;

  /** The least timestamp of the entries that the sink was ever asked to deliver. */
  private long start;

  /** The expiries from before the current page was read from the log. */
  private RemovalSet.Expiries expiries = new RemovalSet.Expiries(List.of());

  /** Whether the table has ever had a correction. Until then, the lookups for them are skipped. */
  private boolean corrected;

  /** Whether ids were taken last time, so that the next rows look for theirs first. */
  private boolean overlaps;

  /**
   * Whether the primary key rules out a second row with an id. That of a partitioned table cannot.
   */
  private boolean uniqueIds;

  /**
   * @param onDoubts gets all of the table's doubts whenever a batch has raised one
   */
  RowBatches(
      TableAccess access,
      Rows rows,
      NodeLog log,
      Upkeep upkeep,
      StaleEntries staleEntries,
      Consumer<Doubts> onDoubts) {
    this.access = access;
    this.rows = rows;
    this.log = log;
    this.upkeep = upkeep;
    this.staleEntries = staleEntries;
    this.onDoubts = onDoubts;
  }

  /**
   * Call it before a page is read from the log, so that entries that expire meanwhile are noticed.
   */
  void beginPage(long firstStart) {
    start = firstStart;
    expiries = log.removals().expiries();
  }

  void inspectPrimaryKey(Session session, String table) throws SQLException {
    uniqueIds = Schema.primaryKey(session, table).size() == 1;
  }

  /** Reads whether any sender has written a correction to the table. */
  void checkForCorrections(Session session) throws SQLException {
    corrected = new Voids(access.positions(session)).exist();
  }

  /**
   * Reads all that the rows of these messages depend on.
   *
   * @param reached the table's cursor before the batch
   * @param cursor the table's cursor after the batch
   */
  Batch prepare(List<Message> messages, VersionVector reached, VersionVector cursor, Past past)
      throws TargetException {
    if (messages.isEmpty()) {
      return (session, state) -> {
        session.connection.commit();
        return true;
      };
    }
    // If the table is ahead of this node, it may have a later correction, which this batch
    // would undo.
    if (corrected
        && !log.state().version().covers(reached)
        && messages.stream()
            .anyMatch(one -> one.isCorrection() || EntryRef.of(one.entry()).isCoveredBy(reached))) {
      throw access.overtaken();
    }
    corrected |= messages.stream().anyMatch(Message::isCorrection);
    return rows.areOfView()
        ? viewBatch(messages, cursor, past)
        : rawBatch(messages, reached, cursor, past);
  }

  private Batch viewBatch(List<Message> messages, VersionVector cursor, Past past)
      throws TargetException {
    VersionVector known = log.state().version();
    List<ViewEvent> events = staleEntries.readView(reader -> ViewEvent.read(reader, log, messages));
    RemovalSet removals = log.removals();
    if (events.stream().anyMatch(event -> event.hasExpiredBetween(expiries, removals.expiries()))) {
      // The view may lack the entry, and only the next read of the log reports that as an overrun.
      throw access.overtaken("is sent entries that have just expired");
    }
    return (session, state) -> {
      Positions positions = access.positions(session);
      Mirror mirror = new Mirror(access.table(session), rows, log, removals, cursor, start);
      mirror.write(
          events,
          new EventLookup(rows, removals, past.moved(), corrected, upkeep.hasLostRows()),
          positions);
      // A retained row may have kept a new entry out, although an erasure that the table has not
      // had yet will delete that row. Failing rolls the batch back, and the next open applies the
      // erasure before the batch is sent again.
      if (mirror.hasMetRetainedRival()
          && !Upkeep.isDone(state, new Past(past.moved(), removals.erasures()))) {
        throw access.overtaken("must have an erasure first");
      }
      if (corrected) {
        new Voids(positions).begin();
      }
      if (!state.isCoveredBy(known)) {
        staleEntries.markBehind(session, known);
      }
      if (mirror.hasMetAmbiguousRow()) {
        raiseDoubt(session, Cause.AMBIGUITY, VersionVector.EMPTY);
      }
      staleEntries.commit(session, mirror, past);
      return true;
    };
  }

  private Batch rawBatch(
      List<Message> messages, VersionVector reached, VersionVector cursor, Past past) {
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
      if (!insert(table, write == null ? events : write.admit(events))) {
        return false;
      }
      if (write != null) {
        write.apply(messages.stream().filter(Message::isCorrection).toList(), cursor);
        new Voids(access.positions(session)).add(Objects.requireNonNull(logged));
      }
      // Another sender has written entries that this node lacks. They may include a correction of
      // an entry in this batch, or a copy that a correction in this batch voids.
      if (!state.isCoveredBy(known)
          && messages.stream().anyMatch(one -> one.entry().header().identity() != null)
          && new Voids(access.positions(session)).exist()) {
        raiseDoubt(session, Cause.SPLIT, reached.minimum(known));
      }
      session.connection.commit();
      return true;
    };
  }

  /**
   * Writes whole entries. It first tries a plain insert, which is the fastest. After a duplicate
   * key, as on a redelivery, it returns false, and then looks the ids up first until a batch has no
   * duplicates.
   */
  private boolean insert(Table table, List<Rows.Source> events) throws SQLException {
    if (overlaps || !uniqueIds) {
      overlaps = RawWrite.upsert(table, events);
      return true;
    }
    try {
      table.insert(events);
      return true;
    } catch (SQLException e) {
      if (!SqlErrors.isDuplicateKey(e)) {
        throw e;
      }
      overlaps = true;
      return false;
    }
  }

  private void raiseDoubt(Session session, Cause cause, VersionVector after) throws SQLException {
    access.doubts(session).raise(cause, log.now(), after);
    onDoubts.accept(access.doubts(session).read());
  }
}
