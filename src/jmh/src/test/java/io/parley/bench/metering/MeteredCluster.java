package io.parley.bench.metering;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.bench.Deadline;
import io.parley.bench.ServerNode;
import io.parley.bench.metering.UsageEvents.Total;
import io.parley.run.Database;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parley with the view {@code usage}. Events and queries go to the first node. */
record MeteredCluster(ServerNode server, Path folder, Database database, int nodes)
    implements Target, AutoCloseable {
  static final String VIEW = "/views/usage";
  private static final Pattern JDBC_URL = Pattern.compile("(?<!jdbc/dwh: )jdbc:postgresql:\\S+");
  private static final Pattern SINKS_URL = Pattern.compile("(?<=jdbc/dwh: )[^,]+");

  /** Returns before the nodes are ready. */
  static MeteredCluster launch(Path folder, Path war, Database database, int nodes)
      throws IOException {
    return launch(folder, war, database, nodes, Map.of());
  }

  /** The same, with further settings. */
  static MeteredCluster launch(
      Path folder, Path war, Database database, int nodes, Map<String, String> more)
      throws IOException {
    Map<String, String> settings = new HashMap<>(more);
    settings.put("parley.run.database", database.name().toLowerCase(Locale.ROOT));
    settings.put("parley.run.nodes", Integer.toString(nodes));
    return new MeteredCluster(ServerNode.launch(folder, war, settings), folder, database, nodes);
  }

  /** Starts a further node with a folder of its own, and returns before it is ready. */
  MeteredCluster join(String id) throws IOException {
    Path home = Files.createDirectories(folder.resolve(id));
    for (String secret : List.of("secret", "admin-password")) {
      Files.copy(folder.resolve(secret), home.resolve(secret));
    }
    return launch(
        home,
        ServerNode.WAR,
        database,
        1,
        Map.of(
            "parley.node-id",
            id,
            "parley.hazelcast.members",
            "127.0.0.1:" + (server.port() + 2 * nodes),
            "parley.archive.url",
            folder.resolve("archive").toAbsolutePath().toString()));
  }

  /** Runs the command with a small heap in the cluster's folder, and returns its output. */
  String command(String arguments) throws IOException, InterruptedException {
    String jar = ServerNode.WAR.resolveSibling("parley-cli.jar").toAbsolutePath().toString();
    Path log = folder.resolve("command.log");
    ProcessBuilder builder = new ProcessBuilder(ServerNode.tool("java"), "-Xmx256m", "-jar", jar);
    builder.command().addAll(List.of(arguments.split(" ", -1)));
    builder.environment().put("PARLEY_URL", url());
    builder.environment().put("PARLEY_USER", "admin");
    builder.environment().put("PARLEY_PASSWORD_FILE", "admin-password");
    builder.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
    Process process = builder.start();
    try {
      if (process.waitFor() != 0) {
        throw new IOException("parley " + arguments + ": " + Files.readString(log));
      }
      return Files.readString(log);
    } finally {
      process.destroy();
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.port();
  }

  static String label(Database database) {
    return database == Database.H2 ? "H2" : "PostgreSQL";
  }

  /** Returns once every node has the view. */
  void defineView() throws IOException, InterruptedException {
    defineView("usage", UsageEvents.VIEW);
  }

  void defineView(String name, String definition) throws IOException, InterruptedException {
    server.sendUntilDone(
        server
            .request(0, "/views/" + name)
            .header("Content-Type", "application/json")
            .header("Parley-Nodes", Integer.toString(nodes))
            .PUT(BodyPublishers.ofString(definition)));
  }

  @Override
  public int send(int connection, byte[] batch) throws IOException, InterruptedException {
    String response =
        server.sendUntilDone(
            server
                .request(0, "/streams/usage/events")
                .header("Content-Type", "application/cloudevents-batch+json")
                .POST(BodyPublishers.ofByteArray(batch)));
    // Parsing the items before the count would take processor time from the node.
    return ServerNode.json("{" + response.substring(response.lastIndexOf("\"count\"")))
        .getInt("count");
  }

  JsonObject view(int node) throws IOException, InterruptedException {
    return get(node, VIEW);
  }

  /** The count of the node that is furthest behind. */
  @Override
  public long counted() throws IOException, InterruptedException {
    return counted("usage");
  }

  long counted(String name) throws IOException, InterruptedException {
    long least = Long.MAX_VALUE;
    for (int node = 0; node < nodes; node++) {
      JsonObject view = get(node, "/views/" + name);
      if (view.getInt("rejected") + view.getInt("conflicts") + view.getInt("duplicates") > 0) {
        throw new AssertionError("The view has left events out: " + view);
      }
      least = Math.min(least, view.getJsonNumber("entries").longValue());
    }
    return least;
  }

  /** The number of events in the view's totals, which wait until the view has read the log. */
  long calls() throws IOException, InterruptedException {
    return value(
        get(0, VIEW + "/totals?values=calls").getJsonArray("items").getJsonObject(0), "calls");
  }

  @Override
  public Map<String, Total> totals() throws IOException, InterruptedException {
    Map<String, Total> totals = new HashMap<>();
    for (String after = ""; ; ) {
      JsonObject page = get(0, VIEW + "/totals?window=month&by=key&limit=1000" + after);
      for (JsonObject item : page.getJsonArray("items").getValuesAs(JsonObject.class)) {

        if (totals.put(item.getString("key"), total(item)) != null) {
          throw new AssertionError("A key has two totals: " + item);
        }
      }
      if (!page.getBoolean("more")) {
        return totals;
      }
      after = "&after=" + URLEncoder.encode(page.getString("next"), UTF_8);
    }
  }

  static Total total(JsonObject item) {
    return new Total(value(item, "calls"), value(item, "tokens"), value(item, "users"));
  }

  static long value(JsonObject total, String name) {
    return Long.parseLong(total.getJsonObject("values").getString(name));
  }

  /** Returns once the month has a statement with this many events. */
  void closeMonth(YearMonth month, long events) throws IOException, InterruptedException {
    String path = VIEW + "/periods/" + month + "/statements";
    JsonObject statement =
        ServerNode.json(
            server.sendUntilDone(server.request(0, path).POST(BodyPublishers.noBody())));
    if (statement.getJsonNumber("entries").longValue() != events) {
      throw new AssertionError("statement: got %s, want %d entries".formatted(statement, events));
    }
  }

  /** Defines a sink for the view, and returns the seconds until its table has this many events. */
  double fillTable(long events) throws IOException, InterruptedException, SQLException {
    long start = System.nanoTime();
    server.put(
        "/sinks/dwh",
        "{\"view\":\"usage\",\"sql\":{\"dataSource\":\"jdbc/dwh\",\"table\":\"usage\"}}");
    Deadline deadline = new Deadline("the sink's table", Duration.ofHours(6));
    JsonObject sink;
    do {
      deadline.pause(Duration.ofSeconds(1));
      sink = get(0, "/sinks/dwh");
      if (sink.getString("state").equals("failing")) {
        throw new AssertionError("The sink fails: " + sink);
      }
    } while (sink.getJsonObject("lag").getInt("entries") > 0);
    double seconds = Load.secondsSince(start);
    try (Connection connection = connect(SINKS_URL);
        var query = connection.createStatement();
        var count = query.executeQuery("SELECT COUNT(*) FROM usage")) {
      count.next();
      if (count.getLong(1) != events) {
        throw new AssertionError("rows: got %d, want %d".formatted(count.getLong(1), events));
      }
    }
    server.sendUntilDone(server.request(0, "/sinks/dwh?confirm=true").DELETE());
    return seconds;
  }

  private Connection connect(Pattern printed) throws IOException, SQLException {
    String url = printed.matcher(server.output()).results().findFirst().orElseThrow().group();
    String password = Files.readString(folder.resolve("postgresql-password")).strip();
    return DriverManager.getConnection(url, "parley", password);
  }

  JsonObject get(int node, String path) throws IOException, InterruptedException {
    return ServerNode.json(server.sendUntilDone(server.request(node, path)));
  }

  /** The first node's files of H2 with the redo log, or its tables in PostgreSQL. */
  @Override
  public long bytes() throws IOException, SQLException {
    if (database == Database.H2) {
      try (Stream<Path> files = Files.list(folder.resolve("n1/data"))) {
        return files.mapToLong(file -> file.toFile().length()).sum();
      }
    }
    try (Connection connection = connect(JDBC_URL)) {
      return PlainTable.bytesOfTables(connection);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
