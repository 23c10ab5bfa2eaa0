package io.parley.run;

import io.parley.run.postgres.PostgresBinaries;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** One node's PostgreSQL server, on a free port of 127.0.0.1. It does not outlive this JVM. */
final class LocalPostgres {
  static final String USER = "parley";

  /** The timeouts are those of server-config/postgresql/parley.sql. */
  private static final String CONFIGURATION =
      """
      listen_addresses = '127.0.0.1'
      unix_socket_directories = ''
      fsync = on
      synchronous_commit = on
      wal_recycle = off
      lock_timeout = '5s'
      statement_timeout = '10s'
      idle_in_transaction_session_timeout = '30s'
      """;

  /** Runs its arguments once its input closes. It ignores Ctrl-C, so that nodes stop first. */
  private static final String GUARD = "trap '' INT TERM HUP; read -r _; exec \"$@\"";

  private final Process guard;
  private final Map<String, String> settings;

  private LocalPostgres(Process guard, Map<String, String> settings) {
    this.guard = guard;
    this.settings = settings;
  }

  /**
   * Starts the server in a node's directory, and creates its data the first time.
   *
   * @param password a file
   */
  static LocalPostgres start(PostgresBinaries binaries, Path node, Path password)
      throws IOException {
    Directories.createPrivate(node);
    Path data = node.resolve("postgresql").toAbsolutePath();
    Path log = Files.createDirectories(node.resolve("log")).resolve("postgresql.log");
    if (Files.notExists(data)) {
      Path fresh = data.resolveSibling("postgresql.new");
      Directories.delete(fresh);
      binaries.initialize(fresh, USER, password);
      Files.writeString(fresh.resolve("postgresql.conf"), CONFIGURATION, StandardOpenOption.APPEND);
      Files.move(fresh, data, StandardCopyOption.ATOMIC_MOVE);
    }
    int port = freePort();
    Map<String, String> settings =
        Map.of(
            "parley.db.url",
            "jdbc:postgresql://127.0.0.1:" + port + "/postgres",
            "parley.db.user",
            USER,
            "parley.db.password",
            Files.readString(password).strip());
    ProcessBuilder stop = binaries.command("pg_ctl", "stop", "--pgdata=" + data, "--mode=fast");
    stop.command().addAll(0, List.of("sh", "-c", GUARD, "sh"));
    stop.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    LocalPostgres server = new LocalPostgres(stop.start(), settings);
    try {
      binaries.run("pg_ctl", "start", "--pgdata=" + data, "--log=" + log, "--options=-p " + port);
    } catch (IOException e) {
      server.stop();
      throw new IOException("PostgreSQL did not start; see " + log, e);
    }
    return server;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** The settings that connect a node to it. */
  Map<String, String> settings() {
    return settings;
  }

  /** Stops the server and keeps its data. */
  void stop() {
    try {
      guard.getOutputStream().close();
      if (!PostgresBinaries.ends(guard)) {
        System.out.println("PostgreSQL is still stopping");
      }
    } catch (IOException e) {
      System.out.println("PostgreSQL may still be stopping: " + e);
    }
  }
}
