package io.parley.app.sink.service.sql;

import io.parley.app.sink.Doubts;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.service.sql.Positions.State;
import io.parley.app.view.ViewDefinition;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.naming.NamingException;

/** Connects to a sink's table, and makes sure that it fits and is this sink's. For one thread. */
final class TableAccess {
  interface Work<T> {
    T run(Session session) throws SQLException, TargetException;
  }

  /** The sink's name and the fingerprint of its columns, as stored in {@link Positions.Owner}. */
  final String sink;

  private final SinkDefinition.Sql sql;
  private final Rows rows;
  private final SqlTarget.DataSources sources;

  /** As of the last time that the table was found to fit. */
  private Map<String, Schema.Found> columns = Map.of();

  /** See {@link Positions#unfilledEpoch}. Any thread may read it. */
  volatile long unfilledEpoch = -1;

  /** False until the table is known to fit, and again after an outage. */
  private boolean prepared;

  TableAccess(String name, SinkDefinition.Sql sql, Rows rows, SqlTarget.DataSources sources) {
    this.sink = name + " " + rows.fingerprint();
    this.sql = sql;
    this.rows = rows;
    this.sources = sources;
  }

  /** As {@link #prepare}, but without a lock while nothing has changed. */
  State open(Session session) throws SQLException, TargetException {
    // Someone may have dropped the table, or altered a column so that it would round.
    boolean fits = prepared && columns.equals(Schema.read(session, sql.table()));
    State state = fits ? positions(session).read().orElse(null) : null;
    return state == null || !state.owner().sink().equals(sink) ? prepare(session) : state;
  }

  /** Creates the table or checks it, and makes it this sink's. */
  State prepare(Session session) throws SQLException, TargetException {
    if (!session.h2 && !session.postgres) {
      throw TargetException.outage(
          "Data source \"%s\" is a database of %s, but a sink needs PostgreSQL or H2"
              .formatted(sql.dataSource(), session.product),
          null);
    }
    Positions positions = positions(session);
    Map<String, Schema.Found> found = inspect(session);
    if (found.isEmpty()) {
      positions.createIfMissing();
      // The old cursors are cleared first, because H2 commits each CREATE. After a crash in
      // between, an old cursor would otherwise keep the new table from being filled.
      positions.claim(sink);
      Schema.create(session, sql.table(), rows.columns, !rows.areOfView());
      session.connection.commit();
      found = inspect(session);
    }
    if (rows.haveVersions() && addColumns(session, found)) {
      found = inspect(session);
    }
    requireFit(session, found);
    positions.createIfMissing();
    String owner = positions.lock().map(state -> state.owner().sink()).orElse(null);
    if (!sink.equals(owner)) {
      if (owner != null && !table(session).isEmpty()) {
        String remedy =
            owner.endsWith(" " + rows.fingerprint())
                ? "has rows of the sink \"%s\". Use that name to go on with them"
                : "has rows of another definition, from the sink \"%s\". Drop it";
        throw outage(remedy.replace("%s", owner.split(" ", 2)[0]) + ", or choose another table");
      }
      positions.claim(sink);
    }
    State state = locked(session);
    unfilledEpoch = positions.unfilledEpoch();
    session.connection.commit();
    columns = found;
    prepared = true;
    return state;
  }

  /** The definition that the table's rows follow, if that is not the view's present one. */
  Optional<ViewDefinition> outdated(Session session) throws SQLException {
    ViewDefinition view = rows.view;
    if (view == null || view.period() == null) {
      return Optional.empty();
    }
    String followed =
        positions(session).view().orElseGet(() -> SinkDefinition.first(view).stored());
    return followed.equals(view.stored())
        ? Optional.empty()
        : Optional.of(ViewDefinition.parse(followed));
  }

  /** Adds the columns that a change of the view has brought. Returns whether there were any. */
  private boolean addColumns(Session session, Map<String, Schema.Found> found)
      throws SQLException, TargetException {
    if (!isOwn(session)) {
      return false;
    }
    List<String> earlier =
        outdated(session).map(Rows::new).orElse(rows).columns.stream().map(Column::name).toList();
    List<String> statements =
        rows.columns.stream()
            .filter(one -> !earlier.contains(one.name()) && !found.containsKey(one.name()))
            .map(one -> Schema.adding(session, sql.table(), one))
            .toList();
    alter(session, statements, "needs columns for its changed view");
    return !statements.isEmpty();
  }

  boolean isOwn(Session session) throws SQLException {
    return positions(session)
        .readIfCreated()
        .filter(state -> state.owner().sink().equals(sink))
        .isPresent();
  }

  /** Commits these statements, or fails with a message that asks the user to run them. */
  void alter(Session session, List<String> statements, String need) throws TargetException {
    try {
      for (String statement : statements) {
        session.update(statement);
      }
      session.connection.commit();
    } catch (SQLException e) {
      throw TargetException.outage(
          about(
              "%s. Run %s; because the sink could not: %s"
                  .formatted(need, String.join("; ", statements), SqlErrors.describe(e))),
          e);
    }
  }

  /** Reads the table's columns, after a {@link TableUpgrade} if that is due. */
  private Map<String, Schema.Found> inspect(Session session) throws SQLException, TargetException {
    Map<String, Schema.Found> found = Schema.read(session, sql.table());
    TableUpgrade upgrade = new TableUpgrade(this, session, rows, found);
    if (!upgrade.isDue()) {
      return found;
    }
    upgrade.run();
    // The next opening then reads what the upgrade has recorded.
    prepared = false;
    return Schema.read(session, sql.table());
  }

  /** The table as it is, for reading. Empty if there is none. */
  Optional<Table> existing(Session session) throws SQLException, TargetException {
    Map<String, Schema.Found> found = inspect(session);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    requireFit(session, found);
    return Optional.of(new Table(session, sql.table(), rows.columns, found));
  }

  private void requireFit(Session session, Map<String, Schema.Found> found)
      throws SQLException, TargetException {
    List<String> misfits = Schema.misfits(session, sql.table(), rows.columns, found);
    if (!misfits.isEmpty()) {
      throw outage("does not fit: " + String.join("; ", misfits));
    }
  }

  State locked(Session session) throws SQLException, TargetException {
    return positions(session)
        .lock()
        .filter(state -> state.owner().sink().equals(sink))
        .orElseThrow(this::overtaken);
  }

  /** Empty if there is no table, or it is another sink's. The table need not fit. */
  Optional<State> lockedForErasing(Session session) throws SQLException, TargetException {
    // A table that has lost one of the view's columns may still have rows to erase.
    if (!inspect(session).containsKey(Rows.ID)) {
      return Optional.empty();
    }
    Positions positions = positions(session);
    positions.createIfMissing();
    State state = positions.lock().orElse(null);
    if (state == null) {
      positions.claim(sink);
      state = locked(session);
    }
    return Optional.of(state).filter(one -> one.owner().sink().equals(sink));
  }

  TargetException overtaken() {
    return overtaken("has another sender");
  }

  TargetException overtaken(String what) {
    return new TargetException(TargetException.Kind.OVERTAKEN, about(what));
  }

  TargetException outage(String what) {
    return TargetException.outage(about(what), null);
  }

  <T> T connected(Work<T> work) throws TargetException {
    try (Session session = Session.open(sources.get(sql.dataSource()), sql.schema())) {
      return work.run(session);
    } catch (NamingException e) {
      throw TargetException.outage(
          "The server has no data source \"%s\"".formatted(sql.dataSource()), e);
    } catch (SQLException e) {
      prepared = false;
      throw TargetException.outage(sql.dataSource() + ": " + SqlErrors.describe(e), e);
    }
  }

  String about(String what) {
    return "Table " + Session.quoted(sql.table()) + " " + what;
  }

  Positions positions(Session session) {
    return new Positions(session, sql.table());
  }

  StoredDoubts doubts(Session session) {
    return new StoredDoubts(positions(session));
  }

  /** Adds these doubts to the table's, and returns them all. It locks only if one is new. */
  Doubts shareDoubts(Session session, Doubts noted) throws SQLException, TargetException {
    Doubts stored = doubts(session).read();
    Doubts all = stored.merge(noted);
    if (!all.equals(stored)) {
      locked(session);
      doubts(session).add(noted);
      session.connection.commit();
    }
    return all;
  }

  Table table(Session session) {
    return new Table(session, sql.table(), rows.columns, columns);
  }
}
