package io.parley.sink.sql;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.ReplicaState;
import io.parley.sink.Message;
import io.parley.sink.NodeLog;
import io.parley.sink.SinkDefinition;
import io.parley.sink.Target;
import io.parley.sink.TargetException;
import io.parley.sink.sql.Positions.Cursor;
import io.parley.sink.sql.Positions.State;
import io.parley.view.ViewDefinition;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Delivers exactly once (I26). Rows commit together with the cursor, which a sender compares under
 * a lock. The primary key also makes a rewind and a second copy of an identity harmless.
 */
public final class SqlTarget implements Target {
  private static final int BATCH = 1000;
  private static final String DUPLICATE_KEY = "23505";

  /**
   * Invalid data, a violated constraint, a view's check, a value too large for an index, a
   * trigger's exception.
   */
  private static final List<String> REFUSALS = List.of("22", "23", "44", "54", "P0001");

  /** Finds a server's data source by its name. */
  public interface DataSources {
    DataSource get(String name) throws NamingException;
  }

  private interface Work<T> {
    T run(Session session) throws SQLException, TargetException;
  }

  private final SinkDefinition.Sql sql;
  private final DataSources sources;
  private final Rows rows;
  private final String sink;
  private final NodeLog log;
  private final Restores restores;

  /** As of the last time that the table was found to fit. */
  private Map<String, Schema.Found> columns = Map.of();

  /** False until the table is known to fit, and again after an outage. */
  private boolean prepared;

  private long epoch;
  private Cursor expected =
      new Cursor(VersionVector.EMPTY, VersionVector.EMPTY, VersionVector.EMPTY);
  private VersionVector refused = VersionVector.EMPTY;

  /** Whether ids were taken last time, so that the next rows look for theirs first. */
  private boolean overlaps;

  /**
   * Whether the primary key rules out a second row with an id. That of a partitioned table cannot.
   */
  private boolean uniqueIds;

  private VersionVector deliveredEarlier = VersionVector.EMPTY;

  /** Whether the table's detached rows must be counted again. */
  private boolean detached = true;

  /** Whether the table has rows of a fork's given-up side. */
  private boolean moved;

  private @Nullable Loss loss;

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
    this.sources = sources;
    this.rows = new Rows(view);
    this.sink = name + " " + rows.fingerprint();
    this.log = log;
    this.restores = new Restores(log);
  }

  @Override
  public int batch() {
    return BATCH;
  }

  @Override
  public void expectEntriesUpTo(VersionVector delivered) {
    deliveredEarlier = delivered;
  }

  @Override
  public VersionVector open(long epoch, VersionVector acknowledged, Past past)
      throws TargetException {
    this.epoch = epoch;
    expected =
        connected(
            session -> {
              // Someone may have dropped the table, or altered a column so that it would round.
              boolean fits = prepared && columns.equals(Schema.read(session, sql.table()));
              State state = fits ? positions(session).read().orElse(null) : null;
              if (state == null || !state.owner().sink().equals(sink)) {
                state = prepare(session);
              }
              uniqueIds = Schema.primaryKey(session, sql.table()).size() == 1;
              state = keepUp(session, state, past);
              if (!state.cursors().containsKey(epoch)) {
                state = beginEpoch(session, past);
              }
              Cursor cursor = Objects.requireNonNull(state.cursors().get(epoch));
              if (detached || !cursor.equals(expected)) {
                countDetached(session, state);
              }
              return cursor;
            });
    refused = expected.refused();
    // The node that has parked an entry may be gone before its peers have heard of that.
    return acknowledged.covers(refused)
        ? expected.reached()
        : expected.reached().minimum(acknowledged);
  }

  /** Creates the table or checks it, and makes it this sink's. */
  private State prepare(Session session) throws SQLException, TargetException {
    if (!session.h2 && !session.postgres) {
      throw TargetException.outage(
          "Data source \"%s\" is a database of %s, but a sink needs PostgreSQL or H2"
              .formatted(sql.dataSource(), session.product),
          null);
    }
    Positions positions = positions(session);
    Map<String, Schema.Found> found = Schema.read(session, sql.table());
    if (found.isEmpty()) {
      positions.createIfMissing();
      // First, because H2 commits each CREATE, and an old cursor would leave the new table empty.
      positions.claim(sink);
      Schema.create(session, sql.table(), rows.columns);
      session.connection.commit();
      found = Schema.read(session, sql.table());
    }
    List<String> misfits = Schema.misfits(session, sql.table(), rows.columns, found);
    if (!misfits.isEmpty()) {
      throw TargetException.outage(about("does not fit: " + String.join("; ", misfits)), null);
    }
    positions.createIfMissing();
    String owner = positions.lock().map(state -> state.owner().sink()).orElse(null);
    if (!sink.equals(owner)) {
      if (owner != null && !table(session).isEmpty()) {
        String remedy =
            owner.endsWith(" " + rows.fingerprint())
                ? "has rows of the sink \"%s\". Use that name to go on with them"
                : "has rows of another definition, from the sink \"%s\". Drop it";
        throw TargetException.outage(
            about(remedy.replace("%s", owner.split(" ", 2)[0]) + ", or choose another table"),
            null);
      }
      positions.claim(sink);
    }
    State state = locked(session);
    session.connection.commit();
    columns = found;
    prepared = true;
    return state;
  }

  /** Follows forks, restores and erasures, with a commit for each step. Returns the new state. */
  private State keepUp(Session session, State before, Past past)
      throws SQLException, TargetException {
    Positions positions = positions(session);
    State state = before;
    // First, because an erasure must find the rows whose versions now name other entries.
    if (Upkeep.hasFollowedForks(state, past)) {
      state = followRestores(session, state, past);
    }
    while (!Upkeep.isDone(state, past)) {
      Upkeep.step(locked(session), past, table(session), positions, log);
      state = positions.read().orElseThrow();
      session.connection.commit();
      if (detached || !past.moved().all().isEmpty()) {
        countDetached(session, state);
      }
    }
    return followRestores(session, state, past);
  }

  private State followRestores(Session session, State before, Past past)
      throws SQLException, TargetException {
    if (restores.due(before).isEmpty()) {
      return before;
    }
    locked(session);
    Restores.Finding finding = restores.compare(table(session), positions(session), past);
    State state = positions(session).read().orElseThrow();
    session.connection.commit();
    restores.committed(finding);
    if (finding.lostErasures()) {
      loss = new Loss(0, true);
    }
    countDetached(session, state);
    return state;
  }

  private void countDetached(Session session, State state) throws SQLException {
    Set<Origin> origins = restores.origins(state);
    long lost = table(session).countDetached(origins, Table.LOST);
    moved = table(session).countDetached(origins, Table.MOVED) > 0;
    detached = lost > 0;
    loss = new Loss(lost, loss != null && loss.erasures());
  }

  @Override
  public Optional<Loss> takeLoss() {
    Optional<Loss> found = Optional.ofNullable(loss);
    loss = null;
    return found;
  }

  /** Deletes the rows of a fork's given-up side that no copy has taken over. */
  @Override
  public void caughtUp() throws TargetException {
    if (moved) {
      moved =
          connected(
              session -> {
                table(session).deleteDetached(restores.origins(locked(session)), Table.MOVED);
                session.connection.commit();
                return false;
              });
    }
  }

  private State beginEpoch(Session session, Past past) throws SQLException, TargetException {
    Positions positions = positions(session);
    State state = locked(session);
    if (!state.cursors().containsKey(epoch)) {
      VersionVector reached = VersionVector.EMPTY;
      VersionVector times = VersionVector.EMPTY;
      for (Cursor other : state.cursors().values()) {
        reached = reached.merge(other.reached());
        times = times.merge(other.times());
      }
      if (!reached.covers(deliveredEarlier)) {
        throw new TargetException(
            TargetException.Kind.EMPTIED, about("was dropped or restored from a backup"));
      }
      positions.deleteBefore(epoch);
      positions.put(
          epoch, new Cursor(past.moved().correct(VersionVector.EMPTY), VersionVector.EMPTY, times));
      state = positions.read().orElseThrow();
    }
    session.connection.commit();
    return state;
  }

  private State locked(Session session) throws SQLException, TargetException {
    return positions(session)
        .lock()
        .filter(state -> state.owner().sink().equals(sink))
        .orElseThrow(this::overtaken);
  }

  private TargetException overtaken() {
    return new TargetException(TargetException.Kind.OVERTAKEN, about("has another sender"));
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
    List<Rows.Source> all = messages.stream().flatMap(one -> rows.of(one).stream()).toList();
    expected =
        connected(
            session -> {
              while (!write(session, all, next, past)) {
                session.connection.rollback();
              }
              return next;
            });
  }

  private VersionVector timesOf(VersionVector cursor) {
    ReplicaState here = log.state();
    Map<Origin, Long> times = cursor.above(expected.reached());
    times.replaceAll((origin, version) -> here.of(origin).timestamp());
    return expected.times().merge(VersionVector.of(times));
  }

  /** Returns false if it must be repeated. Looking up ids first would slow the usual case. */
  private boolean write(Session session, List<Rows.Source> all, Cursor next, Past past)
      throws SQLException, TargetException {
    State state = locked(session);
    if (!expected.equals(state.cursors().get(epoch))) {
      throw overtaken();
    }
    positions(session).put(epoch, next);
    Upkeep.inserting(state.owner(), past, positions(session));
    Table table = table(session);
    boolean careful = overlaps || !uniqueIds;
    try {
      if (careful) {
        overlaps = new Placing(table, rows).write(all);
      } else {
        table.insert(all);
      }
      // Deferred constraints are checked only now.
      session.connection.commit();
      return true;
    } catch (SQLException e) {
      String code = String.valueOf(cause(e).getSQLState());
      if (!careful && code.equals(DUPLICATE_KEY)) {
        overlaps = true;
        return false;
      }
      if (REFUSALS.stream().anyMatch(code::startsWith)) {
        throw new TargetException(TargetException.Kind.REFUSED, describe(e), Duration.ZERO, e);
      }
      throw e;
    }
  }

  @Override
  public void erase(Past past) throws TargetException {
    connected(
        session -> {
          // A table that has lost one of the view's columns may still have rows to erase.
          if (!Schema.read(session, sql.table()).containsKey(Rows.ID)) {
            return false;
          }
          Positions positions = positions(session);
          positions.createIfMissing();
          State state = positions.lock().orElse(null);
          if (state == null) {
            positions.claim(sink);
            state = locked(session);
          }
          if (state.owner().sink().equals(sink)) {
            keepUp(session, state, past);
          }
          return true;
        });
  }

  @Override
  public String test(Message sample) throws TargetException {
    return connected(
        session -> {
          prepare(session);
          table(session).insert(List.of(rows.sample(sample)));
          return about("took a sample row, which was rolled back");
        });
  }

  private <T> T connected(Work<T> work) throws TargetException {
    try (Session session = Session.open(sources.get(sql.dataSource()), sql.schema())) {
      return work.run(session);
    } catch (NamingException e) {
      throw TargetException.outage(
          "The server has no data source \"%s\"".formatted(sql.dataSource()), e);
    } catch (SQLException e) {
      prepared = false;
      throw TargetException.outage(sql.dataSource() + ": " + describe(e), e);
    }
  }

  /** The failure of a batch quotes its statement with the values, and a pool hides its cause. */
  private static SQLException cause(SQLException e) {
    SQLException found = e;
    for (Throwable one = e.getNextException() == null ? e : e.getNextException();
        one != null;
        one = one.getCause()) {
      found = one instanceof SQLException inner ? inner : found;
    }
    return found;
  }

  /** Further lines quote rows or statements. */
  private static String describe(SQLException e) {
    String message = String.valueOf(cause(e).getMessage());
    return message.lines().findFirst().orElse("").replaceFirst("; SQL statement:$", "");
  }

  private String about(String what) {
    return "Table " + Session.quoted(sql.table()) + " " + what;
  }

  private Positions positions(Session session) {
    return new Positions(session, sql.table());
  }

  private Table table(Session session) {
    return new Table(session, sql.table(), rows.columns, columns);
  }
}
