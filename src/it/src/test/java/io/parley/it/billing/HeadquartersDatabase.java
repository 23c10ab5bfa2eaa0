package io.parley.it.billing;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.NodeClient;
import io.parley.postgres.PostgresServer;
import io.parley.run.postgres.PostgresBinaries;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.opentest4j.TestAbortedException;

/** The database of headquarters, backed up and restored as src/docs/guides/backup.md says. */
@NullMarked
interface HeadquartersDatabase {
  /** Creates the database if necessary, and returns the setup of a server that uses it. */
  ServerSetup install() throws IOException, SQLException;

  /** Returns the file of a backup, which it takes while the node runs. */
  Path backUp(Server hq) throws IOException;

  /** The node must be down. */
  void restore(Server hq, Path backup) throws IOException;

  static HeadquartersDatabase named(String name, PostgresServer postgres, Path folder) {
    return switch (name) {
      case "postgresql" -> new OnPostgres(postgres, folder);
      case "h2" -> new OnH2();
      default ->
          throw new IllegalArgumentException("database: got " + name + ", want postgresql or h2");
    };
  }

  /** Uses the node's own backups. */
  record OnH2() implements HeadquartersDatabase {
    @Override
    public ServerSetup install() {
      return ServerSetup.of("wildfly");
    }

    @Override
    public Path backUp(Server hq) {
      NodeClient node = hq.client();
      String name = node.call("POST", "/backups", null, null).expect(202).json().getString("name");
      JsonObject backup =
          eventually(
              "the end of the backup",
              () -> node.call("GET", "/backups/" + name, null, null).json(),
              now -> !now.getString("state").equals("running"));
      assertEquals("complete", backup.getString("state"), backup::toString);
      return Path.of(node.call("GET", "/backups", null, null).json().getString("folder"), name);
    }

    @Override
    public void restore(Server hq, Path backup) throws IOException {
      try (var files = Files.newDirectoryStream(hq.data(), "parley.*")) {
        for (Path file : files) {
          Server.delete(file);
        }
      }
      Files.copy(backup, hq.data().resolve("parley.mv.db"));
    }
  }

  /** Uses the machine's client programs, because the server of the tests comes without them. */
  record OnPostgres(PostgresServer postgres, Path folder) implements HeadquartersDatabase {
    private static final String NAME = "parley";
    private static final String PASSWORD = "it";

    @Override
    public ServerSetup install() throws IOException, SQLException {
      try {
        new ProcessBuilder("pg_dump", "--version").start().onExit().join();
      } catch (IOException e) {
        throw new TestAbortedException("needs pg_dump and pg_restore", e);
      }
      postgres.createAsInstalled(NAME, PASSWORD);
      return ServerSetup.of("wildfly").onPostgres(postgres.url(NAME), NAME, PASSWORD).withSinks();
    }

    @Override
    public Path backUp(Server hq) throws IOException {
      Path dump = folder.resolve("parley.dump");
      run("pg_dump", "-Fc", "-f", dump.toString(), NAME);
      return dump;
    }

    @Override
    public void restore(Server hq, Path backup) throws IOException {
      run("pg_restore", "--clean", "--if-exists", "--create", "-d", "postgres", backup.toString());
    }

    private void run(String program, String... arguments) throws IOException {
      List<String> command = new ArrayList<>(List.of(program, "-h", "127.0.0.1"));
      command.addAll(List.of("-p", Integer.toString(postgres.port()), "-U", postgres.user()));
      command.addAll(List.of(arguments));
      Path output = folder.resolve(program + ".log");
      ProcessBuilder builder =
          new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
      builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
      builder.environment().put("PGPASSWORD", postgres.password());
      Process process = builder.start();
      try {
        assertTrue(PostgresBinaries.ends(process), program + " ends");
        assertEquals(0, process.exitValue(), program + ": " + Files.readString(output));
      } finally {
        process.destroyForcibly();
      }
    }
  }
}
