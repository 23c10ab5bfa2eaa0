package io.parley.postgres;

import io.parley.Machine;
import io.parley.TestFiles;
import io.parley.it.support.Eventually;
import io.parley.persistence.wipe.WipeScript;
import io.parley.run.postgres.PostgresBinaries;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.opentest4j.TestAbortedException;

/**
 * A private PostgreSQL server for a test. As in production, it flushes its log to disk at each
 * commit. It listens on one port of 127.0.0.1 and has no socket file. Closing it deletes its data.
 * A guard shell kills it when the shell's input closes, so it never outlives this JVM. Not
 * thread-safe.
 */
public final class PostgresServer implements Closeable {
  /** All binaries and data stay in this folder. */
  private static final Path FOLDER = Path.of("target", "postgres").toAbsolutePath();

  public static final String USER = "postgres";
  public static final String PASSWORD = "of the tests";

  /** The ways {@link #stop} can end the server, each with its signal. */
  public enum Stop {
    /** Ends sessions and rolls back what they were doing. */
    FAST("INT"),
    /** Aborts; the next start recovers from the log. */
    IMMEDIATE("QUIT"),
    /** The process is killed. */
    KILL("KILL");

    private final String signal;

    Stop(String signal) {
      this.signal = signal;
    }
  }

  private final PostgresBinaries binaries;
  private final Path directory;
  private final int port;
  private Process process;
  private Process guard;
  private int databases;

  private PostgresServer(PostgresBinaries binaries, int port) throws IOException {
    this.binaries = binaries;
    this.directory = Files.createTempDirectory(FOLDER, "server");
    this.port = port;
  }

  /**
   * Starts a new, empty server.
   *
   * @throws org.opentest4j.TestAbortedException if its binaries do not run on this machine
   * @throws IOException if it does not start for any other reason
   */
  public static PostgresServer create() throws IOException {
    return create(freePort());
  }

  /** As {@link #create()}, on a port that the caller has reserved. */
  public static PostgresServer create(int port) throws IOException {
    PostgresServer server = new PostgresServer(binaries(), port);
    try {
      Path password = server.directory.resolve("password");
      Files.writeString(password, PASSWORD);
      server.binaries.initialize(server.data(), USER, password);
      server.start();
      return server;
    } catch (IOException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  /** The programs. Skips the test if they do not run on this machine. */
  public static PostgresBinaries binaries() throws IOException {
    try {
      return PostgresBinaries.in(FOLDER);
    } catch (UnsupportedOperationException e) {
      throw new TestAbortedException(e.getMessage(), e);
    }
  }

  /**
   * Picks a port below the ephemeral range and above the ports that the build reserves for servers.
   * A port in either range could be taken at any time.
   */
  private static int freePort() throws IOException {
    for (int attempt = 0; attempt < 100; attempt++) {
      int port = ThreadLocalRandom.current().nextInt(30_001, 32_768);
      try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return free.getLocalPort();
      } catch (IOException e) {
        // The port is taken. Try the next.
      }
    }
    throw new IOException("ports: got none free of 100, want one");
  }

  public Path data() {
    return directory.resolve("data");
  }

  private Path log() {
    return directory.resolve("log");
  }

  /** Starts the server on its port and data. Waits until it accepts connections. */
  public void start() throws IOException {
    process =
        binaries
            .command(
                "postgres",
                "-D",
                data().toString(),
                "-p",
                Integer.toString(port),
                "-c",
                "listen_addresses=127.0.0.1",
                "-c",
                "unix_socket_directories=",
                "-c",
                "fsync=on",
                "-c",
                "synchronous_commit=on")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
            .start();
    guard =
        new ProcessBuilder("sh", "-c", "read -r _; kill -9 \"$0\"", Long.toString(process.pid()))
            .start();
    long end = System.nanoTime() + Eventually.DEADLINE.toNanos();
    while (true) {
      try {
        execute("select 1");
        return;
      } catch (SQLException e) {
        if (!process.isAlive() || System.nanoTime() > end) {
          throw new IOException("PostgreSQL did not start: " + Files.readString(log()), e);
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
      }
    }
  }

  /** Stops the server and keeps its data. Returns when the process is gone. */
  public void stop(Stop how) throws IOException {
    Machine.signal(process.pid(), how.signal);
    if (!PostgresBinaries.ends(process)) {
      throw new IOException("PostgreSQL did not stop: " + Files.readString(log()));
    }
    // A guard must not outlive its server: another process may reuse the process id.
    guard.destroyForcibly();
  }

  /** Restarts the server, and copies its data meanwhile, like a standby that then falls behind. */
  public void copyToStandby() throws IOException {
    stop(Stop.FAST);
    try (var files = Files.walk(data())) {
      for (Path file : files.toList()) {
        Path copy = directory.resolve("standby").resolve(data().relativize(file));
        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    start();
  }

  /** Aborts the server, and starts the copy on the same port. */
  public void failOver() throws IOException {
    stop(Stop.IMMEDIATE);
    Files.move(data(), Files.createTempDirectory(directory, "lost").resolve("data"));
    Files.move(directory.resolve("standby"), data());
    start();
  }

  /** Its port on 127.0.0.1. */
  public int port() {
    return port;
  }

  /** A superuser's name. */
  public String user() {
    return USER;
  }

  /** The superuser's password. */
  public String password() {
    return PASSWORD;
  }

  /** A database's JDBC URL. */
  public String url(String database) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
  }

  /** Makes a new, empty database; returns its name. */
  public String createDatabase() throws SQLException {
    String name = "parley" + databases++;
    execute("create database " + name);
    return name;
  }

  /** Creates a role and its database with the administrators' script, under the given name. */
  public void createAsInstalled(String name, String password) throws IOException, SQLException {
    for (String statement : WipeScript.statements("parley.sql")) {
      execute(statement.replaceAll("\\bparley\\b", name));
    }
    execute("ALTER ROLE " + name + " PASSWORD '" + password + "'");
  }

  /** Runs SQL in the database that every server has, as the superuser. */
  public void execute(String sql) throws SQLException {
    try (Connection connection = connect("postgres");
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(url(database), USER, PASSWORD);
  }

  @Override
  public void close() throws IOException {
    if (process != null && process.isAlive()) {
      stop(Stop.FAST);
    }
    TestFiles.delete(directory);
  }
}
