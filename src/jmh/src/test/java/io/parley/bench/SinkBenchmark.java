package io.parley.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import io.parley.api.log.EntryJson;
import io.parley.app.Applications;
import io.parley.app.sink.http.WebhookBodies;
import io.parley.app.sink.service.SinkPorts;
import io.parley.app.sink.service.Sinks;
import io.parley.app.sink.service.Targets;
import io.parley.crdt.VersionVector;
import io.parley.identity.PrivateFile;
import io.parley.node.DataServices;
import io.parley.node.Platform;
import io.parley.node.config.Settings;
import io.parley.node.writer.Write;
import io.parley.outbound.HttpCalls;
import io.parley.outbound.HttpProxy;
import io.parley.persistence.Address;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.postgres.PostgresServer;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Empties a backlog into tables and a webhook, beside plain JDBC and the feed. The node is on H2.
 */
final class SinkBenchmark {
  private static final int EVENTS = 50_000;
  private static final int BATCH = 1000;

  /** The first round warms up. */
  private static final int ROUNDS = 3;

  private interface Work {
    void run() throws Exception;
  }

  private final CleanedNode node;
  private final HttpCalls poster = new HttpCalls(Thread::new, null, HttpProxy.SYSTEM);
  private final HttpServer server;
  private final String url;
  private final DataServices data;
  private final Sinks sinks;
  private @Nullable HikariDataSource warehouse;

  private SinkBenchmark(CleanedNode node, Path secrets) throws IOException {
    this.node = node;
    System.setProperty("sun.net.httpserver.nodelay", "true");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    url = "http://127.0.0.1:" + server.getAddress().getPort();
    new PrivateFile("secret", secrets.resolve("hook"), 100).create("whsec_" + "A".repeat(32));
    Map<String, String> values =
        Map.of(
            "parley.sinks.urls",
            url,
            "parley.sinks.secrets",
            secrets.toString(),
            "parley.sinks.data-sources",
            "dwh");
    Settings settings = Settings.read(name -> Optional.ofNullable(values.get(name)), "n1");
    LongSupplier now = () -> System.currentTimeMillis() * 1000;
    data =
        DataServices.of(settings, node.writer, node.store, node.index, node.store.answers(), now);
    Targets targets =
        new Targets(
            settings,
            new WebhookBodies(),
            () -> poster::post,
            name -> Objects.requireNonNull(warehouse),
            now);
    SinkPorts ports =
        new SinkPorts() {
          @Override
          public Targets targets() {
            return targets;
          }

          @Override
          public Executor threads() {
            return node.executor;
          }
        };
    var storage =
        new Platform.Storage(
            node.store,
            new JpaLogTiles(node.store.reads(), node.store.origins()),
            node.store.segments());
    var apps =
        new Applications(
            Platform.withoutThreads(data, node.writer, storage, () -> 1, now), ports, null);
    node.onCommit = apps::committed;
    sinks = apps.sinks();
    node.everySecond(sinks::supervise);
  }

  static List<Row> measure(Path folder) throws Exception {
    try (CleanedNode node = new CleanedNode(folder, false);
        PostgresServer postgres = PostgresServer.create()) {
      SinkBenchmark bench = new SinkBenchmark(node, Files.createTempDirectory(folder, "secrets"));
      node.write(EVENTS, 300, i -> batch -> batch.append(event(i)));
      return List.of(
          bench.webhook(),
          bench.table(
              "PostgreSQL",
              new Address(
                  postgres.url(postgres.createDatabase()), postgres.user(), postgres.password())),
          bench.table("H2", Address.h2(Files.createTempDirectory(folder, "dwh"))));
    }
  }

  private static NewEntry event(long number) {
    String json = "{\"number\":%d,\"text\":\"%s\"}".formatted(number, "x".repeat(170));
    return new NewEntry(
        "usage",
        "application/json",
        json.getBytes(UTF_8),
        new EntryAttributes("customer-" + number % 10_000, Identity.of("e" + number), null));
  }

  private static double seconds(Work work) throws Exception {
    long began = System.nanoTime();
    work.run();
    return (System.nanoTime() - began) / 1e9;
  }

  /** From the time that the sink has its lease until the group has the last entry. */
  private double drain(String target) throws Exception {
    commit(sinks.putting("bench", "{\"streams\":[\"usage\"],%s}".formatted(target)));
    VersionVector end = VersionVector.EMPTY;
    while (sinks.status("bench").node() == null) {
      end = node.writer.state().version();
      Thread.sleep(1);
    }
    VersionVector backlog = end;
    double seconds =
        seconds(
            () -> {
              sinks.supervise();
              while (!data.groups()
                  .get(Sinks.groupOf("bench"))
                  .partition(0)
                  .latest()
                  .cursor()
                  .covers(backlog)) {
                if (!sinks.warnings().isEmpty()) {
                  throw new AssertionError(sinks.warnings());
                }
                Thread.sleep(20);
              }
            });
    commit(sinks.deleting("bench"));
    return seconds;
  }

  private void commit(Write<?> write) throws Exception {
    node.write(1, write.bytes(), i -> write.operation());
  }

  private static Row row(String what, double sink, double baseline) {
    return Row.atLeast(
        what,
        Row.number((ROUNDS - 1) * EVENTS / sink) + "/s",
        Row.number((ROUNDS - 1) * EVENTS / baseline) + "/s",
        baseline / sink,
        0.5);
  }

  /** Both go over HTTP on loopback, and neither receiver parses what it gets. */
  private Row webhook() throws Exception {
    server.createContext(
        "/hook",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    AtomicReference<Feed> page = new AtomicReference<>();
    EntryFilter usage = EntryFilter.ALL.inStreams(List.of(new StreamPattern("usage")));
    server.createContext(
        "/feed",
        exchange -> {
          page.set(data.feed().read(page.get().next(), usage, BATCH));
          byte[] body = EntryJson.feed(page.get());
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    double sink = 0;
    double feed = 0;
    for (int round = 0; round < ROUNDS; round++) {
      page.set(new Feed(List.of(), VersionVector.EMPTY, true));
      double paging =
          seconds(
              () -> {
                while (page.get().more()) {
                  try (InputStream in = URI.create(url + "/feed").toURL().openStream()) {
                    in.readAllBytes();
                  }
                }
              });
      double posting =
          drain(
              "\"webhook\":{\"url\":\"%s/hook\",\"secret\":\"hook\",\"batch\":%d}"
                  .formatted(url, BATCH));
      feed += round == 0 ? 0 : paging;
      sink += round == 0 ? 0 : posting;
    }
    server.stop(0);
    poster.close();
    return row("A webhook with batches, beside paging the feed", sink, feed);
  }

  private Row table(String name, Address address) throws Exception {
    try (HikariDataSource pool = io.parley.persistence.Database.pool(address);
        Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      warehouse = pool;
      double sink = 0;
      double plain = 0;
      for (int round = 0; round < ROUNDS; round++) {
        double writing = drain("\"sql\":{\"dataSource\":\"dwh\",\"table\":\"t\"}");
        List<Object[]> rows = rows(statement);
        statement.execute("TRUNCATE TABLE \"t\"");
        double inserting = seconds(() -> insert(connection, rows));
        statement.execute("DROP TABLE \"t\"");
        sink += round == 0 ? 0 : writing;
        plain += round == 0 ? 0 : inserting;
      }
      return row(
          "A table in %s, beside JDBC batches of the same rows".formatted(name), sink, plain);
    }
  }

  private static List<Object[]> rows(Statement statement) throws SQLException {
    List<Object[]> rows = new ArrayList<>();
    try (ResultSet result = statement.executeQuery("SELECT * FROM \"t\" ORDER BY \"sequence\"")) {
      while (result.next()) {
        Object[] row = new Object[result.getMetaData().getColumnCount()];
        row[0] = result.getObject(1, OffsetDateTime.class);
        for (int i = 1; i < row.length; i++) {
          row[i] = result.getObject(i + 1);
        }
        rows.add(row);
      }
    }
    if (rows.size() != EVENTS) {
      throw new AssertionError("the table has " + rows.size() + " rows");
    }
    return rows;
  }

  private static void insert(Connection connection, List<Object[]> rows) throws SQLException {
    String marks = String.join(",", Collections.nCopies(rows.get(0).length, "?"));
    connection.setAutoCommit(false);
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO \"t\" VALUES (" + marks + ")")) {
      for (int from = 0; from < rows.size(); from += BATCH) {
        for (Object[] row : rows.subList(from, Math.min(rows.size(), from + BATCH))) {
          for (int i = 0; i < row.length; i++) {
            insert.setObject(i + 1, row[i]);
          }
          insert.addBatch();
        }
        insert.executeBatch();
        connection.commit();
      }
    }
    connection.setAutoCommit(true);
  }
}
