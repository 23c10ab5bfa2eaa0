package io.parley.app.sink.service.sql;

import static io.parley.app.sink.service.sql.Session.quoted;

import io.parley.app.sink.Message;
import io.parley.app.view.EventTime;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;

/**
 * Deletes the rows that a site's erasure covers although their entries have expired here. Such an
 * erasure names a key or an id, and its scope names the site and a span of time.
 *
 * <p>For example, Berlin erases its sale 17, which it wrote on Monday at 10:00. The entry has
 * expired at headquarters, so only the table can say which row is meant. Berlin may have used the
 * id 17 again on Tuesday, so a row must have both the id and Monday's time. If rows have the id and
 * none has the time, they all stay, and the caller raises a doubt.
 */
record SiteRows(Table table, ErasureCell erasure, Provenance.Scope scope) {
  /** A row's primary key, and one more of its columns. */
  private record Found(String id, String value) {}

  /**
   * Deletes the covered rows. Returns false if rows with the erased id remain, and it is unclear
   * whether one of them is meant.
   */
  boolean delete() throws SQLException {
    List<Found> rows = scope.ofEntry() ? withIdAtTime() : withKey();
    if (rows.isEmpty() && scope.ofEntry()) {
      // A view's time column holds the event's own time, so the time of the first write is tried
      // next. The id alone is not enough, even for a single row. That row may be another event's,
      // because the erased entry may never have had one, or this erasure may have been applied
      // before.
      rows =
          withIdBetween(
              scope.from(), scope.to(), "%s = %s".formatted(table.firstWritten(), scope.time()));
      if (rows.isEmpty()) {
        // If no row may be the entry's, there is nothing to erase and nothing to doubt.
        return withIdBetween(scope.from(), scope.to(), "TRUE").isEmpty() && !mayLieOutsideSpan();
      }
    }
    table.delete(rows.stream().map(Found::id).toList());
    return true;
  }

  /**
   * Whether the entry's row may lie outside the scope's span: after it because the link was down,
   * or before it because the site's clock was ahead when it wrote the entry. A row that names its
   * original needs no span, because the link finds it by that and erases it separately.
   */
  private boolean mayLieOutsideSpan() throws SQLException {
    String unnamed = quoted(Rows.ORIGINAL) + " IS NULL";
    return !withIdBetween(0, scope.latestEnd(erasure.absence().time()), unnamed).isEmpty();
  }

  /** The site's rows with the erased key that were first written before the scope's end. */
  private List<Found> withKey() throws SQLException {
    String where = "%s = ? AND %s < ?".formatted(quoted(Rows.KEY_HASH), table.firstWritten());
    return find(Rows.STREAM, where, scope.site(), erasure.target().hex(), scope.to()).stream()
        .filter(row -> coversStream(row.value()))
        .toList();
  }

  private boolean coversStream(String stream) {
    return !Patterns.anyCovers(erasure.except(), stream)
        && (erasure.stream() == null || stream.equals(erasure.stream()));
  }

  /**
   * The site's rows with the erased id whose time column equals the time at which the site wrote
   * the entry.
   */
  private List<Found> withIdAtTime() throws SQLException {
    String stream = Objects.requireNonNull(erasure.stream());
    if (!coversStream(stream)) {
      return List.of();
    }
    OffsetDateTime written = EventTime.instant(scope.time()).atOffset(ZoneOffset.UTC);
    String atTime = quoted(Rows.TIME) + " = ?";
    // The primary key of a whole entry depends on its content.
    if (table.hasWholeEntries()) {
      List<Found> whole =
          find("id", atTime, scope.site(), written).stream()
              .filter(row -> Identity.of(row.value()).hash(stream).equals(erasure.target()))
              .toList();
      // The row of a replacement is found like a view's.
      if (!whole.isEmpty()) {
        return whole;
      }
    }
    return find(Rows.STREAM, idCondition(stream) + " AND " + atTime, scope.site(), written);
  }

  /**
   * The site's rows with the erased id that were appended from {@code start} until {@code end}, and
   * meet a condition in SQL.
   */
  private List<Found> withIdBetween(long start, long end, String condition) throws SQLException {
    String stream = Objects.requireNonNull(erasure.stream());
    if (!coversStream(stream)) {
      return List.of();
    }
    String where =
        "%1$s AND %2$s >= ? AND %2$s < ? AND %3$s"
            .formatted(idCondition(stream), quoted(Rows.APPENDED), condition);
    return find(Rows.STREAM, where, scope.site(), start, end);
  }

  private String idCondition(String stream) throws SQLException {
    return table.idBeginsWith(Message.idInView(erasure.target(), stream));
  }

  /**
   * The site's rows that meet a condition in SQL, and have a value in a column.
   *
   * @param column the one to return as {@link Found#value}
   * @param values the site, and then the condition's parameters
   */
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
