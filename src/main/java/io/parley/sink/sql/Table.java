package io.parley.sink.sql;

import static io.parley.sink.sql.Session.quoted;

import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.internal.MovedRange;
import io.parley.replica.internal.Patterns;
import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The statements on a sink's table, within the caller's transaction. */
record Table(Session session, String name) {
  private static final int LOOKUP_IDS = 200;

  /**
   * @param rows those to insert
   * @param any whether an id was taken
   */
  record Displaced(Collection<Rows.Source> rows, boolean any) {}

  private String target() {
    return session.qualified(name);
  }

  boolean isEmpty() throws SQLException {
    return session.query("SELECT 1 FROM " + target() + " FETCH FIRST ROW ONLY", row -> 1).isEmpty();
  }

  /**
   * @param found the table's columns
   */
  void insert(List<Column> columns, Map<String, Schema.Found> found, Collection<Rows.Source> rows)
      throws SQLException {
    if (rows.isEmpty()) {
      return;
    }
    List<Schema.Found> types =
        columns.stream().map(one -> Objects.requireNonNull(found.get(one.name()))).toList();
    String sql =
        "INSERT INTO %s (%s) VALUES (%s)"
            .formatted(
                target(),
                columns.stream().map(one -> quoted(one.name())).collect(Collectors.joining(", ")),
                marks(columns.size()));
    try (PreparedStatement insert = session.prepare(sql)) {
      for (Rows.Source row : rows) {
        for (int i = 0; i < columns.size(); i++) {
          Column column = columns.get(i);
          bind(insert, i + 1, column.type(), types.get(i), column.value().apply(row));
        }
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  private void bind(
      PreparedStatement insert, int at, Column.Type type, Schema.Found to, @Nullable Object value)
      throws SQLException {
    // A database would round without an error.
    if (value instanceof BigDecimal number
        && to.scale() >= 0
        && number.stripTrailingZeros().scale() > to.scale()) {
      throw new SQLDataException(
          "column %s has %d decimal places, and would round %s"
              .formatted(quoted(to.name()), to.scale(), number.toPlainString()),
          "22003");
    }
    if (session.postgres && value instanceof String text && text.indexOf('\0') >= 0) {
      throw new SQLDataException(
          "column %s cannot hold the character U+0000".formatted(quoted(to.name())), "22021");
    }
    if (to.isJson()) {
      insert.setObject(at, value, Types.OTHER);
    } else if (value == null) {
      insert.setNull(at, type.jdbc);
    } else {
      insert.setObject(at, value);
    }
  }

  private static String marks(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
  }

  /**
   * Makes room for rows whose ids may be taken. Of two entries with an id, the earlier one stays,
   * as in a view. An entry that is sent again replaces its own row.
   */
  Displaced displace(List<Rows.Source> rows) throws SQLException {
    Map<String, Rows.Source> kept = new LinkedHashMap<>();
    rows.forEach(
        row ->
            kept.merge(
                row.id(), row, (a, b) -> b.entry().timestamp() < a.entry().timestamp() ? b : a));
    boolean any = kept.size() < rows.size();
    List<String> ids = List.copyOf(kept.keySet());
    String byId = " FROM %s WHERE %s".formatted(target(), quoted(Rows.ID));
    try (PreparedStatement delete = session.prepare("DELETE" + byId + " = ?")) {
      for (int from = 0; from < ids.size(); from += LOOKUP_IDS) {
        List<String> some = ids.subList(from, Math.min(ids.size(), from + LOOKUP_IDS));
        String sql =
            "SELECT %s, %s%s IN (%s)"
                .formatted(quoted(Rows.ID), quoted(Rows.APPENDED), byId, marks(some.size()));
        for (Map.Entry<String, Long> stored :
            session.query(
                sql, row -> Map.entry(row.getString(1), row.getLong(2)), some.toArray())) {
          any = true;
          if (stored.getValue()
              < Objects.requireNonNull(kept.get(stored.getKey())).entry().timestamp()) {
            kept.remove(stored.getKey());
          } else {
            delete.setString(1, stored.getKey());
            delete.addBatch();
          }
        }
      }
      delete.executeBatch();
    }
    return new Displaced(kept.values(), any);
  }

  /** Deletes the rows whose entries {@link ErasureCell#covers} would name. */
  void erase(ErasureCell erasure) throws SQLException {
    EntryRef entry = erasure.entry();
    String hash = erasure.target().hex();
    String where;
    Object[] values;
    if (entry == null) {
      where = "%s = ? AND %s < ?".formatted(quoted(Rows.KEY_HASH), quoted(Rows.APPENDED));
      values = new Object[] {hash, erasure.absence().time()};
    } else {
      where =
          "%s = ? AND %s = ? AND %s = ?"
              .formatted(quoted(Rows.ORIGIN), quoted(Rows.VERSION), quoted(Rows.DIGEST));
      values = new Object[] {entry.origin().toString(), entry.version(), hash};
    }
    String stream = quoted(Rows.STREAM);
    String rows = " FROM " + target() + " WHERE " + where;
    for (String one :
        session.query("SELECT DISTINCT " + stream + rows, row -> row.getString(1), values)) {
      if (!Patterns.anyCovers(erasure.except(), one)
          && (entry != null || erasure.stream() == null || one.equals(erasure.stream()))) {
        session.update(
            "DELETE" + rows + " AND " + stream + " = ?",
            Stream.concat(Arrays.stream(values), Stream.of(one)).toArray());
      }
    }
  }

  /** Deletes the rows of versions that may name other entries now. */
  void remove(MovedRange range) throws SQLException {
    session.update(
        "DELETE FROM %s WHERE %s = ? AND %s BETWEEN ? AND ?"
            .formatted(target(), quoted(Rows.ORIGIN), quoted(Rows.VERSION)),
        range.origin().toString(),
        range.after() + 1,
        range.upTo());
  }
}
