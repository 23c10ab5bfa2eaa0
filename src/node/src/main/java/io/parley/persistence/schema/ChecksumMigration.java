package io.parley.persistence.schema;

import io.parley.crdt.Origin;
import io.parley.merkle.SetHash;
import io.parley.persistence.cell.CellRow;
import io.parley.persistence.log.OriginKey;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.jspecify.annotations.Nullable;

/**
 * Gives each named cell a checksum. If an origin's cells do not add up to its hash, any of them may
 * be wrong, so they get none and count as damaged until a peer confirms them.
 *
 * <p>Like {@link CellMigration}, it can run again after any failure, and commits by itself.
 */
final class ChecksumMigration implements JavaMigration {
  /** Rows in memory at once; each may hold the largest value. */
  private static final int PAGE = 32;

  @Override
  public MigrationVersion getVersion() {
    return MigrationVersion.fromVersion("11");
  }

  @Override
  public String getDescription() {
    return "checksums of cells";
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
      statement.execute("alter table parley_cell add column if not exists checksum bytea");
      statement.setFetchSize(PAGE);
      try (ResultSet origins =
          statement.executeQuery(
              "select origin_no, node, incarnation, set_hash from parley_origin")) {
        while (origins.next()) {
          int number = origins.getInt(1);
          SetHash hash =
              addChecksums(
                  connection, number, new Origin(origins.getString(2), origins.getLong(3)));
          if (!Arrays.equals(hash.encode(), origins.getBytes(4))) {
            removeChecksums(connection, number);
          }
        }
      }
    }
    connection.commit();
  }

  /** Returns the hash of the cells that got one. */
  private static SetHash addChecksums(Connection connection, int number, Origin origin)
      throws SQLException {
    SetHash.Accumulator hash = SetHash.empty().accumulate();
    try (PreparedStatement update =
        connection.prepareStatement("update parley_cell set checksum = ? where id = ?")) {
      List<CellRow> rows = page(connection, OriginKey.of(number, 0));
      while (!rows.isEmpty()) {
        for (CellRow row : rows) {
          Optional<NamedCell> cell = row.unchecked(origin);
          cell.filter(NamedCell::live).ifPresent(live -> hash.add(live.canonical()));
          update.setBytes(1, cell.map(one -> new CellRow(number, one).checksum).orElse(null));
          update.setLong(2, row.id);
          update.addBatch();
        }
        update.executeBatch();
        rows = page(connection, rows.get(rows.size() - 1).id);
      }
    }
    return hash.toSetHash();
  }

  /** Reads the next rows after an id, within that id's origin. Empty at the origin's end. */
  static List<CellRow> page(Connection connection, long after) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            "select "
                + CellRow.COLUMNS
                + " from parley_cell where id > ? and id <= ? order by id fetch first "
                + PAGE
                + " rows only")) {
      select.setLong(1, after);
      select.setLong(2, OriginKey.of(OriginKey.originNo(after), Limits.MAX_VERSION));
      List<CellRow> page = new ArrayList<>();
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          page.add(new CellRow(rows));
        }
      }
      return page;
    }
  }

  private static void removeChecksums(Connection connection, int number) throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement(
            "update parley_cell set checksum = null where id > ? and id <= ?")) {
      update.setLong(1, OriginKey.of(number, 0));
      update.setLong(2, OriginKey.of(number, Limits.MAX_VERSION));
      update.executeUpdate();
    }
  }
}
