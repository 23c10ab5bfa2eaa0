package io.parley.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.view.DefinitionService;
import io.parley.node.view.View;
import io.parley.node.view.ViewTask;
import io.parley.node.view.Views;
import io.parley.node.writer.Write;
import io.parley.persistence.view.Rewrites;
import io.parley.postgres.PostgresServer;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.view.ViewDefinition;
import io.parley.view.ViewLimits;
import io.parley.view.index.ViewRow;
import io.parley.view.query.QueryParser;
import io.parley.view.query.Total;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;

/**
 * A view over a year of usage events: what it costs appends, and its queries beside PostgreSQL's
 * over a {@code jsonb} table. {@code -Dparley.bench.events} sets the number of events.
 */
final class ViewBenchmark {
  private static final int EVENTS = Integer.getInteger("parley.bench.events", 1_000_000);
  private static final int KEYS = 500;
  private static final int TURN = Math.min(20_000, EVENTS / 10);
  private static final int TURNS = 5;
  private static final int QUERIES = 9;
  private static final long START = Instant.parse("2027-01-01T00:00:00Z").getEpochSecond();
  private static final long SPAN = Duration.ofDays(364).toSeconds();
  private static final String DEFINITION =
      """
      {"streams":["usage"],"time":"/time","zone":"Europe/Berlin","fields":{"model":"/data/model"},
       "values":{"calls":{"count":true},"tokens":{"sum":"/data/tokens"}}}
      """;
  private static final String GROUP_BY =
      "select date_trunc('month', (event->>'time')::timestamptz, 'Europe/Berlin'), event->>'subject',"
          + " count(*), sum((event->'data'->>'tokens')::numeric) from events group by 1, 2 order by 1, 2";

  /** What both sides must agree on. */
  private record Result(long groups, BigDecimal tokens) {}

  private record Timed<T>(T result, double millis) {}

  private ViewBenchmark() {}

  static List<Row> measure(Path folder) throws Exception {
    Timed<Result> plain = groupBy();
    List<Row> rows = new ArrayList<>();
    for (boolean postgres : List.of(false, true)) {
      try (CleanedNode node = new CleanedNode(folder, postgres)) {
        rows.addAll(measure(postgres ? "PostgreSQL" : "H2", node, plain));
      }
    }
    return rows;
  }

  private static String key(long number) {
    return "customer-" + new SplittableRandom(number).nextInt(KEYS);
  }

  private static String event(long number) {
    SplittableRandom random = new SplittableRandom(~number);
    return "{\"id\":\"e%d\",\"type\":\"call\",\"subject\":\"%s\",\"time\":\"%s\",\"data\":{\"model\":\"m%d\",\"tokens\":%d}}"
        .formatted(
            number,
            key(number),
            Instant.ofEpochSecond(START + number * SPAN / EVENTS),
            random.nextInt(5),
            random.nextInt(4000));
  }

  private static Timed<Result> groupBy() throws Exception {
    try (PostgresServer server = PostgresServer.create();
        Connection connection =
            DriverManager.getConnection(
                server.url(server.createDatabase()), server.user(), server.password());
        Statement statement = connection.createStatement()) {
      statement.execute("create table events (event jsonb)");
      try (PreparedStatement insert =
          connection.prepareStatement("insert into events select unnest(?)::jsonb")) {
        List<String> some = new ArrayList<>();
        for (int i = 0; i < EVENTS; i++) {
          some.add(event(i));
          if (some.size() == 10_000 || i == EVENTS - 1) {
            insert.setArray(1, connection.createArrayOf("text", some.toArray()));
            insert.execute();
            some.clear();
          }
        }
      }
      statement.execute("vacuum analyze events");
      return timed(3, () -> groupBy(statement));
    }
  }

  private static Result groupBy(Statement statement) throws Exception {
    Result result = new Result(0, BigDecimal.ZERO);
    try (ResultSet rows = statement.executeQuery(GROUP_BY)) {
      while (rows.next()) {
        result = new Result(result.groups() + 1, result.tokens().add(rows.getBigDecimal(4)));
      }
    }
    return result;
  }

  private static List<Row> measure(String name, CleanedNode node, Timed<Result> plain)
      throws Exception {
    DataServices data =
        DataServices.of(
            Settings.read(key -> Optional.empty(), "n1"),
            node.writer,
            node.store,
            node.index,
            node.store.answers(),
            () -> System.currentTimeMillis() * 1000);
    Views views =
        new Views(
            new DefinitionService(data.cells(), node.store, node.index::generation),
            node.writer,
            node.store,
            data.wholeLog(),
            node.store.segments(),
            new Rewrites(node.store.reads()));
    node.onCommit = views::committed;
    Write<?> definition = views.defining("usage", ViewDefinition.parse(DEFINITION));
    node.write(1, definition.bytes(), i -> definition.operation());
    ViewTask task = new ViewTask(views, node.executor);
    node.everySecond(task::tick);
    View view = views.get("usage");

    int filled = EVENTS - TURNS * TURN;
    append(node, view, "usage", 0, filled);
    double[] with = new double[TURNS];
    double[] without = new double[TURNS];
    double[] ratios = new double[TURNS];
    for (int turn = 0; turn < TURNS; turn++) {
      without[turn] = append(node, view, "other", filled + turn * TURN, TURN);
      with[turn] = append(node, view, "usage", filled + turn * TURN, TURN);
      ratios[turn] = with[turn] / without[turn];
    }
    Timed<Result> totals = timed(QUERIES, () -> totals(view));
    if (!totals.result().equals(plain.result())) {
      throw new AssertionError("totals: got " + totals.result() + ", want " + plain.result());
    }
    SplittableRandom random = new SplittableRandom(1);
    Timed<Integer> search = timed(QUERIES, () -> search(view, data, key(random.nextLong())));
    task.stop(Duration.ofSeconds(20));
    System.gc();
    long heap = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    return List.of(
        Row.atLeast(
            name + ": appended and in the view, beside appended to another stream",
            Row.number(Rounds.median(with)) + "/s",
            Row.number(Rounds.median(without)) + "/s",
            Rounds.median(ratios),
            0.75),
        Row.atLeast(
            "%s: %d monthly totals by key of %d events, beside GROUP BY"
                .formatted(name, totals.result().groups(), EVENTS),
            Row.number(totals.millis()) + " ms",
            Row.number(plain.millis()) + " ms",
            plain.millis() / totals.millis(),
            10),
        Row.atMost(
            "%s: a page of %d entries by key and field".formatted(name, search.result()),
            Row.number(search.millis()) + " ms",
            "100 ms",
            search.millis() / 100,
            1),
        Row.toCompare(
            name + ": database; heap",
            "%d MB; %d MB".formatted(node.bytes() / 1_000_000, heap / 1_000_000),
            "",
            ""));
  }

  /** Returns the entries a second, until the view has passed the last. */
  private static double append(CleanedNode node, View view, String stream, long first, int count)
      throws Exception {
    long began = System.nanoTime();
    node.write(
        count,
        400,
        i -> {
          NewEntry entry =
              new NewEntry(
                  stream,
                  "application/json",
                  event(first + i).getBytes(UTF_8),
                  new EntryAttributes(key(first + i), Identity.of("e" + (first + i)), null));
          return batch -> batch.append(entry);
        });
    while (view.read(true, reader -> 0).partial()) {
      String problem = view.status(any -> false).problem();
      if (problem != null) {
        throw new AssertionError(problem);
      }
    }
    return count * 1e9 / (System.nanoTime() - began);
  }

  private static Result totals(View view) {
    var query =
        new QueryParser(view.definition(), Map.of("window", List.of("month"), "by", List.of("key")))
            .totals(EntryFilter.ALL);
    List<Total> totals =
        view.read(false, reader -> reader.totals(query, null, ViewLimits.GROUPS)).value().items();
    return new Result(
        totals.size(),
        totals.stream()
            .map(total -> new BigDecimal(total.values().get(1)))
            .reduce(BigDecimal.ZERO, BigDecimal::add));
  }

  private static int search(View view, DataServices data, String key) {
    var selection =
        new QueryParser(
                view.definition(), Map.of("key", List.of(key), "field.model", List.of("m1")))
            .selection(EntryFilter.ALL);
    List<ViewRow> rows =
        view.read(false, reader -> reader.search(selection, null, 100)).value().items();
    for (EntryRef ref : rows.stream().map(ViewRow::ref).toList()) {
      data.wholeLog().entry(ref, EntryFilter.ALL).orElseThrow().payload();
    }
    return rows.size();
  }

  /** The last result, and the median time. */
  private static <T> Timed<T> timed(int times, Callable<T> work) throws Exception {
    double[] millis = new double[times];
    T result = work.call();
    for (int i = 0; i < times; i++) {
      long began = System.nanoTime();
      result = work.call();
      millis[i] = (System.nanoTime() - began) / 1e6;
    }
    return new Timed<>(result, Rounds.median(millis));
  }
}
