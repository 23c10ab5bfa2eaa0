package io.parley.client.internal.outbox;

import io.parley.client.Outbox;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;

/**
 * The SQL for the table {@code parley_outbox}, in which an {@link Outbox} keeps its writes. The
 * column {@code node} holds a row's <b>claim</b>, which says where it is being sent; see {@link
 * OutboxSender} and {@link OrderedClaim}. The column {@code refused} holds the reason why a row is
 * no longer sent. Several servers may use the table at once, so a claim changes only if the row
 * still has the expected one. Thread-safe.
 *
 * <p>A parameter {@code node} is such a claim. A limit of 0 rows means no limit, as in JDBC. The
 * queries order by {@code node} too, although it is constant in them, so that their order is that
 * of the table's index.
 */
public record OutboxTable(DataSource database) {
  /** One read loads at most this many payload bytes, plus one more payload. */
  private static final int MAX_BYTES = 4 << 20;

  /** The width of the column {@code refused}, in characters. */
  private static final int MAX_REASON = 1000;

  /** Inserts a row. If it would be committed at once, {@code onAutoCommit} runs first. */
  public static void add(Connection connection, OutboxRow row, Runnable onAutoCommit)
      throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO parley_outbox (id, written, media_type, payload, node) VALUES (?, ?, ?, ?, ?)")) {
      // Only now, because some pools join the transaction with the first statement.
      if (connection.getAutoCommit()) {
        onAutoCommit.run();
      }
      insert.setString(1, row.id());
      insert.setLong(2, row.written());
      insert.setString(3, row.mediaType());
      insert.setBytes(4, row.payload());
      insert.setString(5, row.firstClaim());
      insert.executeUpdate();
    }
  }

  /** The ids of the oldest unclaimed rows. */
  List<String> free(int max) throws SQLException {
    return texts("SELECT id FROM parley_outbox WHERE node IS NULL ORDER BY node, written", max);
  }

  /** The ids of the oldest rows with this claim that were written before a time. */
  List<String> ids(String node, long before, int max) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement select =
            uncached(
                connection,
                "SELECT id FROM parley_outbox WHERE node = ? AND written < ? AND refused IS NULL ORDER BY node, written")) {
      select.setString(1, node);
      select.setLong(2, before);
      select.setMaxRows(max);
      return texts(select);
    }
  }

  /** The nodes that rows are claimed for. */
  public List<String> nodes() throws SQLException {
    return texts(
        "SELECT DISTINCT node FROM parley_outbox WHERE node IS NOT NULL AND refused IS NULL", 0);
  }

  /**
   * When the oldest row with each claim was written, as of one moment. Rows without a claim have an
   * empty one.
   */
  Map<String, Long> oldestByClaim() throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement select =
            uncached(
                connection,
                "SELECT node, min(written) FROM parley_outbox WHERE refused IS NULL GROUP BY node");
        ResultSet rows = select.executeQuery()) {
      Map<String, Long> oldest = new HashMap<>();
      while (rows.next()) {
        oldest.put(Objects.toString(rows.getString(1), ""), rows.getLong(2));
      }
      return oldest;
    }
  }

  /**
   * The oldest rows with a claim, as of one moment. The same rows always come in the same order.
   */
  List<OutboxRow> oldest(String node, int max, int maxBytes) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement select =
            uncached(
                connection,
                "SELECT id, written, media_type, payload FROM parley_outbox WHERE node = ? AND refused IS NULL ORDER BY node, written")) {
      select.setString(1, node);
      select.setMaxRows(max);
      List<OutboxRow> rows = new ArrayList<>();
      try (ResultSet row = select.executeQuery()) {
        for (long bytes = 0;
            bytes < maxBytes && row.next();
            bytes += rows.get(rows.size() - 1).payload().length) {
          rows.add(
              new OutboxRow(row.getString(1), row.getLong(2), row.getString(3), row.getBytes(4)));
        }
      }
      rows.sort(Comparator.comparingLong(OutboxRow::written).thenComparing(OutboxRow::id));
      return rows;
    }
  }

  /** Some of the reasons why rows were refused. */
  public List<String> refusals(int max) throws SQLException {
    return texts("SELECT DISTINCT refused FROM parley_outbox WHERE refused IS NOT NULL", max);
  }

  /** How many rows only this node may get. */
  long claimed(String node) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement select =
            uncached(
                connection,
                "SELECT count(*) FROM parley_outbox WHERE node = ? AND refused IS NULL")) {
      select.setString(1, node);
      return Long.parseLong(texts(select).get(0));
    }
  }

  /** A node's oldest rows, except those in {@code without}. */
  List<OutboxRow> of(String node, Set<String> without, int max) throws SQLException {
    List<String> ids = ids(node, Long.MAX_VALUE, without.size() + max);
    try (Connection connection = database.getConnection();
        PreparedStatement one =
            connection.prepareStatement(
                "SELECT media_type, payload, written FROM parley_outbox WHERE id = ?")) {

      List<OutboxRow> rows = new ArrayList<>();
      int bytes = 0;
      for (String id : ids) {
        if (without.contains(id)) {
          continue;
        }
        one.setString(1, id);
        try (ResultSet row = one.executeQuery()) {
          // Another sender may have removed it.
          if (row.next()) {
            byte[] payload = row.getBytes(2);
            rows.add(new OutboxRow(id, row.getLong(3), row.getString(1), payload));
            bytes += payload.length;
          }
        }
        if (rows.size() == max || bytes > MAX_BYTES) {
          break;
        }
      }
      return rows;
    }
  }

  /** Claims rows for a node, unless another sender has claimed them meanwhile. */
  void claim(Collection<String> ids, String node) throws SQLException {
    change("UPDATE parley_outbox SET node = ? WHERE id = ? AND node IS NULL", ids, node);
  }

  /** Replaces the claim of those of these rows that still have it. */
  void move(Collection<String> ids, String before, String after) throws SQLException {
    change("UPDATE parley_outbox SET node = ? WHERE node = ? AND id = ?", ids, after, before);
  }

  /** Replaces a claim in all rows that still have it. */
  public void reclaim(String before, String after) throws SQLException {
    change("UPDATE parley_outbox SET node = ? WHERE node = ?", List.of(before), after);
  }

  /**
   * As {@link #move}, in one statement, which a crash cannot divide. Returns the number of rows.
   */
  int moveTogether(List<String> ids, String before, String after) throws SQLException {
    return changeTogether(
        "UPDATE parley_outbox SET node = ? WHERE node = ? AND refused IS NULL AND",
        ids,
        after,
        before);
  }

  void removeTogether(List<String> ids) throws SQLException {
    changeTogether("DELETE FROM parley_outbox WHERE", ids);
  }

  private int changeTogether(String start, List<String> ids, String... values) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement change =
            connection.prepareStatement(start + " id IN (?" + ",?".repeat(ids.size() - 1) + ")")) {
      for (int i = 0; i < values.length + ids.size(); i++) {
        change.setString(i + 1, i < values.length ? values[i] : ids.get(i - values.length));
      }
      int changed = change.executeUpdate();
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
      return changed;
    }
  }

  /** Marks a row as refused. */
  void refuse(String id, String reason) throws SQLException {
    change("UPDATE parley_outbox SET refused = ? WHERE id = ?", List.of(id), storable(reason));
  }

  /** Marks the rows of a claim as refused, and gives them the claim for a later attempt. */
  void refuseAll(String before, String after, String reason) throws SQLException {
    change(
        "UPDATE parley_outbox SET refused = ?, node = ? WHERE node = ?",
        List.of(before),
        storable(reason),
        after);
  }

  private static String storable(String reason) {
    // Some databases reject some characters, and the reason may quote the payload.
    String plain = reason.replaceAll("[^ -~]", "?");
    return plain.substring(0, Math.min(plain.length(), MAX_REASON));
  }

  void remove(Collection<String> ids) throws SQLException {
    change("DELETE FROM parley_outbox WHERE id = ?", ids);
  }

  /** Runs a statement once for each id, which is its last parameter, after the {@code values}. */
  private void change(String statement, Collection<String> ids, String... values)
      throws SQLException {
    if (ids.isEmpty()) {
      return;
    }
    try (Connection connection = database.getConnection();
        PreparedStatement change = connection.prepareStatement(statement)) {
      // Use a fixed order, because another sender may lock the same rows.
      for (String id : new TreeSet<>(ids)) {
        int index = 1;
        for (String value : values) {
          change.setString(index++, value);
        }
        change.setString(index, id);
        change.addBatch();
      }
      change.executeBatch();
      if (!connection.getAutoCommit()) {
        connection.commit();
      }
    }
  }

  private List<String> texts(String select, int max) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement statement = uncached(connection, select)) {
      statement.setMaxRows(max);
      return texts(statement);
    }
  }

  private static List<String> texts(PreparedStatement select) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        texts.add(rows.getString(1));
      }
    }
    return texts;
  }

  /**
   * Prepares a query with an extra condition that excludes no row, but has a new parameter each
   * time. Without it, H2 2.2 repeats a query's last result even after a commit. The parameter comes
   * last, and is negative, which no row's {@code written} is. The query must have a {@code WHERE}.
   */
  private static PreparedStatement uncached(Connection connection, String select)
      throws SQLException {
    String sql = select.replaceFirst(" (ORDER|GROUP) BY|$", " AND written <> ?$0");
    PreparedStatement statement = connection.prepareStatement(sql);
    statement.setLong(
        (int) sql.chars().filter(c -> c == '?').count(), System.nanoTime() | Long.MIN_VALUE);
    return statement;
  }
}
