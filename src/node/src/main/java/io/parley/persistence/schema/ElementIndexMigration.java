package io.parley.persistence.schema;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the elements of sets and maps by their bytes, if the database sorts names by a language.
 * Otherwise the elements of one collection would not be adjacent in any index.
 */
final class ElementIndexMigration implements JavaMigration {
  @Override
  public MigrationVersion getVersion() {
    return MigrationVersion.fromVersion("27");
  }

  @Override
  public String getDescription() {
    return "index of sets and maps";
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
    try (var statement = context.getConnection().createStatement();
        ResultSet order = statement.executeQuery("select 'a' < 'B'")) {
      // In byte order, 'B' comes before 'a'. The kinds 36 and 37 are ElementCell.SET and MAP.
      if (order.next() && order.getBoolean(1)) {
        statement.execute(
            "create index if not exists parley_cell_element"
                + " on parley_cell (kind, (name collate \"C\")) where kind in (36, 37)");
      }
    }
  }
}
