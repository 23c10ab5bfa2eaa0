package io.parley.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.statement.StatementTask;
import io.parley.node.statement.Statements;
import io.parley.node.view.DefinitionService;
import io.parley.node.view.View;
import io.parley.node.view.ViewTask;
import io.parley.node.view.Views;
import io.parley.node.writer.Write;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.persistence.view.Rewrites;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.statement.Summary;
import io.parley.view.ViewDefinition;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/**
 * Closes a month of usage events while one writer appends. {@code -Dparley.bench.events} sets the
 * number of events, and {@code -Dparley.bench.databases} selects {@code H2} or {@code PostgreSQL}.
 */
final class StatementBenchmark {
  private static final int EVENTS = Integer.getInteger("parley.bench.events", 1_000_000);
  private static final int KEYS = Math.min(10_000, EVENTS);
  private static final long START = Instant.parse("2025-01-01T00:00:00Z").getEpochSecond();
  private static final long SPAN = Duration.ofDays(30).toSeconds();
  private static final String DEFINITION =
      """
      {"streams":["usage"],"time":"/time","zone":"Europe/Berlin","period":"month",
       "fields":{"model":"/model"},"values":{"calls":{"count":true},"tokens":{"sum":"/tokens"}}}
      """;

  /** Appends one after another. */
  private record Appends(double rate, double slowestMillis) {}

  private StatementBenchmark() {}

  static List<Row> measure(Path folder) throws Exception {
    List<Row> rows = new ArrayList<>();
    for (String name :
        System.getProperty("parley.bench.databases", "H2,PostgreSQL").split(",", -1)) {
      try (CleanedNode node = new CleanedNode(folder, name.equals("PostgreSQL"))) {
        rows.addAll(measure(name, node));
      }
    }
    return rows;
  }

  private static NewEntry event(long number) {
    SplittableRandom random = new SplittableRandom(number);
    String json =
        "{\"time\":%d,\"model\":\"m%d\",\"tokens\":%d}"
            .formatted(START + number * SPAN / EVENTS, random.nextInt(3), number % 1000);
    return new NewEntry(
        "usage",
        "application/json",
        json.getBytes(UTF_8),
        new EntryAttributes("customer-" + number % KEYS, Identity.of("e" + number), null));
  }

  private static List<Row> measure(String name, CleanedNode node) throws Exception {
    DataServices data =
        DataServices.of(
            Settings.read(key -> Optional.empty(), "n1"),
            node.writer,
            node.store,
            node.index,
            node.store.answers(),
            StatementBenchmark::now);
    Views views =
        new Views(
            new DefinitionService(data.cells(), node.store, node.index::generation),
            node.writer,
            node.store,
            data.wholeLog(),
            node.store.segments(),
            new Rewrites(node.store.reads()));
    node.onCommit = views::committed;
    Statements statements =
        new Statements(
            new Statements.Parts(
                views,
                node.writer,
                node.store,
                data.wholeLog(),
                new JpaLogTiles(node.store.reads(), node.store.origins()),
                () -> 1,
                StatementBenchmark::now));
    Write<?> definition = views.defining("usage", ViewDefinition.parse(DEFINITION));
    node.write(1, definition.bytes(), i -> definition.operation());
    ViewTask indexing = new ViewTask(views, node.executor);
    StatementTask closing = new StatementTask(statements, node.executor);
    node.everySecond(indexing::tick);
    node.everySecond(closing::tick);
    View view = views.get("usage");
    node.write(EVENTS, 300, i -> batch -> batch.append(event(i)));
    while (view.read(true, reader -> 0).partial()) {
      String problem = view.status(any -> false).problem();
      if (problem != null) {
        throw new AssertionError(problem);
      }
    }

    long end = System.nanoTime() + Duration.ofSeconds(5).toNanos();
    Appends alone = append(node, () -> System.nanoTime() > end);
    System.gc();
    long[] heap = {heapAfterCollection(), 0};
    long began = System.nanoTime();
    Future<Statements.Closed> closed = statements.close(view, "2025-01", false, "bench");
    node.everySecond(() -> heap[1] = Math.max(heap[1], heapAfterCollection()));
    Appends meanwhile = append(node, closed::isDone);
    double seconds = (System.nanoTime() - began) / 1e9;
    check(closed.get().statement().summary().figures());
    closing.stop(Duration.ofSeconds(20));
    indexing.stop(Duration.ofSeconds(20));
    return List.of(
        Row.atMost(
            "%s: closing %d entries of %d keys, until it is final".formatted(name, EVENTS, KEYS),
            Row.number(seconds) + " s",
            "60 s",
            seconds / 60,
            1),
        Row.toCompare(
            name + ": one writer meanwhile, beside one alone; its slowest append",
            "%s/s; %s ms"
                .formatted(Row.number(meanwhile.rate()), Row.number(meanwhile.slowestMillis())),
            "%s/s; %s ms".formatted(Row.number(alone.rate()), Row.number(alone.slowestMillis())),
            Row.number(meanwhile.rate() / alone.rate())),
        Row.toCompare(
            name + ": heap meanwhile, with uncollected old objects, beside that before",
            heap[1] / 1_000_000 + " MB",
            heap[0] / 1_000_000 + " MB",
            ""));
  }

  private static void check(Summary.Figures figures) {
    long tokens = 0;
    for (int i = 0; i < EVENTS; i++) {
      tokens += i % 1000;
    }
    if (figures.keys() != KEYS || !figures.values().equals(List.of("" + EVENTS, "" + tokens))) {
      throw new AssertionError("the statement is wrong: " + figures);
    }
  }

  private static Appends append(CleanedNode node, BooleanSupplier done) throws Exception {
    long began = System.nanoTime();
    long count = 0;
    long slowest = 0;
    for (; !done.getAsBoolean(); count++) {
      long before = System.nanoTime();
      node.write(1, 100, i -> batch -> batch.append("text/plain", new byte[100]));
      slowest = Math.max(slowest, System.nanoTime() - before);
    }
    return new Appends(count * 1e9 / (System.nanoTime() - began), slowest / 1e6);
  }

  private static long heapAfterCollection() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(StatementBenchmark::retained)
        .sum();
  }

  /** Young collections do not update the old generation's figure, so its present one counts. */
  private static long retained(MemoryPoolMXBean pool) {
    return pool.getName().contains("Eden") ? 0 : pool.getUsage().getUsed();
  }

  private static long now() {
    return System.currentTimeMillis() * 1000;
  }
}
