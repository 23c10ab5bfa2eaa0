package io.parley.app.sink.service.sql;

import static io.parley.app.sink.service.sql.Session.quoted;

import io.parley.app.sink.Message;
import io.parley.merkle.Hash;
import io.parley.replica.EntryRef;
import io.parley.retention.internal.RowQuery;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches one sink's table for the rows of expired entries that an erasure covers, by the hashes
 * in their columns. It changes nothing.
 *
 * @param name the table's
 */
record RowSearch(String name, Rows rows) {
  /**
   * The only columns that a search reads, so that it still works on a table from which somebody has
   * dropped one of the view's columns.
   */
  private static final Set<String> READ =
      Set.of(
          Rows.STREAM,
          Rows.SITE,
          Rows.ORIGIN,
          Rows.VERSION,
          Rows.APPENDED,
          Rows.DIGEST,
          Rows.CONTENT,
          Rows.ORIGINAL,
          Rows.WRITTEN);

  private static final Set<String> IDENTITY = Set.of("id", "source", "source_sequence");

  List<RowQuery.Found> find(Session session, List<RowQuery> queries) throws SQLException {
    Map<String, Schema.Found> found = Schema.read(session, name);
    // There may be no table, or one that its sink has yet to open.
    if (!found.keySet().containsAll(Rows.IDENTIFYING)) {
      return List.of();
    }
    List<Column> columns =
        rows.columns.stream()
            .filter(
                one ->
                    READ.contains(one.name())
                        || (!rows.areOfView() && IDENTITY.contains(one.name())))
            .filter(one -> found.containsKey(one.name()))
            .toList();
    Table table = new Table(session, name, columns, found);
    List<RowQuery.Found> all = new ArrayList<>();
    for (RowQuery query : queries) {
      for (Stored row : withIdentity(table, query)) {
        if (matches(row, query)) {
          entryOf(row, query.stream()).ifPresent(all::add);
        }
      }
    }
    return Collections.unmodifiableList(all);
  }

  private List<Stored> withIdentity(Table table, RowQuery query) throws SQLException {
    List<Stored> byId = table.withIdBeginning(Message.idInView(query.identity(), query.stream()));
    if (rows.areOfView() || !byId.isEmpty()) {
      return byId;
    }
    // The primary key of a whole entry depends on its content, unless it is a replacement.
    List<Stored> near = new ArrayList<>(withHash(table, Rows.CONTENT, query.content()));
    near.addAll(withHash(table, Rows.ORIGINAL, query.original()));
    near.removeIf(row -> !hasIdentity(row, query));
    return near;
  }

  private static List<Stored> withHash(Table table, String column, @Nullable Hash hash)
      throws SQLException {
    return hash == null ? List.of() : table.select(quoted(column) + " = ?", hash.hex());
  }

  private static boolean hasIdentity(Stored row, RowQuery query) {
    // If another program has changed the row, its hash still says what it was.
    return row.identity()
        .map(one -> one.hash(query.stream()).equals(query.identity()))
        .orElse(true);
  }

  /**
   * Whether a row is the copy of the erased original itself, or has the same content and was first
   * written before the erasure.
   */
  private static boolean matches(Stored row, RowQuery query) {
    long appended = row.number(Rows.APPENDED);
    long written = row.number(Rows.WRITTEN);
    long first = written == 0 ? appended : Math.min(appended, written);
    return query.stream().equals(row.text(Rows.STREAM))
        && (query.site() == null || query.site().equals(row.text(Rows.SITE)))
        && (has(row, Rows.ORIGINAL, query.original())
            || (has(row, Rows.CONTENT, query.content()) && first < query.before()));
  }

  private static boolean has(Stored row, String column, @Nullable Hash hash) {
    return hash != null && hash.hex().equals(row.text(column));
  }

  /** Empty for a row whose entry the log has lost, which the sink reports. */
  private static Optional<RowQuery.Found> entryOf(Stored row, String stream) {
    String digest = row.text(Rows.DIGEST);
    if (digest == null || !digest.matches("[0-9a-f]{64}")) {
      return Optional.empty();
    }
    return row.stamp()
        .map(stamp -> new EntryRef(stamp.origin(), stamp.version()))
        .map(ref -> new RowQuery.Found(ref, Hash.parse(digest), stream));
  }
}
