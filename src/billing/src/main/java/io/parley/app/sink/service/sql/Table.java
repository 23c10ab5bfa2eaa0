package io.parley.app.sink.service.sql;

import static io.parley.app.sink.service.sql.Session.quoted;

import io.parley.crdt.Origin;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.stream.Patterns;
import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the SQL statements on a sink's table, within the caller's transaction. A row that stays is
 * updated in place, because users may have added columns to it, or rows that refer to it.
 *
 * <p>A row names its entry by origin and version. If the log no longer has that entry at that
 * version, the row is <b>detached</b>: its version becomes {@link #LOST} or {@link #MOVED}.
 *
 * @param columns the columns that the sink fills
 * @param found all columns that the table has
 */
record Table(Session session, String name, List<Column> columns, Map<String, Schema.Found> found) {
  /** The version of a row whose entry the log has lost. */
  static final long LOST = 0;

  /** The version of a row of a fork's given-up side, until its copy takes it over. */
  static final long MOVED = -1;

  /** The SQL for the part of its id that a row shares with all rows of its identity. */
  static final String ID_BEGINNING = "LEFT(%s, %s)".formatted(quoted(Rows.ID), Rows.ID_CHARS);

  private static final int PAGE = 1000;
  private static final int LOOKUP_VALUES = 200;
  private static final int ROWS_OF_AN_INSERT = 50;

  /** What ties a row to its entry. */
  record Mark(long version, @Nullable String digest, String stream) {}

  String target() {
    return session.qualified(name);
  }

  List<String> names() {
    return columns.stream().map(Column::name).toList();
  }

  /** The SQL for the time at which a row's entry was first written, here or at another site. */
  String firstWritten() {
    return "LEAST(%1$s, COALESCE(%2$s, %1$s))"
        .formatted(quoted(Rows.APPENDED), quoted(Rows.WRITTEN));
  }

  /** Only a table of whole entries has a column of bytes. */
  boolean hasWholeEntries() {
    return columns.stream().anyMatch(column -> column.type() == Column.Type.BYTES);
  }

  /** The same table, whose rows are read without their largest columns. */
  Table withoutPayloads() {
    return new Table(
        session,
        name,
        columns.stream().filter(one -> !one.name().startsWith("payload")).toList(),
        found);
  }

  boolean isEmpty() throws SQLException {
    return session.query("SELECT 1 FROM " + target() + " FETCH FIRST ROW ONLY", row -> 1).isEmpty();
  }

  boolean differs(Stored row, Rows.Source wanted) {
    return !row.differences(Stored.of(wanted, columns), names()).isEmpty();
  }

  void insert(Collection<Rows.Source> rows) throws SQLException {
    List<Rows.Source> all = List.copyOf(rows);
    // PostgreSQL spends more on starting a statement than on a row.
    int grouped = session.postgres ? all.size() - all.size() % ROWS_OF_AN_INSERT : 0;
    insert(all.subList(0, grouped), ROWS_OF_AN_INSERT);
    insert(all.subList(grouped, all.size()), 1);
  }

  private void insert(List<Rows.Source> rows, int together) throws SQLException {
    String values =
        String.join(", ", Collections.nCopies(together, "(" + marks(columns.size()) + ")"));
    write(
        "INSERT INTO %s (%s) VALUES %s".formatted(target(), names(columns, ""), values),
        columns,
        rows,
        together);
  }

  /** Sets the sink's columns in the rows with these ids. */
  void update(Collection<Rows.Source> rows) throws SQLException {
    List<Column> set = columns.stream().filter(one -> !one.name().equals(Rows.ID)).toList();
    write(
        "UPDATE %s SET %s WHERE %s = ?".formatted(target(), names(set, " = ?"), quoted(Rows.ID)),
        Stream.concat(set.stream(), columns.stream().filter(one -> !set.contains(one))).toList(),
        rows,
        1);
  }

  private static String names(List<Column> some, String suffix) {
    return some.stream().map(one -> quoted(one.name()) + suffix).collect(Collectors.joining(", "));
  }

  private void write(String sql, List<Column> bound, Collection<Rows.Source> rows, int together)
      throws SQLException {
    if (rows.isEmpty()) {
      return;
    }
    List<Schema.Found> types =
        bound.stream().map(one -> Objects.requireNonNull(found.get(one.name()))).toList();
    try (PreparedStatement statement = session.prepare(sql)) {
      int parameters = 0;
      for (Rows.Source row : rows) {
        for (int i = 0; i < bound.size(); i++) {
          Column column = bound.get(i);
          bind(statement, ++parameters, column.type(), types.get(i), column.value().apply(row));
        }
        if (parameters == together * bound.size()) {
          statement.addBatch();
          parameters = 0;
        }
      }
      statement.executeBatch();
    }
  }

  private void bind(
      PreparedStatement insert, int at, Column.Type type, Schema.Found to, @Nullable Object value)
      throws SQLException {
    if (value instanceof BigDecimal number && to.rounds(number)) {
      throw new SQLDataException(
          "column %s would round %s".formatted(quoted(to.name()), number.toPlainString()), "22003");
    }
    if (value instanceof String text && to.cuts(text)) {
      throw new SQLDataException(
          "column %s takes only %d characters".formatted(quoted(to.name()), to.size()), "22001");
    }
    Object storable =
        session.postgres && value instanceof String text ? Stored.withoutNul(text) : value;
    if (to.isJson()) {
      insert.setObject(at, storable, Types.OTHER);
    } else if (value == null) {
      insert.setNull(at, type.jdbc);
    } else {
      insert.setObject(at, storable);
    }
  }

  private static String marks(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
  }

  /** The rows with these ids. */
  List<Stored> find(Collection<String> ids) throws SQLException {
    return session.postgres && !ids.isEmpty()
        ? select(quoted(Rows.ID) + " = ANY (?)", session.texts(ids))
        : selectIn("", List.of(), Rows.ID, List.copyOf(ids));
  }

  /** The rows of all events of an identity. */
  List<Stored> withIdBeginning(String idInView) throws SQLException {
    return select(idBeginsWith(idInView));
  }

  /**
   * The SQL condition for the rows of an identity. The id has only hexadecimal digits, so it is
   * safe in a literal, and appending "g" gives a bound above all ids that begin with it.
   */
  String idBeginsWith(String idInView) throws SQLException {
    String exact = "%s = '%s'".formatted(ID_BEGINNING, idInView);
    // The range lets the primary key find them.
    return session.hasBinaryIds(name)
        ? "%1$s BETWEEN '%2$s' AND '%2$sg' AND %3$s".formatted(quoted(Rows.ID), idInView, exact)
        : exact;
  }

  /** As {@link #withIdBeginning} for several identities, in one query. */
  List<Stored> withIdsBeginning(Collection<String> prefixes) throws SQLException {
    if (prefixes.isEmpty()) {
      return List.of();
    }
    if (!session.hasBinaryIds(name)) {
      return select(ID_BEGINNING + " = ANY (?)", session.texts(prefixes));
    }
    // Both forms make the database search the primary key once for each prefix. OFFSET 0 keeps
    // PostgreSQL from merging the subquery into a join.
    String sql =
        session.postgres
            ? "SELECT t.* FROM UNNEST(?) p(_prefix), LATERAL (SELECT %1$s FROM %2$s WHERE %3$s OFFSET 0) t WHERE %4$s"
            : "SELECT %1$s FROM UNNEST(CAST(? AS VARCHAR ARRAY)) p(_prefix) LEFT JOIN %2$s ON %3$s WHERE %4$s";
    return session.query(
        sql.formatted(
            names(columns, ""),
            target(),
            quoted(Rows.ID) + " BETWEEN p._prefix AND p._prefix || 'g'",
            ID_BEGINNING + " = p._prefix"),
        row -> Stored.read(row, columns, found),
        session.texts(prefixes));
  }

  /** The rows of these entries. */
  Map<EntryRef, List<Stored>> rowsOf(List<EntryRef> entries) throws SQLException {
    Map<Origin, List<Long>> versions =
        entries.stream()
            .distinct()
            .collect(
                Collectors.groupingBy(
                    EntryRef::origin, Collectors.mapping(EntryRef::version, Collectors.toList())));
    Map<EntryRef, List<Stored>> rows = new HashMap<>();
    for (Map.Entry<Origin, List<Long>> one : versions.entrySet()) {
      List<String> origin = List.of(one.getKey().toString());
      for (Stored row :
          selectIn(quoted(Rows.ORIGIN) + " = ? AND ", origin, Rows.VERSION, one.getValue())) {
        rows.computeIfAbsent(
                new EntryRef(one.getKey(), row.number(Rows.VERSION)), first -> new ArrayList<>())
            .add(row);
      }
    }
    return rows;
  }

  /** It may read the whole table. */
  List<Stored> atTimes(List<OffsetDateTime> times) throws SQLException {
    return selectIn("", List.of(), Rows.TIME, times);
  }

  /** Reads all rows, a page at a time. */
  void forEach(Consumer<Stored> action) throws SQLException {
    for (List<Stored> page = after(""); !page.isEmpty(); page = after(page.getLast().id())) {
      page.forEach(action);
    }
  }

  /** The next rows in the order of their ids. */
  List<Stored> after(String id) throws SQLException {
    return select(
        "%1$s > ? ORDER BY %1$s FETCH FIRST %2$s ROWS ONLY".formatted(quoted(Rows.ID), PAGE), id);
  }

  private List<Stored> selectIn(String condition, List<?> values, String column, List<?> all)
      throws SQLException {
    List<Stored> rows = new ArrayList<>();
    for (int from = 0; from < all.size(); from += LOOKUP_VALUES) {
      List<?> some = all.subList(from, Math.min(all.size(), from + LOOKUP_VALUES));
      rows.addAll(
          select(
              "%s%s IN (%s)".formatted(condition, quoted(column), marks(some.size())),
              Stream.concat(values.stream(), some.stream()).toArray()));
    }
    return rows;
  }

  List<Stored> select(String where, Object... values) throws SQLException {
    return session.query(
        "SELECT %s FROM %s WHERE %s".formatted(names(columns, ""), target(), where),
        row -> Stored.read(row, columns, found),
        values);
  }

  /** An origin's last rows up to a version, the latest first. */
  List<Mark> marks(Origin origin, long upTo, int max) throws SQLException {
    return session.query(
        "SELECT %1$s, %2$s, %6$s FROM %3$s WHERE %4$s = ? AND %1$s BETWEEN 1 AND ? ORDER BY %1$s DESC FETCH FIRST %5$s ROWS ONLY"
            .formatted(
                quoted(Rows.VERSION),
                quoted(Rows.DIGEST),
                target(),
                quoted(Rows.ORIGIN),
                max,
                quoted(Rows.STREAM)),
        row -> new Mark(row.getLong(1), row.getString(2), row.getString(3)),
        origin.toString(),
        upTo);
  }

  /**
   * Deletes the rows whose entries {@link ErasureCell#covers} would name. The erasure of a key
   * covers a copy if its original was written before the erasure. The streams are listed first,
   * because the patterns of excepted streams are matched in Java.
   */
  void erase(ErasureCell erasure) throws SQLException {
    EntryRef entry = erasure.entry();
    String hash = erasure.target().hex();
    String where;
    Object[] values;
    if (entry == null) {
      where = "%s = ? AND %s < ?".formatted(quoted(Rows.KEY_HASH), firstWritten());
      values = new Object[] {hash, erasure.absence().time()};
    } else {
      where =
          "%s = ? AND %s IN (?, ?, ?) AND %s = ?"
              .formatted(quoted(Rows.ORIGIN), quoted(Rows.VERSION), quoted(Rows.DIGEST));
      values = new Object[] {entry.origin().toString(), entry.version(), LOST, MOVED, hash};
    }
    String stream = quoted(Rows.STREAM);
    String rows = " FROM " + target() + " WHERE " + where;
    for (String one :
        session.query("SELECT DISTINCT " + stream + rows, row -> row.getString(1), values)) {
      if (!Patterns.anyCovers(erasure.except(), one)
          && (entry != null || erasure.stream() == null || one.equals(erasure.stream()))) {
        String ofStream = rows + " AND " + stream + " = ?";
        Object[] all = Stream.concat(Arrays.stream(values), Stream.of(one)).toArray();

        session.update("DELETE" + ofStream, all);
      }
    }
  }

  /**
   * Replaces the versions in a range of an origin's rows with a mark, because those versions may
   * name other entries now.
   *
   * @param mark {@link #LOST} or {@link #MOVED}
   */
  void detach(Origin origin, long after, long upTo, long mark) throws SQLException {
    session.update(
        "UPDATE %1$s SET %2$s = ? WHERE %3$s = ? AND %2$s BETWEEN ? AND ?"
            .formatted(target(), quoted(Rows.VERSION), quoted(Rows.ORIGIN)),
        mark,
        origin.toString(),
        after + 1,
        upTo);
  }

  long countDetached(Collection<Origin> origins, long mark) throws SQLException {
    long count = 0;
    for (Origin origin : origins) {
      String sql = "SELECT COUNT(*)" + withMark();
      count += session.query(sql, row -> row.getLong(1), origin.toString(), mark).get(0);
    }
    return count;
  }

  void deleteDetached(Collection<Origin> origins, long mark) throws SQLException {
    for (Origin origin : origins) {
      session.update("DELETE" + withMark(), origin.toString(), mark);
    }
  }

  /**
   * The FROM and WHERE clauses for detached rows. Their parameters are an origin, and {@link #LOST}
   * or {@link #MOVED}.
   */
  String withMark() {
    return " FROM %s WHERE %s = ? AND %s = ?"
        .formatted(target(), quoted(Rows.ORIGIN), quoted(Rows.VERSION));
  }

  /** Deletes the detached rows of all events of an identity, whose ids begin alike. */
  void deleteIfDetached(String idInView) throws SQLException {
    session.update(
        "DELETE FROM %s WHERE %s AND %s <= ?"
            .formatted(target(), idBeginsWith(idInView), quoted(Rows.VERSION)),
        LOST);
  }

  void delete(Collection<String> ids) throws SQLException {
    if (ids.isEmpty()) {
      return;
    }
    try (PreparedStatement statement =
        session.prepare("DELETE FROM %s WHERE %s = ?".formatted(target(), quoted(Rows.ID)))) {
      for (String id : ids) {
        statement.setString(1, id);
        statement.addBatch();
      }
      statement.executeBatch();
    }
  }
}
