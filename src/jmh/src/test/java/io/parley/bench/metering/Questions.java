package io.parley.bench.metering;

import static io.parley.bench.Row.number;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.bench.Deadline;
import io.parley.bench.Row;
import io.parley.bench.ServerNode;
import io.parley.postgres.PostgresServer;
import io.parley.run.Database;
import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Measures a filtered top ten beside PostgreSQL, word searches, and what formulas add to the time
 * of indexing. Every result is checked.
 */
public final class Questions {
  private static final int ROUNDS = 11;
  private static final int INDEXING_ROUNDS = 3;
  private static final int PAGE = 100;

  private static final String VIEW =
      """
      {"streams": ["usage"], "time": "/time", "text": ["/data/note"],
       "fields": {"model": "/data/model", "region": "/data/region"},
       "values": {"calls": {"count": true}, "tokens": {"sum": "/data/tokens"}}}
      """;

  /** This view and the next have the same columns, so only the formulas differ. */
  private static final String WITH_PATHS =
      """
      {"streams": ["usage"], "time": "/time",
       "fields": {"tier": "/data/model", "place": "/data/region"},
       "values": {"calls": {"count": true}, "cost": {"sum": "/data/tokens"}}}
      """;

  private static final String WITH_FORMULAS =
      """
      {"streams": ["usage"], "time": "/time",
       "computed": {"tier": "case when data.model in ('m0', 'm1') then 'large' else data.model end",
                    "place": "'eu-' || upper(data.region)",
                    "cost": "round(data.tokens * 0.002 / 1000, 6)"},
       "fields": {"tier": "tier", "place": "place"},
       "values": {"calls": {"count": true}, "cost": {"sum": "cost"}}}
      """;

  private static final BigDecimal PRICE = new BigDecimal("0.000002");

  private static final String TOP_TEN_OF_JSON =
      """
      select customer, sum((event->'data'->>'tokens')::numeric) from events
      where event->'data'->>'model' <> 'm0' and (event->'data'->>'tokens')::numeric >= %s
      group by customer order by 2 desc, customer limit 10
      """;

  private static final String COLUMNS =
      """
      create table columns as
      select customer, time, event->'data'->>'model' as model, event->'data'->>'region' as region,
        (event->'data'->>'tokens')::integer as tokens
      from events
      """;

  private static final String TOP_TEN_OF_COLUMNS =
      """
      select customer, sum(tokens) from columns where model <> 'm0' and tokens >= %s
      group by customer order by 2 desc, customer limit 10
      """;

  private final Options options = Options.read();
  private final UsageEvents events = new UsageEvents(options.events(), true);
  private final List<Row> rows = new ArrayList<>();

  /** The results of some questions in turn, and the milliseconds that each took. */
  private record Timed(List<List<String>> results, double[] millis) {
    static Timed of(IntFunction<Callable<List<String>>> questions) throws Exception {
      Timed timed = new Timed(new ArrayList<>(), new double[ROUNDS]);
      for (int round = 0; round < ROUNDS; round++) {
        Callable<List<String>> question = questions.apply(round);
        long start = System.nanoTime();
        timed.results.add(question.call());
        timed.millis[round] = 1000 * Load.secondsSince(start);
      }
      return timed;
    }

    double median() {
      return Questions.median(millis);
    }
  }

  /**
   * @param fresh each has a constant of its own in its filter, so no cached sums can serve it
   * @param repeated each is the first of those again
   */
  private record TopTens(Timed fresh, Timed repeated) {
    static TopTens of(IntFunction<Callable<List<String>>> withAtLeast) throws Exception {
      return new TopTens(
          Timed.of(round -> withAtLeast.apply(2000 + 37 * round)),
          Timed.of(round -> withAtLeast.apply(2000)));
    }

    void requireResultsOf(TopTens other) {
      requireEqual("top ten", fresh.results, other.fresh.results);
      requireEqual("repeated top ten", repeated.results, other.repeated.results);
    }
  }

  private Questions() {}

  public static List<Row> measure(Path folder) throws Exception {
    return new Questions().run(folder);
  }

  private List<Row> run(Path folder) throws Exception {
    TopTens json;
    TopTens columns;
    try (PostgresServer server = PostgresServer.create();
        PlainTable table = new PlainTable(server)) {
      Load.run(events, table, () -> 0);
      table.execute(COLUMNS);
      table.execute("vacuum analyze");
      json = TopTens.of(least -> () -> table.pairs(TOP_TEN_OF_JSON.formatted(least)));
      columns = TopTens.of(least -> () -> table.pairs(TOP_TEN_OF_COLUMNS.formatted(least)));
      columns.requireResultsOf(json);
    }
    for (Database database : options.databases()) {
      String name = MeteredCluster.label(database);
      try (MeteredCluster cluster =
          MeteredCluster.launch(folder.resolve(database.name()), ServerNode.WAR, database, 1)) {
        cluster.server().awaitReady();
        cluster.defineView("usage", VIEW);
        Load.run(events, cluster, () -> 0);
        Run run = new Run(name, cluster);
        run.topTens(json, columns);
        run.formulasOverTotals();
        run.searches();
        run.indexing();
      } catch (Exception | AssertionError e) {
        // The rows so far are kept, because a long run is costly to repeat.
        e.printStackTrace(System.out);
        rows.add(Row.failed(name, e));
      }
    }
    return rows;
  }

  /** The questions to one node that has all events. */
  private final class Run {
    private final String name;
    private final MeteredCluster cluster;

    Run(String name, MeteredCluster cluster) {
      this.name = name;
      this.cluster = cluster;
    }

    void topTens(TopTens json, TopTens columns) throws Exception {
      TopTens ours = TopTens.of(least -> () -> topTen(least));
      ours.requireResultsOf(json);
      double fresh = ours.fresh.median();
      atMost("filtered top ten, a new question", fresh, json.fresh.median(), " ms", 0.2);
      atMost(
          "filtered top ten, repeated", ours.repeated.median(), json.repeated.median(), " ms", 0.2);
      compare(
          "filtered top ten, the node's first query", ours.fresh.millis[0], json.fresh.millis[0]);
      compare(
          "filtered top ten, a new question, beside typed columns", fresh, columns.fresh.median());
    }

    /** The queries take turns, and each has its own filter, so that no cached sums serve it. */
    void formulasOverTotals() throws Exception {
      String formulas =
          "&derive=share=round(100*tokens/total(tokens),2)&derive=each=round(tokens/calls,2)&having=calls%3E1";
      double[][] millis = new double[2][4 * ROUNDS];
      for (int turn = 0; turn < 8 * ROUNDS; turn++) {
        long start = System.nanoTime();
        int found =
            items(
                    "usage/totals?by=key&sort=-tokens&limit=10&filter=tokens%3E"
                        + turn
                        + (turn % 2 == 0 ? "" : formulas))
                .size();
        millis[turn % 2][turn / 2] = 1000 * Load.secondsSince(start);
        requireEqual("the number of totals", found, 10);
      }
      atMost(
          "a top ten with three formulas over totals, beside none",
          median(millis[1]),
          median(millis[0]),
          " ms",
          1.1);
    }

    private List<String> topTen(int least) throws Exception {
      String filter = URLEncoder.encode("model <> 'm0' and tokens >= " + least, UTF_8);
      return items("usage/totals?by=key&values=tokens&sort=-tokens,key&limit=10&filter=" + filter)
          .stream()
          .map(
              item ->
                  item.getString("key") + " " + item.getJsonObject("values").getString("tokens"))
          .toList();
    }

    /** The rare words are in about ten of a million events, and the common ones in 4 to 31 %. */
    void searches() throws Exception {
      int[] rare =
          IntStream.range(0, events.count())
              .flatMap(event -> Arrays.stream(Notes.of(event)))
              .filter(rank -> rank > 30_000)
              .distinct()
              .limit(ROUNDS)
              .toArray();
      search("a rare word", round -> new int[] {rare[round]});
      search("a common word", round -> new int[] {1 + round});
      search("a phrase of two common words", round -> new int[] {1 + round, 2 + round});
    }

    /** Each round asks for other words. */
    private void search(String what, IntFunction<int[]> phrases) throws Exception {
      Timed pages = Timed.of(round -> () -> timesOfPage(phrases.apply(round)));
      for (int round = 0; round < ROUNDS; round++) {
        int[] phrase = phrases.apply(round);
        List<String> newest =
            IntStream.iterate(events.count() - 1, event -> event >= 0, event -> event - 1)
                .filter(event -> Notes.has(event, phrase))
                .limit(PAGE)
                .mapToObj(event -> events.time(event).toString())
                .toList();
        requireEqual(Notes.text(phrase), pages.results.get(round), newest);
      }
      double slowest = Arrays.stream(pages.millis).max().orElseThrow();
      add(
          new Row(
              name + ": a page of a search for " + what,
              "%s ms (slowest %s)".formatted(number(pages.median()), number(slowest)),
              "",
              "",
              "< 100 ms",
              pages.median() < 100));
    }

    /** No two events have the same time. */
    private List<String> timesOfPage(int[] phrase) throws Exception {
      String words = phrase.length == 1 ? Notes.text(phrase) : '"' + Notes.text(phrase) + '"';
      return items("usage/entries?limit=" + PAGE + "&q=" + URLEncoder.encode(words, UTF_8)).stream()
          .map(item -> OffsetDateTime.parse(item.getString("eventTime")).toInstant().toString())
          .toList();
    }

    /** The two views take turns at going first, after a round that warms up the node. */
    void indexing() throws Exception {
      BigDecimal tokens =
          BigDecimal.valueOf(
              events.totals().values().stream().mapToLong(UsageEvents.Total::tokens).sum());
      double[] paths = new double[1 + INDEXING_ROUNDS];
      double[] formulas = new double[1 + INDEXING_ROUNDS];
      for (int round = 0; round <= INDEXING_ROUNDS; round++) {
        for (int turn = 0; turn < 2; turn++) {
          if (turn == round % 2) {
            paths[round] = index("paths" + round, WITH_PATHS, tokens);
          } else {
            formulas[round] = index("formulas" + round, WITH_FORMULAS, tokens.multiply(PRICE));
          }
        }
      }
      System.out.printf(
          "%s: seconds of indexing with paths %s, with formulas %s%n",
          name, Arrays.toString(paths), Arrays.toString(formulas));
      atMost(
          "indexing with three formulas, beside none",
          median(Arrays.copyOfRange(formulas, 1, formulas.length)),
          median(Arrays.copyOfRange(paths, 1, paths.length)),
          " s",
          1.1);
    }

    /** Returns the seconds until a new view has counted all events. */
    private double index(String view, String definition, BigDecimal cost) throws Exception {
      Deadline deadline = new Deadline("the view " + view, Duration.ofHours(1));
      long start = System.nanoTime();
      cluster.defineView(view, definition);
      while (cluster.counted(view) < events.count()) {
        deadline.pause(Duration.ofMillis(50));
      }
      double seconds = Load.secondsSince(start);
      JsonObject total = items(view + "/totals").get(0).getJsonObject("values");
      requireEqual("the cost in " + view, total.getString("cost"), cost.toPlainString());
      return seconds;
    }

    private List<JsonObject> items(String path) throws Exception {
      return cluster.get(0, "/views/" + path).getJsonArray("items").getValuesAs(JsonObject.class);
    }

    private void atMost(String what, double ours, double base, String unit, double target) {
      add(
          Row.atMost(
              name + ": " + what, number(ours) + unit, number(base) + unit, ours / base, target));
    }

    private void compare(String what, double ours, double base) {
      add(
          Row.toCompare(
              name + ": " + what, number(ours) + " ms", number(base) + " ms", number(ours / base)));
    }

    private void add(Row row) {
      System.out.println(row.line() + ": " + row.ours());
      rows.add(row);
    }
  }

  private static double median(double[] values) {
    return Arrays.stream(values).sorted().toArray()[values.length / 2];
  }

  private static void requireEqual(String what, Object got, Object wanted) {
    if (!got.equals(wanted)) {
      throw new AssertionError("%s: got %s, want %s".formatted(what, got, wanted));
    }
  }
}
