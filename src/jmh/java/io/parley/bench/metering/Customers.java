package io.parley.bench.metering;

import io.parley.bench.Row;
import io.parley.bench.ServerNode;
import io.parley.bench.metering.UsageEvents.Total;
import io.parley.postgres.PostgresServer;
import io.parley.run.Database;
import jakarta.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Times the requests of the customer's page, one after the other, with a link. Totals and
 * statements are checked.
 */
public final class Customers {
  private static final int KEYS = 10_000;
  private static final int CUSTOMERS = 11;
  private static final double TARGET_MILLIS = 1000;
  private static final String VIEW = "/views/usage";
  private static final String MONTH = "from=2026-01-01&to=2026-02-01";
  private static final String TOTALS = VIEW + "/totals?" + MONTH;
  private static final String PERIODS = VIEW + "/periods?limit=7&state=closed";
  private static final String STATEMENT = VIEW + "/periods/" + UsageEvents.MONTH + "/statements/1";
  private static final String SEARCH =
      VIEW + "/entries?limit=25&filter=model+ilike+'%25m3%25'&" + MONTH;

  private static final List<String> PAGE =
      List.of(
          "/",
          VIEW,
          VIEW + "/totals?window=month&sort=-start&values=calls",
          TOTALS,
          TOTALS + "&window=day&values=calls",
          TOTALS + "&by=model&sort=-calls",
          VIEW + "/usage?period=" + UsageEvents.MONTH,
          VIEW + "/entries?limit=25&" + MONTH,
          PERIODS);

  private static final String TOTALS_OF_TABLE =
      """
      select count(*) || ' ' || sum((event->'data'->>'tokens')::numeric), count(distinct event->'data'->>'user')
      from events where customer = '%s' and time >= '2026-01-01 00:00Z' and time < '2026-02-01 00:00Z'
      """;

  private final Options options = Options.read();
  private final UsageEvents events = new UsageEvents(options.events(), false, KEYS);
  private final Map<String, Total> expected = events.totals();

  /** The largest customer comes first. */
  private final List<String> keys = List.copyOf(expected.keySet());

  private final Map<String, Double> tableMillis = new HashMap<>();
  private final List<Row> rows = new ArrayList<>();

  private Customers() {}

  public static List<Row> measure(Path folder) throws Exception {
    return new Customers().run(folder);
  }

  private List<Row> run(Path folder) throws Exception {
    measureTable();
    for (Database database : options.databases()) {
      String name = MeteredCluster.label(database);
      try (MeteredCluster cluster =
          MeteredCluster.launch(folder.resolve(database.name()), ServerNode.WAR, database, 1)) {
        ServerNode server = cluster.server().awaitReady();
        cluster.defineView();
        Load.run(events, cluster, () -> 0);
        visit(
            server,
            name + ", open month, the node's first visitor",
            List.of(keys.get(keys.size() - 1)),
            false);
        visit(server, name + ", open month, median customer", sample(2), false);
        visit(server, name + ", open month, second largest customer", keys.subList(1, 2), false);
        cluster.closeMonth(events.count());
        visit(server, name + ", closed month, median customer", sample(3), true);
        visit(server, name + ", closed month, largest customer", keys.subList(0, 1), true);
        browse(server, name + ", closed month, median customer: the page in a browser", sample(4));
      } catch (Exception | AssertionError e) {
        // The rows so far are kept, because a long run is costly to repeat.
        e.printStackTrace(System.out);
        rows.add(Row.failed(name, e));
      }
    }
    return rows;
  }

  /** Customers of all sizes. Each offset gives others, for whom the node has cached no sums. */
  private List<String> sample(int offset) {
    return IntStream.range(0, CUSTOMERS)
        .mapToObj(i -> keys.get(offset + i * keys.size() / CUSTOMERS))
        .toList();
  }

  private void measureTable() throws Exception {
    try (PostgresServer server = PostgresServer.create();
        PlainTable table = new PlainTable(server)) {
      Load.run(events, table, () -> 0);
      table.vacuum();
      for (String key : Stream.concat(sample(3).stream(), Stream.of(keys.get(0))).toList()) {
        long start = System.nanoTime();
        String total = table.pairs(TOTALS_OF_TABLE.formatted(key)).get(0);
        tableMillis.put(key, 1000 * Load.secondsSince(start));
        requireTotal(key, total);
      }
    }
  }

  private void visit(ServerNode server, String name, List<String> customers, boolean closed)
      throws Exception {
    List<Visitor> visitors = new ArrayList<>();
    for (String key : customers) {
      visitors.add(new Visitor(server, key));
    }
    for (String turn : List.of("first", "repeated")) {
      for (Visitor visitor : visitors) {
        visitor.load(PAGE);
      }
      double page = median(visitors, PAGE);
      rows.add(
          Row.atMost(
              name + ": the page, " + turn,
              millis(page),
              millis(TARGET_MILLIS),
              page / TARGET_MILLIS,
              1));
      if (closed && turn.equals("first")) {
        double ours = median(visitors, List.of(TOTALS));
        double table = median(customers.stream().map(tableMillis::get));
        rows.add(
            Row.toCompare(
                name + ": its totals, beside the table",
                millis(ours),
                millis(table),
                Row.number(ours / table)));
      }
    }
    if (closed) {
      time(visitors, name + ": a search", SEARCH);
      time(visitors, name + ": the statement", STATEMENT);
      time(visitors, name + ": its file without entries", STATEMENT + "/receipt");
    }
  }

  private void browse(ServerNode server, String line, List<String> customers) throws Exception {
    List<String> urls = new ArrayList<>();
    for (String key : customers) {
      urls.add(new Visitor(server, key).url + "&period=" + UsageEvents.MONTH);
    }
    List<Double> times = PageLoads.millis(urls);
    System.out.printf("In a browser: %s ms%n", times.stream().map(Math::round).toList());
    double page = median(times.stream());
    rows.add(Row.atMost(line, millis(page), millis(TARGET_MILLIS), page / TARGET_MILLIS, 1));
  }

  private void time(List<Visitor> visitors, String line, String path) throws Exception {
    for (Visitor visitor : visitors) {
      visitor.load(List.of(path));
    }
    rows.add(Row.toCompare(line, millis(median(visitors, List.of(path))), "", ""));
  }

  /** One customer with a link. */
  private final class Visitor {
    /** The milliseconds that the last request for each path took. */
    final Map<String, Double> times = new HashMap<>();

    private final ServerNode server;
    private final String key;
    private final String token;
    private final String url;

    Visitor(ServerNode server, String key) throws Exception {
      this.server = server;
      this.key = key;
      String body = "{\"views\":[\"usage\"],\"keys\":[\"%s\"],\"expiresIn\":\"1h\"}".formatted(key);
      JsonObject link =
          ServerNode.json(
              server.sendUntilDone(
                  server
                      .request(0, "/tokens")
                      .header("Content-Type", "application/json")
                      .POST(BodyPublishers.ofString(body))));
      this.token = link.getString("token");
      this.url = link.getString("url");
    }

    void load(List<String> paths) throws Exception {
      for (String path : paths) {
        long start = System.nanoTime();
        String body =
            server.sendUntilDone(
                server.request(0, path).setHeader("Authorization", "Bearer " + token));
        times.put(path, 1000 * Load.secondsSince(start));
        if (path.equals(TOTALS) || path.equals(STATEMENT)) {
          JsonObject values = ServerNode.json(body).getValue("/items/0/values").asJsonObject();
          requireTotal(
              key,
              String.join(
                  " ",
                  values.getString("calls"),
                  values.getString("tokens"),
                  values.getString("users")));
        }
      }
      System.out.printf(
          "%s, %d events: %s ms%n",
          key, expected.get(key).calls(), paths.stream().map(times::get).map(Math::round).toList());
    }
  }

  private void requireTotal(String key, String got) {
    Total want = expected.get(key);
    if (!got.equals(want.calls() + " " + want.tokens() + " " + want.users())) {
      throw new AssertionError("%s: got %s, want %s".formatted(key, got, want));
    }
  }

  private static double median(List<Visitor> visitors, List<String> paths) {
    return median(visitors.stream().map(one -> paths.stream().mapToDouble(one.times::get).sum()));
  }

  private static double median(Stream<Double> values) {
    List<Double> sorted = values.sorted().toList();
    return sorted.get(sorted.size() / 2);
  }

  private static String millis(double value) {
    return Row.number(value) + " ms";
  }
}
