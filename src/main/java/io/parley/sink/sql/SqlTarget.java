package io.parley.sink.sql;

import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.sink.Message;
import io.parley.sink.SinkDefinition;
import io.parley.sink.Target;
import io.parley.sink.TargetException;
import io.parley.sink.sql.Positions.Cursor;
import io.parley.sink.sql.Positions.State;
import io.parley.view.ViewDefinition;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Delivers exactly once (I26). Rows commit together with the cursor, which a sender compares under
 * a lock. The primary key also makes a rewind and a second copy of an identity harmless.
 */
public final class SqlTarget implements Target {
  private static final int BATCH = 1000;
  private static final int ERASURES_AT_ONCE = 256;
  private static final String DUPLICATE_KEY = "23505";

  /** Invalid data, a violated constraint, a value too large for an index, a trigger's exception. */
  private static final List<String> REFUSALS = List.of("22", "23", "54", "P0001");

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

  /** Empty until the table is known to fit, and again after an outage. */
  private Map<String, Schema.Found> columns = Map.of();

  private long epoch;
  private Cursor expected = new Cursor(VersionVector.EMPTY, VersionVector.EMPTY);
  private VersionVector refused = VersionVector.EMPTY;

  /** Whether ids were taken last time, so that the next rows look for theirs first. */
  private boolean overlaps;

  /**
   * @param view null: whole entries
   */
  public SqlTarget(
      String name, SinkDefinition.Sql sql, @Nullable ViewDefinition view, DataSources sources) {
    this.sql = sql;
    this.sources = sources;
    this.rows = new Rows(view);
    this.sink = name + " " + rows.fingerprint();
  }

  @Override
  public int batch() {
    return BATCH;
  }

  @Override
  public VersionVector open(long epoch, VersionVector acknowledged, Past past)
      throws TargetException {
    this.epoch = epoch;
    expected =
        connected(
            session -> {
              // Someone may have dropped the table, or altered a column so that it would round.
              boolean fits =
                  !columns.isEmpty() && columns.equals(Schema.read(session, sql.table()));
              State state = fits ? positions(session).read().orElse(null) : null;
              if (state == null || !state.owner().sink().equals(sink)) {
                state = prepare(session);
              }
              while (!state.cursors().containsKey(epoch) || !Upkeep.isDone(state, past)) {
                state = keepUp(session, past, true);
              }
              return Objects.requireNonNull(state.cursors().get(epoch));
            });
    refused = expected.refused();
    // The node that has parked an entry may be gone before its peers have heard of that.
    return acknowledged.covers(refused)
        ? expected.reached()
        : expected.reached().minimum(acknowledged);
  }

  /** Creates the table or checks it, and makes it this sink's. */
  private State prepare(Session session) throws SQLException, TargetException {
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
    return state;
  }

  /** Commits one step of the work that is due, and returns the state after it. */
  private State keepUp(Session session, Past past, boolean sending)
      throws SQLException, TargetException {
    Positions positions = positions(session);
    State state = locked(session);
    Upkeep.step(state, past, table(session), positions, ERASURES_AT_ONCE);
    if (sending && !state.cursors().containsKey(epoch)) {
      positions.deleteBefore(epoch);
      positions.put(
          epoch, new Cursor(past.moved().correct(VersionVector.EMPTY), VersionVector.EMPTY));
    }
    State next = positions.read().orElseThrow();
    session.connection.commit();
    return next;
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
    Cursor next = new Cursor(expected.reached().merge(cursor), refused);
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
              session.connection.commit();
              return next;
            });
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
    boolean careful = overlaps;
    try {
      Collection<Rows.Source> fresh = all;
      if (careful) {
        Table.Displaced displaced = table.displace(all);
        fresh = displaced.rows();
        overlaps = displaced.any();
      }
      table.insert(rows.columns, columns, fresh);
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
          while (state.owner().sink().equals(sink) && !Upkeep.isDone(state, past)) {
            state = keepUp(session, past, false);
          }
          return true;
        });
  }

  @Override
  public String test(Message sample) throws TargetException {
    return connected(
        session -> {
          prepare(session);
          table(session).insert(rows.columns, columns, List.of(rows.sample(sample)));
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
      columns = Map.of();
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
    return new Table(session, sql.table());
  }
}
