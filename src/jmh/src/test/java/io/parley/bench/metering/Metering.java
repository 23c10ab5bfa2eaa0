package io.parley.bench.metering;

import static io.parley.bench.Row.number;

import io.parley.bench.Row;
import io.parley.bench.ServerNode;
import io.parley.bench.metering.UsageEvents.Total;
import io.parley.postgres.PostgresServer;
import io.parley.run.Database;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Measures the plain table, and then Parley on each database. They take turns on the machine. */
public final class Metering {
  private final Options options = Options.read();
  private final UsageEvents events = new UsageEvents(options.events());
  private final Map<String, Total> expected = events.totals();
  private final List<Row> rows = new ArrayList<>();

  /**
   * @param bytes for each event
   * @param totals the seconds of the first query
   * @param repeated the seconds of the same query again
   */
  private record Baseline(Load load, double bytes, double totals, double repeated) {}

  private Metering() {}

  public static List<Row> measure(Path folder) throws Exception {
    return Boolean.parseBoolean(Options.get("month", "false"))
        ? OrdinaryMonth.measure(folder)
        : new Metering().run(folder);
  }

  private List<Row> run(Path folder) throws Exception {
    if (options.backup()) {
      for (Database database : options.databases()) {
        rows.addAll(new BackupCost(folder.resolve(database.name()), database, events).measure());
      }
      return rows;
    }
    String other = options.other();
    Path otherWar = other.isEmpty() ? null : Options.war(other);
    Baseline table = measureTable();
    for (Database database : options.databases()) {
      String name =
          MeteredCluster.label(database)
              + (options.nodes() == 1 ? "" : ", " + options.nodes() + " nodes");
      new Run(name, folder.resolve(database.name()), ServerNode.WAR, database, table).measure();
      if (otherWar != null) {
        Path its = folder.resolve(database.name() + "-other");
        new Run(name + ", " + other, its, otherWar, database, table).measure();
      }
    }
    return rows;
  }

  private Baseline measureTable() throws Exception {
    try (PostgresServer server = PostgresServer.create();
        PlainTable table = new PlainTable(server)) {
      Load load = Load.run(events, table, () -> 0);
      double bytes = (double) table.bytes() / events.count();
      table.vacuum();
      return new Baseline(load, bytes, table.timeTotals(expected), table.timeTotals(expected));
    }
  }

  /** One WAR on one database. */
  private final class Run {
    private final String name;
    private final Path folder;
    private final Path war;
    private final Database database;
    private final Baseline table;

    Run(String name, Path folder, Path war, Database database, Baseline table) {
      this.name = name;
      this.folder = folder;
      this.war = war;
      this.database = database;
      this.table = table;
    }

    /** A failure keeps the rows so far, because a long run is costly to repeat. */
    void measure() {
      try {
        long start = System.nanoTime();
        double emptyStart;
        try (MeteredCluster cluster = launch()) {
          cluster.server().awaitReady();
          emptyStart = Load.secondsSince(start);
          cluster.defineView();
          double rate = load(cluster);
          query(cluster);
          atLeast(
              "rows of a new table in PostgreSQL, beside the node's events",
              events.count() / cluster.fillTable(events.count()),
              rate,
              "/s",
              0.34);
        }
        restart(emptyStart);
      } catch (Exception | AssertionError e) {
        e.printStackTrace(System.out);
        rows.add(Row.failed(name, e));
      }
    }

    private MeteredCluster launch() throws Exception {
      return MeteredCluster.launch(
          folder, war, database, options.nodes(), Map.of("parley.run.dwh", "postgresql"));
    }

    /** Returns the events a second. */
    private double load(MeteredCluster cluster) throws Exception {
      ServerNode server = cluster.server();
      AtomicLong earlyHeap = new AtomicLong();
      System.out.printf("%s: sending events to process %d%n", name, server.server().pid());
      Duration before = server.processorTime();
      Load load = Load.run(events, cluster, () -> earlyHeap.addAndGet(server.liveHeap()));
      double micros = server.processorTime().minus(before).toNanos() / 1e3 / events.count();
      atLeast("events counted", load.rate(), table.load().rate(), "/s", 0.25);
      compare("events acknowledged", load.acknowledgedRate(), table.load().rate(), "/s");
      if (load.isLong()) {
        int last = events.count() - Load.MILLION;
        compare("the first million", load.rateOfMillion(0), table.load().rateOfMillion(0), "/s");
        compare(
            "the last million", load.rateOfMillion(last), table.load().rateOfMillion(last), "/s");
        atLeast(
            "the last million beside the first",
            load.rateOfMillion(last),
            load.rateOfMillion(0),
            "/s",
            0.7);
      }
      alone("processor time of the first node's JVM for an event", micros, " µs");
      atMost("disk for an event", bytes(cluster), table.bytes(), " B", 1.5);
      double heap = mebibytes(server.liveHeap());
      if (load.isLong()) {
        compare("live heap, beside that after a million", heap, mebibytes(earlyHeap.get()), " MiB");
      } else {
        alone("live heap", heap, " MiB");
      }
      return load.rate();
    }

    private void query(MeteredCluster cluster) throws Exception {
      atMost("monthly totals by key", cluster.timeTotals(expected), table.totals(), " s", 1);
      compare("the same totals again", cluster.timeTotals(expected), table.repeated(), " s");
    }

    private void restart(double emptyStart) throws Exception {
      long start = System.nanoTime();
      try (MeteredCluster cluster = launch()) {
        cluster.server().awaitReady();
        long calls = cluster.calls();
        compare(
            "restart until the view answers, beside the first start",
            Load.secondsSince(start),
            emptyStart,
            " s");
        if (calls != events.count()) {
          throw new AssertionError("calls: got %d, want %d".formatted(calls, events.count()));
        }
        compare("disk for an event after the restart", bytes(cluster), table.bytes(), " B");
        compare("totals after the restart", cluster.timeTotals(expected), table.totals(), " s");
        if (options.close()) {
          long closing = System.nanoTime();
          cluster.closeMonth(events.month(), events.count());
          alone("closing the month", Load.secondsSince(closing), " s");
          compare("disk for an event after closing", bytes(cluster), table.bytes(), " B");
        }
      }
    }

    private double bytes(MeteredCluster cluster) throws Exception {
      return (double) cluster.bytes() / events.count();
    }

    private void atLeast(String what, double ours, double base, String unit, double target) {
      add(Row.atLeast(line(what), number(ours) + unit, number(base) + unit, ours / base, target));
    }

    private void atMost(String what, double ours, double base, String unit, double target) {
      add(Row.atMost(line(what), number(ours) + unit, number(base) + unit, ours / base, target));
    }

    private void compare(String what, double ours, double base, String unit) {
      add(Row.toCompare(line(what), number(ours) + unit, number(base) + unit, number(ours / base)));
    }

    private void alone(String what, double ours, String unit) {
      add(Row.toCompare(line(what), number(ours) + unit, "", ""));
    }

    private String line(String what) {
      return name + ": " + what;
    }

    private void add(Row row) {
      System.out.println(row.line() + ": " + row.ours());
      rows.add(row);
    }
  }

  private static double mebibytes(long bytes) {
    return bytes / (double) (1 << 20);
  }
}
