package io.parley.persistence.schema;

import io.parley.merkle.Frontier;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.Limits;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the existing entries, which all belong to the default stream: one run and one row of
 * totals for each origin. A run is a range of consecutive entries of one stream, and an origin's
 * last run is open-ended. The size of a damaged entry is unknown, and is left for its repair.
 *
 * <p>Like {@link CellMigration}, it can run again after any failure, and commits by itself.
 */
final class StreamMigration implements JavaMigration {
  /** The number of the default stream within each origin, which has no other stream yet. */
  private static final int STREAM_NO = 1;

  private static final int PAGE = 16_384;

  @Override
  public MigrationVersion getVersion() {
    return MigrationVersion.fromVersion("14");
  }

  @Override
  public String getDescription() {
    return "index of the default stream";
  }

  @Override
  public @Nullable Integer getChecksum() {
    return null;
  }

  @Override
  public boolean canExecuteInTransaction() {
    return true;
  }

  @Override
  public void migrate(Context context) throws SQLException {
    Connection connection = context.getConnection();
    try (var statement = connection.createStatement()) {
      for (String table : List.of("parley_stream", "parley_stream_run", "parley_unsized_entry")) {
        statement.execute("delete from " + table);
      }
      try (ResultSet origins =
          statement.executeQuery(
              "select o.origin_no, coalesce(s.first_sequence, 0), o.frontier, o.stamp"
                  + " from parley_origin o left join parley_log_start s on s.origin_no = o.origin_no")) {
        while (origins.next()) {
          long first = OriginKey.of(origins.getInt(1), origins.getLong(2));
          long end = OriginKey.of(origins.getInt(1), Frontier.decode(origins.getBytes(3)).size());
          if (first < end) {
            index(connection, first, end, origins.getLong(4));
          }
        }
      }
    }
    connection.commit();
  }

  /**
   * Writes the run and the totals for one origin's entries with ids in [{@code first}, {@code
   * end}).
   *
   * @param fallback stands in for the timestamp of a missing row
   */
  private static void index(Connection connection, long first, long end, long fallback)
      throws SQLException {
    int originNo = OriginKey.originNo(first);
    long bytes = 0;
    for (long from = first; from < end; from += PAGE) {
      bytes += bytes(connection, from, Math.min(end, from + PAGE));
    }
    Statements.update(
        connection,
        "insert into parley_stream_run (last_id, first_id, stream_no) values (?, ?, ?)",
        OriginKey.of(originNo, Limits.MAX_VERSION),
        first,
        STREAM_NO);
    Statements.update(
        connection,
        "insert into parley_stream (id, name, entries, size_bytes, first_id, first_stamp, last_id, last_stamp)"
            + " values (?, ?, ?, ?"
            + ", ?, coalesce((select stamp from parley_entry where id = ?), ?)".repeat(2)
            + ")",
        OriginKey.of(originNo, STREAM_NO),
        Entry.DEFAULT_STREAM,
        end - first,
        bytes,
        first,
        first,
        fallback,
        end - 1,
        end - 1,
        fallback);
  }

  /**
   * Adds up the payload sizes in a range of ids. An entry that is missing, or whose payload has
   * another size than its row says, is noted in {@code parley_unsized_entry} instead.
   */
  private static long bytes(Connection connection, long from, long to) throws SQLException {
    long bytes = 0;
    BitSet unsized = new BitSet();
    unsized.set(0, (int) (to - from));
    try (PreparedStatement select =
        connection.prepareStatement(
            "select id, size_bytes from parley_entry"
                + " where id >= ? and id < ? and size_bytes = octet_length(payload)")) {
      select.setLong(1, from);
      select.setLong(2, to);
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          unsized.clear((int) (rows.getLong(1) - from));
          bytes += rows.getInt(2);
        }
      }
    }
    for (int offset : unsized.stream().toArray()) {
      Statements.update(
          connection, "insert into parley_unsized_entry (id) values (?)", from + offset);
    }
    return bytes;
  }
}
