package io.parley.persistence.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.resource.LoadableResource;
import org.jspecify.annotations.Nullable;

/** Brings the database's schema up to date, before anything else reads or writes it. */
public final class Migration {
  /** Where Flyway records what it ran. */
  public static final String TABLE = "parley_schema_history";

  /**
   * The scripts, listed by name. Listing a folder through a class loader differs between servers,
   * but lookup by name does not. The missing numbers are the migrations in Java, such as {@link
   * CellMigration}.
   */
  public static final List<String> SCRIPTS =
      List.of(
          "V1__log_counters_registers.sql",
          "V2__checkpoints.sql",
          "V3__limits.sql",
          "V4__names_in_code_points.sql",
          "V5__access.sql",
          "V6__usage.sql",
          "V7__cells.sql",
          "V9__old_cells.sql",
          "V10__events.sql",
          "V12__log_starts.sql",
          "V13__streams.sql",
          "V15__heads.sql",
          "V16__local_records.sql",
          "V17__pruning.sql",
          "V18__expiry.sql",
          "V20__cut_identities.sql",
          "V21__producers.sql",
          "V22__views.sql",
          "V23__segments.sql",
          "V24__entry_blocks.sql",
          "V25__lookup.sql",
          "V26__views_in_segments.sql",
          "V28__checkpoint_series.sql");

  private static final String FOLDER = "db/migration/";

  /** This migration and all later ones can run again after a failure in the middle. */
  private static final String REPEATABLE_FROM = "7";

  private Migration() {}

  /**
   * Runs the scripts that this database has not seen, each in a transaction of its own. Leaves no
   * thread or connection behind.
   *
   * @param dataSource hands out connections outside any transaction
   * @throws org.flywaydb.core.api.FlywayException if one fails, or the schema is another version's
   */
  public static void run(DataSource dataSource) {
    run(dataSource, "latest");
  }

  /**
   * Stops at a version.
   *
   * @param version the last one whose script is run
   */
  public static void run(DataSource dataSource, String version) {
    Flyway flyway = flyway(dataSource, version);
    for (MigrationInfo failed : flyway.info().applied()) {
      if (failed.getState().isFailed() && failed.getVersion().isAtLeast(REPEATABLE_FROM)) {
        forget(dataSource, failed);
      }
    }
    flyway.migrate();
  }

  /**
   * Deletes a failed migration's record so that it runs again. Without transactional DDL, the
   * failure would be permanent.
   */
  private static void forget(DataSource dataSource, MigrationInfo failed) {
    try (Connection connection = dataSource.getConnection();
        PreparedStatement delete =
            connection.prepareStatement("delete from \"" + TABLE + "\" where \"version\" = ?")) {
      delete.setString(1, failed.getVersion().getVersion());
      delete.executeUpdate();
    } catch (SQLException e) {
      throw new FlywayException("The failed migration " + failed.getVersion() + " stays", e);
    }
  }

  private static Flyway flyway(DataSource dataSource, String version) {
    return Flyway.configure(Migration.class.getClassLoader())
        .dataSource(dataSource)
        .table(TABLE)
        .target(version)
        .resourceProvider(new Scripts())
        .javaMigrationClassProvider(List::of)
        .javaMigrations(
            new CellMigration(),
            new ChecksumMigration(),
            new StreamMigration(),
            new UserMigration(),
            new ElementIndexMigration())
        // Accepts a schema that has tables but no history. Version 0 lets every script run on it.
        .baselineOnMigrate(true)
        .baselineVersion("0")
        // By default, Flyway lets an older version run on a newer one's schema.
        .ignoreMigrationPatterns(new String[0])
        .load();
  }

  private static final class Scripts implements ResourceProvider {
    @Override
    public @Nullable LoadableResource getResource(String name) {
      return SCRIPTS.stream()
          .filter(script -> name.equals(script) || name.equals(FOLDER + script))
          .findFirst()
          .map(Script::new)
          .orElse(null);
    }

    @Override
    public Collection<LoadableResource> getResources(String prefix, String[] suffixes) {
      return SCRIPTS.stream()
          .filter(script -> script.startsWith(prefix))
          .filter(script -> List.of(suffixes).stream().anyMatch(script::endsWith))
          .map(script -> (LoadableResource) new Script(script))
          .toList();
    }
  }

  private static final class Script extends LoadableResource {
    private final String name;

    Script(String name) {
      this.name = name;
    }

    @Override
    public Reader read() {
      try (InputStream in = Migration.class.getResourceAsStream("/" + FOLDER + name)) {
        return new StringReader(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public String getAbsolutePath() {
      return FOLDER + name;
    }

    @Override
    public String getAbsolutePathOnDisk() {
      return FOLDER + name;
    }

    @Override
    public String getFilename() {
      return name;
    }

    @Override
    public String getRelativePath() {
      return name;
    }
  }
}
