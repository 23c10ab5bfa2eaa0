package io.parley.app.sink.service.sql;

import io.parley.app.view.EventTime;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.Stamp;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A row as it was read from a sink's table, with only the columns that the sink fills. Other
 * programs may have changed any of them, so the accessors tolerate invalid values.
 */
record Stored(Map<String, @Nullable Object> values) {
  /** A value of a JSON column, which the database has formatted in its own way. */
  private record Json(String text) {}

  static Stored read(ResultSet row, List<Column> columns, Map<String, Schema.Found> found)
      throws SQLException {
    Map<String, @Nullable Object> values = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      Column column = columns.get(i);
      Object value =
          switch (column.type()) {
            case NAME, TEXT -> row.getString(i + 1);
            case INTEGER -> row.getObject(i + 1, Long.class);
            case DECIMAL -> row.getBigDecimal(i + 1);
            case TIME -> row.getObject(i + 1, OffsetDateTime.class);
            case BYTES -> row.getBytes(i + 1);
          };
      boolean json = Objects.requireNonNull(found.get(column.name())).isJson();
      values.put(column.name(), json && value != null ? new Json(value.toString()) : value);
    }
    return new Stored(values);
  }

  /** The row that the sink would write. */
  static Stored of(Rows.Source source, List<Column> columns) {
    Map<String, @Nullable Object> values = new HashMap<>();
    columns.forEach(column -> values.put(column.name(), column.value().apply(source)));
    return new Stored(values);
  }

  String id() {
    return String.valueOf(values.get(Rows.ID));
  }

  long number(String column) {
    return values.get(column) instanceof Long number ? number : 0;
  }

  @Nullable String text(String column) {
    return values.get(column) instanceof String text ? text : null;
  }

  /** The identity in the row of a whole entry. Empty if it has none that is valid. */
  Optional<Identity> identity() {
    try {
      return Optional.of(new Identity(text("id"), text("source"), number("source_sequence")));
    } catch (InvalidInputException e) {
      return Optional.empty();
    }
  }

  /** Empty if it is detached, or another program has changed what names its entry. */
  Optional<Stamp> stamp() {
    try {
      return isDetached()
          ? Optional.empty()
          : Optional.of(
              new Stamp(
                  Origin.parse(String.valueOf(text(Rows.ORIGIN))),
                  number(Rows.VERSION),
                  number(Rows.APPENDED)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  Optional<EntryRef> ref() {
    return stamp().map(stamp -> new EntryRef(stamp.origin(), stamp.version()));
  }

  /** Its entry and the time of its event, by which a view finds its own row. */
  Optional<Map.Entry<Stamp, Long>> position() {
    return values.get(Rows.TIME) instanceof OffsetDateTime time
            && time.toInstant().isAfter(EventTime.instant(EventTime.MIN - 1))
            && time.toInstant().isBefore(EventTime.instant(EventTime.MAX))
        ? stamp().map(stamp -> Map.entry(stamp, EventTime.micros(time.toInstant())))
        : Optional.empty();
  }

  boolean hasExpired(RemovalSet removals) {
    return ref()
        .filter(ref -> removals.expiries().covers(ref, String.valueOf(text(Rows.STREAM))))
        .isPresent();
  }

  /** Whether the log is known not to have its entry; see {@link Table#LOST}. */
  boolean isDetached() {
    return number(Rows.VERSION) <= Table.LOST;
  }

  /** The names of those of the given columns in which the two rows differ. */
  List<String> differences(Stored other, List<String> columns) {
    return columns.stream()
        .filter(column -> !isSame(values.get(column), other.values.get(column)))
        .toList();
  }

  private static boolean isSame(@Nullable Object stored, @Nullable Object wanted) {
    if (stored instanceof BigDecimal one && wanted instanceof BigDecimal other) {
      return one.compareTo(other) == 0;
    }
    if (stored instanceof OffsetDateTime one && wanted instanceof OffsetDateTime other) {
      return one.isEqual(other);
    }
    if (stored instanceof Json one && wanted instanceof String other) {
      Function<String, String> bare = text -> text.replaceAll("\\s", "");
      return bare.apply(one.text()).equals(bare.apply(other));
    }
    return Objects.deepEquals(stored, wanted)
        || (wanted instanceof String text && withoutNul(text).equals(stored));
  }

  /** PostgreSQL's text cannot hold U+0000, so its tables have U+FFFD instead. */
  static String withoutNul(String text) {
    return text.replace('\0', '\uFFFD');
  }
}
