package io.parley.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.postgres.PostgresServer;
import io.parley.run.shell.Sql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class LocalSinksTest {
  private static RunSettings given(Map<String, String> parameters) {
    Properties properties = new Properties();
    properties.putAll(parameters);
    return RunSettings.from(properties);
  }

  @Test
  void byDefaultThereIsALastingSecretAndNoTarget(@TempDir Path folder) throws Exception {
    Path secrets = folder.resolve("sink-secrets");
    assertEquals(
        Map.of("parley.sinks.secrets", secrets.toString()),
        new LocalSinks(given(Map.of()), folder, Map.of("DWH_USER", "ann")).settings());
    String secret = Files.readString(secrets.resolve("hook"));
    assertTrue(secret.matches("whsec_[A-Za-z0-9+/]{43}=\n"));

    new LocalSinks(given(Map.of()), folder, Map.of()).stop();
    assertEquals(secret, Files.readString(secrets.resolve("hook")));
  }

  @Test
  void theUsersDatabaseIsAllowedBesideTheUsersOwnSettings(@TempDir Path folder) throws Exception {
    String url = "jdbc:postgresql://127.0.0.1:1/reports";
    RunSettings run =
        given(
            Map.of(
                "parley.run.dwh", url,
                "parley.sinks.secrets", "mine",
                "parley.sinks.data-sources", "jdbc/other"));
    assertEquals(
        Map.of(
            "dwh.url", url,
            "dwh.user", "ann",
            "dwh.password", "of ann",
            "parley.sinks.data-sources", "jdbc/other,jdbc/dwh"),
        new LocalSinks(run, folder, Map.of("DWH_USER", "ann", "DWH_PASSWORD", "of ann"))
            .settings());
    assertFalse(Files.exists(folder.resolve("sink-secrets")));
  }

  @Test
  void anotherKindOfDatabaseIsRefusedWithoutShowingItsLogin() {
    assertEquals(
        "parley.run.dwh: got \"jdbc:mysql:...\", want none, postgresql or a URL that begins with"
            + " jdbc:postgresql:",
        assertThrows(
                IllegalArgumentException.class,
                () -> given(Map.of("parley.run.dwh", "jdbc:mysql://ann:secret@127.0.0.1/reports")))
            .getMessage());
  }

  @Test
  @Tag(Tier.FULL)
  void aLocalDatabaseAcceptsTheNodesLoginUntilItIsStopped(@TempDir Path folder) throws Exception {
    // Skips the test where PostgreSQL does not run.
    var _ = PostgresServer.binaries();
    LocalSinks sinks =
        new LocalSinks(given(Map.of("parley.run.dwh", "postgresql")), folder, Map.of());
    try (Connection connection = connect(sinks)) {
      assertEquals("PostgreSQL", connection.getMetaData().getDatabaseProductName());
      assertEquals("jdbc/dwh", sinks.settings().get("parley.sinks.data-sources"));
      assertEquals(
          "item    n\ncoffee  NULL\n",
          Sql.run(
              sinks.url().orElseThrow(),
              LocalPostgres.USER,
              LocalSinks.password(folder),
              "select 'coffee' as item, null as n"));
    } finally {
      sinks.stop();
    }
    assertThrows(SQLException.class, () -> connect(sinks).close());
  }

  private static Connection connect(LocalSinks sinks) throws SQLException {
    Map<String, String> settings = sinks.settings();
    return DriverManager.getConnection(
        settings.get("dwh.url"), settings.get("dwh.user"), settings.get("dwh.password"));
  }
}
