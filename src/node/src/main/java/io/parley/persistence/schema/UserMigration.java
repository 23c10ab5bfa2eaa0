package io.parley.persistence.schema;

import io.parley.crdt.Origin;
import io.parley.merkle.SetHash;
import io.parley.persistence.cell.CellRow;
import io.parley.persistence.log.OriginKey;
import io.parley.replica.NamedCell;
import io.parley.replica.UserCell;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.jspecify.annotations.Nullable;

/**
 * Recomputes the hash of each origin that has written users. Before schema version 19, that hash
 * covered a user's password hash. Now it covers the redacted form ({@link UserCell#canonical}),
 * which has only a digest of it.
 *
 * <p>It can run again: an origin that is already converted no longer has the old hash, so {@link
 * #rehash} leaves it alone.
 */
final class UserMigration implements JavaMigration {
  @Override
  public MigrationVersion getVersion() {
    return MigrationVersion.fromVersion("19");
  }

  @Override
  public String getDescription() {
    return "hashes of users";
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
      Set<Integer> withUsers = new HashSet<>();
      try (ResultSet users =
          statement.executeQuery(
              "select id from parley_cell where kind = " + UserCell.KIND.tag())) {
        while (users.next()) {
          withUsers.add(OriginKey.originNo(users.getLong(1)));
        }
      }
      try (ResultSet origins =
          statement.executeQuery("select origin_no, node, incarnation from parley_origin")) {
        while (origins.next()) {
          if (withUsers.contains(origins.getInt(1))) {
            rehash(
                connection,
                origins.getInt(1),
                new Origin(origins.getString(2), origins.getLong(3)));
          }
        }
      }
    }
  }

  /**
   * Replaces an origin's hash, but only if the stored one is what its rows give in the old form.
   * Otherwise a row is damaged or missing, and a fresh hash would hide that.
   */
  private static void rehash(Connection connection, int number, Origin origin) throws SQLException {
    SetHash.Accumulator before = SetHash.empty().accumulate();
    SetHash.Accumulator after = SetHash.empty().accumulate();
    List<CellRow> rows = ChecksumMigration.page(connection, OriginKey.of(number, 0));
    while (!rows.isEmpty()) {
      for (CellRow row : rows) {
        NamedCell cell = row.intact(origin).orElse(null);
        if (cell != null && cell.live()) {
          before.add(cell instanceof UserCell user ? user.unredactedCanonical() : cell.canonical());
          after.add(cell.canonical());
        }
      }
      rows = ChecksumMigration.page(connection, rows.get(rows.size() - 1).id);
    }
    try (PreparedStatement update =
        connection.prepareStatement(
            "update parley_origin set set_hash = ? where origin_no = ? and set_hash = ?")) {
      update.setBytes(1, after.toSetHash().encode());
      update.setInt(2, number);
      update.setBytes(3, before.toSetHash().encode());
      update.executeUpdate();
    }
  }
}
