package io.parley.bench;

import io.parley.persistence.JpaStore;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogReader;
import io.parley.replica.EntryFilter;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.StreamPattern;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.runner.RunnerException;

/**
 * Measures reading the 1,000 entries of one stream, key or hour from H2, and the heap that a store
 * retains. The baseline is a log of a tenth of the length.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 8, time = 1)
@Measurement(iterations = 5, time = 500, timeUnit = TimeUnit.MILLISECONDS)
public class StreamsBenchmark {
  private static final int SHORT = 100_000;
  private static final int ROUNDS = 3;
  private static final double MIB = 1 << 20;

  /** The folder of a database that {@link #measure} has filled. */
  @Param("")
  public String log;

  private Database database;
  private JpaStore store;
  private ReplicaState state;

  /** Opens the database. */
  @Setup
  public void open() {
    Benchmarks.quieten();
    database = Database.ours(Path.of(log));
    store = database.store();
    state = GrownLog.open(GrownLog.WRITER, store).state();
  }

  /** Closes it for the next process. */
  @TearDown
  public void close() {
    store.end();
    database.close();
  }

  /** Reads a stream whose entries are spread over the log. */
  @Benchmark
  public LogPage stream() {
    return read(EntryFilter.ALL.inStreams(List.of(new StreamPattern(IndexedLog.STREAM))));
  }

  /** Reads a key whose entries are spread over the log. */
  @Benchmark
  public LogPage key() {
    return read(new EntryFilter(List.of(), IndexedLog.KEY, 0, Long.MAX_VALUE));
  }

  /** Reads the hour in the middle of the log. */
  @Benchmark
  public LogPage hour() {
    long from = IndexedLog.START + state.entries() / IndexedLog.SELECTED / 2 * IndexedLog.HOUR;
    return read(new EntryFilter(List.of(), null, from, from + IndexedLog.HOUR));
  }

  private LogPage read(EntryFilter filter) {
    LogPage page =
        new LogReader(store)
            .page(state, filter, Optional.empty(), IndexedLog.SELECTED, Long.MAX_VALUE);
    if (page.entries().size() != IndexedLog.SELECTED || page.more()) {
      throw new AssertionError(
          "entries: got %d%s, want %d"
              .formatted(
                  page.entries().size(), page.more() ? " and more" : "", IndexedLog.SELECTED));
    }
    return page;
  }

  static List<Row> measure(Path folder) throws RunnerException {
    Path shorter = folder.resolve("short");
    Path longer = folder.resolve("long");
    double shortHeap = fill(shorter, SHORT);
    double longHeap = fill(longer, 10 * SHORT);
    List<Row> rows = new ArrayList<>();
    for (String by : List.of("stream", "key", "hour")) {
      var baseline = new Rounds.Case(StreamsBenchmark.class, by, "log", shorter.toString());
      var ours = new Rounds.Case(StreamsBenchmark.class, by, "log", longer.toString());
      Rounds rounds = Rounds.run(ROUNDS, List.of(baseline, ours));
      rows.add(
          Row.atMost(
              "Reading the 1,000 entries of one " + by + ", in a log of 1e6 / of 1e5",
              Row.number(rounds.median(ours)) + " ms",
              Row.number(rounds.median(baseline)) + " ms",
              rounds.ratio(ours, baseline),
              1.5));
    }
    rows.add(
        new Row(
            "Heap of the process, with H2's cache, after 1e6 keys and ids / after 1e5",
            Row.number(longHeap) + " MiB",
            Row.number(shortHeap) + " MiB",
            Row.number(longHeap / shortHeap),
            "< 16 MiB more",
            longHeap - shortHeap < 16));
    return rows;
  }

  /** Returns the heap in use while the store is still open, in MiB. */
  private static double fill(Path folder, int size) {
    try (Database database = Database.ours(folder)) {
      JpaStore store = database.store();
      Replica replica = GrownLog.open(GrownLog.WRITER, store);
      IndexedLog.write(replica, size);
      store.end();
      try {
        return ReplicaHeap.used() / MIB;
      } finally {
        Reference.reachabilityFence(replica);
      }
    }
  }
}
