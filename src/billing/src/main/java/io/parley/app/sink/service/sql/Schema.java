package io.parley.app.sink.service.sql;

import java.math.BigDecimal;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates a sink's table, or checks that an existing one takes its rows unchanged. */
final class Schema {
  /** The columns that need an index if the primary key cannot find the rows of an identity. */
  static final List<String> BY_CONTENT = List.of(Rows.CONTENT, Rows.ORIGINAL);

  private static final int MICROSECOND_DIGITS = 6;
  private static final int NAME_CHARS = 128;
  private static final int ANY_SCALE = Integer.MAX_VALUE;

  /** PostgreSQL's driver reports a negative scale as an unsigned number of 11 bits. */
  private static final int SCALE_RANGE = 2048;

  /**
   * A column that exists.
   *
   * @param scale its decimal places, which are negative if it rounds to tens or more
   * @param required whether an insert must give it a value
   */
  record Found(String name, int type, String typeName, int size, int scale, boolean required) {
    /** PostgreSQL's types, which parse their text. */
    boolean isJson() {
      return typeName.equals("json") || typeName.equals("jsonb");
    }

    /** Whether the database would store another number, which it does without an error. */
    boolean rounds(BigDecimal number) {
      BigDecimal digits = number.stripTrailingZeros();
      return number.signum() != 0
          && (digits.scale() > scale || (typeName.equals("DECFLOAT") && digits.precision() > size));
    }

    /** Whether a text is too long. PostgreSQL would cut off blanks without an error. */
    boolean cuts(String text) {
      return type == Types.VARCHAR
          && size > 0
          && text.length() > size
          && text.codePointCount(0, text.length()) > size;
    }
  }

  private Schema() {}

  /** By name; empty if there is no such table. */
  static Map<String, Found> read(Session session, String table) throws SQLException {
    DatabaseMetaData database = session.connection.getMetaData();
    String escape = database.getSearchStringEscape();
    String schema = session.schema();
    Map<String, Found> found = new LinkedHashMap<>();
    Session.all(
            database.getColumns(
                null, schema == null ? null : literal(schema, escape), literal(table, escape), "%"),
            Schema::column)
        .forEach(one -> found.put(one.name(), one));
    return found;
  }

  private static String literal(String name, String escape) {
    return name.replace(escape, escape + escape)
        .replace("_", escape + "_")
        .replace("%", escape + "%");
  }

  private static Found column(ResultSet row) throws SQLException {
    String typeName = row.getString("TYPE_NAME");
    int scale = row.getInt("DECIMAL_DIGITS");
    boolean anyScale = row.wasNull() || typeName.equals("DECFLOAT");
    if (typeName.equals("numeric") && scale >= SCALE_RANGE / 2) {
      scale = (scale % SCALE_RANGE) - SCALE_RANGE;
    }
    return new Found(
        row.getString("COLUMN_NAME"),
        row.getInt("DATA_TYPE"),
        typeName,
        row.getInt("COLUMN_SIZE"),
        anyScale ? ANY_SCALE : scale,
        row.getInt("NULLABLE") == DatabaseMetaData.columnNoNulls
            && row.getString("COLUMN_DEF") == null
            && !"YES".equals(row.getString("IS_AUTOINCREMENT"))
            && !"YES".equals(row.getString("IS_GENERATEDCOLUMN")));
  }

  /**
   * @param byContent whether the primary key cannot find the rows of an identity
   */
  static void create(Session session, String table, List<Column> columns, boolean byContent)
      throws SQLException {
    String name = session.qualified(table);
    session.update(
        "CREATE TABLE %s (%s, PRIMARY KEY (%s))"
            .formatted(
                name,
                columns.stream()
                    .map(
                        one ->
                            Session.quoted(one.name()) + " " + one.type().declaration(session.h2))
                    .collect(Collectors.joining(", ")),
                Session.quoted(Rows.ID)));
    // For erasures. The database names the indexes, so a renamed table keeps its own.
    session.update(indexOf(session, table, Rows.KEY_HASH));
    session.update(
        "CREATE INDEX ON %s (%s, %s)"
            .formatted(name, Session.quoted(Rows.ORIGIN), Session.quoted(Rows.VERSION)));
    if (session.postgres && !session.hasBinaryIds(table)) {
      session.update(indexOfIdBeginnings(session, table));
    }
    for (String column : byContent ? BY_CONTENT : List.<String>of()) {
      session.update(indexOf(session, table, column));
    }
  }

  static String indexOf(Session session, String table, String column) {
    return "CREATE INDEX ON %s (%s)".formatted(session.qualified(table), Session.quoted(column));
  }

  /** The statement for PostgreSQL that makes up for a collation; see {@link IdOrder}. */
  static String indexOfIdBeginnings(Session session, String table) {
    return "CREATE INDEX ON %s ((%s))".formatted(session.qualified(table), Table.ID_BEGINNING);
  }

  /** The statement that adds a column. */
  static String adding(Session session, String table, Column column) {
    return "ALTER TABLE %s ADD COLUMN IF NOT EXISTS %s %s"
        .formatted(
            session.qualified(table),
            Session.quoted(column.name()),
            column.type().declaration(session.h2));
  }

  /** Says what is wrong with each column that does not fit. */
  static List<String> misfits(
      Session session, String table, List<Column> columns, Map<String, Found> found)
      throws SQLException {
    List<String> misfits = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    Map<String, Found> others = new LinkedHashMap<>(found);
    for (Column column : columns) {
      Found one = others.remove(column.name());
      String name = Session.quoted(column.name());
      String want = column.type().declaration(session.h2);
      if (one == null) {
        missing.add(name + " " + want);
      } else if (!fits(column.type(), one)) {
        misfits.add("column %s is %s, want %s".formatted(name, one.typeName(), want));
      }
    }
    if (!missing.isEmpty()) {
      misfits.add("it lacks the columns " + String.join(", ", missing));
    }
    others.values().stream()
        .filter(Found::required)
        .forEach(
            one ->
                misfits.add(
                    "column %s is NOT NULL, want a default, because the sink does not fill it"
                        .formatted(Session.quoted(one.name()))));
    // The primary key of a partitioned table must include the columns that divide it.
    List<String> primaryKey = primaryKey(session, table);
    if (!primaryKey.contains(Rows.ID)) {
      misfits.add("its primary key is %s, want one with %s".formatted(primaryKey, Rows.ID));
    }
    return misfits;
  }

  static List<String> primaryKey(Session session, String table) throws SQLException {
    return Session.all(
        session.connection.getMetaData().getPrimaryKeys(null, session.schema(), table),
        row -> row.getString("COLUMN_NAME"));
  }

  private static boolean fits(Column.Type type, Found found) {
    boolean text = found.type() == Types.VARCHAR || found.type() == Types.LONGVARCHAR;
    return switch (type) {
      case NAME -> text && found.size() >= NAME_CHARS;
      case TEXT -> text || found.type() == Types.CLOB || found.isJson();
      case INTEGER -> found.type() == Types.BIGINT;
      case DECIMAL ->
          Set.of(Types.NUMERIC, Types.DECIMAL, Types.BIGINT, Types.INTEGER).contains(found.type());
      case TIME ->
          (found.type() == Types.TIMESTAMP_WITH_TIMEZONE || found.typeName().equals("timestamptz"))
              && found.scale() >= MICROSECOND_DIGITS;
      case BYTES ->
          found.typeName().equals("bytea")
              || Set.of(Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB).contains(found.type());
    };
  }
}
