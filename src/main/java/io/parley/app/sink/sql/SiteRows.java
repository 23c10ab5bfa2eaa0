package io.parley.app.sink.sql;

import static io.parley.app.sink.sql.Session.quoted;

import io.parley.app.sink.Message;
import io.parley.app.view.EventTime;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.internal.Patterns;
import io.parley.replica.internal.Provenance;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;

/** The rows that a site's erasure reaches although the log no longer has their entries. */
record SiteRows(Table table, ErasureCell erasure, Provenance.Scope scope) {
  /** A row's primary key, and one more of its columns. */
  private record Found(String id, String value) {}

  void delete() throws SQLException {
    for (Found row : scope.ofEntry() ? ofEntry() : ofKey()) {
      table.delete(row.id());
    }
  }

  private List<Found> ofKey() throws SQLException {
    String where = "%s = ? AND %s < ?".formatted(quoted(Rows.KEY_HASH), table.firstWritten());
    return find(Rows.STREAM, where, scope.site(), erasure.target().hex(), scope.to()).stream()
        .filter(row -> allows(row.value()))
        .toList();
  }

  private boolean allows(String stream) {
    return !Patterns.anyCovers(erasure.except(), stream)
        && (erasure.stream() == null || stream.equals(erasure.stream()));
  }

  private List<Found> ofEntry() throws SQLException {
    String stream = Objects.requireNonNull(erasure.stream());
    if (!allows(stream)) {
      return List.of();
    }
    OffsetDateTime written = EventTime.instant(scope.time()).atOffset(ZoneOffset.UTC);
    String atTime = quoted(Rows.TIME) + " = ?";
    // Only a table of whole entries has a column of bytes. Its primary key depends on the content.
    if (table.columns().stream().anyMatch(column -> column.type() == Column.Type.BYTES)) {
      List<Found> whole =
          find("id", atTime, scope.site(), written).stream()
              .filter(row -> Identity.of(row.value()).hash(stream).equals(erasure.target()))
              .toList();
      // The row of a replacement is found like a view's.
      if (!whole.isEmpty()) {
        return whole;
      }
    }
    String id = Message.idInView(erasure.target(), stream);
    String ofId = "%1$s BETWEEN ? AND ? AND %1$s LIKE ? AND ".formatted(quoted(Rows.ID));
    List<Found> exact =
        find(Rows.STREAM, ofId + atTime, scope.site(), id, id + "g", id + "%", written);
    if (!exact.isEmpty()) {
      return exact;
    }
    // The view reads its own time. Of several events with this id, nothing says which is meant.
    List<Found> near =
        find(
            Rows.STREAM,
            ofId + "%1$s >= ? AND %1$s < ?".formatted(quoted(Rows.APPENDED)),
            scope.site(),
            id,
            id + "g",
            id + "%",
            scope.from(),
            scope.to());
    return near.size() == 1 ? near : List.of();
  }

  /** The first of the values is the site. */
  private List<Found> find(String column, String where, Object... values) throws SQLException {
    return table
        .session()
        .query(
            "SELECT %1$s, %2$s FROM %3$s WHERE %4$s = ? AND %2$s IS NOT NULL AND %5$s"
                .formatted(
                    quoted(Rows.ID), quoted(column), table.target(), quoted(Rows.SITE), where),
            row -> new Found(row.getString(1), row.getString(2)),
            values);
  }
}
