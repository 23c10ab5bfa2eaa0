package io.parley.bench.metering;

import static io.parley.bench.Row.number;

import io.parley.bench.Row;
import io.parley.bench.ServerNode;
import io.parley.postgres.PostgresServer;
import io.parley.run.Database;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads ten months of events, and times each of the {@link MonthSteps} beside a reader and a
 * writer.
 */
final class OrdinaryMonth {
  private static final int MONTHS = 10;

  private final Options options = Options.read();
  private final Duration limit = Duration.parse(Options.get("limit", "PT1H"));
  private final List<Row> rows = new ArrayList<>();
  private final List<Double> tableRates = new ArrayList<>();
  private @Nullable Probe idleReader;

  private OrdinaryMonth() {}

  static List<Row> measure(Path temporary) throws Exception {
    String selected = Options.get("steps", "");
    List<String> steps = selected.isEmpty() ? MonthSteps.NAMES : List.of(selected.split(",", -1));
    if (!MonthSteps.NAMES.containsAll(steps)) {
      throw Options.invalid("steps", selected, "some of " + MonthSteps.NAMES);
    }
    String kept = Options.get("folder", "");
    OrdinaryMonth month = new OrdinaryMonth();
    for (Database database : month.options.databases()) {
      month.run(
          (kept.isEmpty() ? temporary : Path.of(kept)).resolve(database.name()), database, steps);
    }
    return month.rows;
  }

  private void run(Path folder, Database database, List<String> names) throws Exception {
    Path marker = folder.resolve("loaded");
    boolean loaded = Files.exists(marker);
    if (!loaded && Files.exists(folder)) {
      throw Options.invalid("folder", folder, "a new one, or one whose load has finished");
    }
    // The last month is the present one, because a new threshold ignores earlier periods.
    List<String> history =
        loaded
            ? Files.readAllLines(marker)
            : List.of(Integer.toString(options.events()), YearMonth.now(ZoneOffset.UTC).toString());
    List<UsageEvents> months =
        months(Integer.parseInt(history.get(0)), YearMonth.parse(history.get(1)));
    if (!loaded && tableRates.isEmpty() && Boolean.parseBoolean(Options.get("table", "true"))) {
      try (PostgresServer server = PostgresServer.create();
          PlainTable table = new PlainTable(server)) {
        for (UsageEvents month : months) {
          tableRates.add(Load.run(month, table, () -> 0).rate());
        }
      }
    }
    String label = MeteredCluster.label(database) + ": ";
    try (MeteredCluster cluster =
        MeteredCluster.launch(folder, ServerNode.WAR, database, options.nodes())) {
      cluster.server().awaitReady();
      if (!loaded) {
        load(label, cluster, months);
        Files.write(marker, history);
      }
      MonthSteps steps = new MonthSteps(cluster, months);
      steps.warmUp();
      idleReader = null;
      for (String name : Stream.concat(Stream.of("idle"), names.stream()).distinct().toList()) {
        try {
          step(label + name, steps, steps.prepare(name));
        } catch (Exception | AssertionError e) {
          add(Row.failed(label + name, e));
        }
      }
      add(Row.toCompare(label + "after all steps", size(cluster), "", ""));
    } catch (Exception | AssertionError e) {
      add(Row.failed(label + "the run", e));
    }
  }

  private static List<UsageEvents> months(int events, YearMonth last) {
    if (events % (MONTHS * UsageEvents.BATCH) != 0) {
      throw Options.invalid("events", events, "a multiple of " + MONTHS * UsageEvents.BATCH);
    }
    int each = events / MONTHS;
    YearMonth first = last.minusMonths(MONTHS - 1);
    return LongStream.range(0, MONTHS)
        .mapToObj(i -> new UsageEvents(each, first.plusMonths(i), i * each))
        .toList();
  }

  private void load(String label, MeteredCluster cluster, List<UsageEvents> months)
      throws Exception {
    cluster.defineView("usage", MonthSteps.view(1));
    for (int i = 0; i < MONTHS; i++) {
      Duration before = cluster.server().processorTime();
      double rate = Load.run(months.get(i), cluster, () -> 0).rate();
      double micros =
          cluster.server().processorTime().minus(before).toNanos() / 1e3 / months.get(i).count();
      String line = label + "loading month " + (i + 1);
      String ours =
          "%s/s, %s µs of CPU each, %s".formatted(number(rate), number(micros), size(cluster));
      add(
          tableRates.isEmpty()
              ? Row.toCompare(line, ours, "", "")
              : Row.toCompare(
                  line, ours, number(tableRates.get(i)) + "/s", number(rate / tableRates.get(i))));
    }
  }

  private static String size(MeteredCluster cluster) throws Exception {
    return "disk %d MiB, live heap %d MiB"
        .formatted(cluster.bytes() >> 20, cluster.server().liveHeap() >> 20);
  }

  private void step(String line, MonthSteps steps, Callable<String> work)
      throws InterruptedException {
    ExecutorService thread = Executors.newSingleThreadExecutor();
    Probe reader = new Probe(() -> steps.read(steps.server));
    Probe writer = new Probe(steps::write);
    long start = System.nanoTime();
    try (reader;
        writer) {
      String result = thread.submit(work).get(limit.toMillis(), TimeUnit.MILLISECONDS);
      add(Row.toCompare(line, number(Load.secondsSince(start)) + " s, " + result, "", ""));
    } catch (ExecutionException | TimeoutException e) {
      add(Row.failed(line + ", after " + number(Load.secondsSince(start)) + " s", e));
    } finally {
      thread.shutdownNow();
      thread.awaitTermination(5, TimeUnit.MINUTES);
    }
    Probe idle = Objects.requireNonNullElse(idleReader, reader);
    idleReader = idle;
    add(
        line + ", queries",
        reader,
        "idle: " + idle.summary(),
        number(reader.quantile(0.5) / idle.quantile(0.5)));
    add(line + ", writes", writer, "", "");
  }

  private void add(String line, Probe probe, String baseline, String ratio) {
    add(new Row(line, probe.summary(), baseline, ratio, "none fails", probe.failures.isEmpty()));
    probe.failures.stream().limit(1).forEach(first -> System.out.println("  first: " + first));
  }

  private void add(Row row) {
    System.out.println(String.join(" | ", row.line(), row.ours(), row.baseline(), row.ratio()));
    rows.add(row);
  }
}
