package io.parley.bench.state;

import static io.parley.bench.state.Turns.TURN;
import static io.parley.bench.state.Turns.perSecond;

import io.parley.bench.Row;
import io.parley.bench.ServerNode;
import io.parley.bench.metering.Options;
import io.parley.it.upgrade.ReleasedWar;
import io.parley.released.LibraryJar;
import io.parley.released.Released;
import io.parley.run.Database;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures blocking calls against three members each of this checkout, a release and Hazelcast.
 * Each is started and warmed alone. They then take {@link Turns}.
 */
public final class StateBenchmark {
  private static final Released RELEASE = Released.newest();
  private static final Path CLIENT = ServerNode.WAR.resolveSibling("parley-client.jar");
  private static final int WATCHED_WRITES = 300;

  /** The least ratio to the release. */
  private static final double FLOOR = 0.95;

  /**
   * @param goal the wanted ratio to Hazelcast
   */
  private record Load(String call, int threads, double goal) {
    String label() {
      return "`%s`, %d %s".formatted(call, threads, threads == 1 ? "thread" : "threads");
    }
  }

  private static final List<Load> LOADS =
      List.of(
          new Load("add", 64, 0.5),
          new Load("put", 64, 1),
          new Load("get", 64, 0.5),
          new Load("add", 1, 0.25),
          new Load("put", 1, 0.25),
          new Load("get", 1, 0.25));

  private final Duration warmUp = Duration.parse(Options.get("warm", "PT3M"));
  private final int names = Integer.parseInt(Options.get("names", "1000000"));
  private final Map<Contender, double[]> firstMinute = new HashMap<>();
  private final List<Row> rows = new ArrayList<>();

  private StateBenchmark() {}

  public static List<Row> measure(Path folder) throws Exception {
    StateBenchmark benchmark = new StateBenchmark();
    for (Database database : Options.read().databases()) {
      benchmark.measure(folder.resolve(database.name()), database);
    }
    return benchmark.rows;
  }

  private void measure(Path folder, Database database) throws Exception {
    Path releasedWar = ReleasedWar.of(RELEASE);
    Path releasedClient = ReleasedWar.jar(LibraryJar.CLIENT).toAbsolutePath();
    String on = database == Database.H2 ? "H2: " : "PostgreSQL: ";
    try (Contender ours = new Contender("Parley", folder.resolve("ours"))) {
      ours.startParley(ServerNode.WAR, CLIENT, database);
      warm(ours);
      try (Contender release = new Contender(RELEASE.commit(), folder.resolve("release"));
          Contender hazelcast = new Contender("Hazelcast", folder.resolve("hazelcast"))) {
        release.startParley(releasedWar, releasedClient, database);
        warm(release);
        hazelcast.startHazelcast();
        warm(hazelcast);
        compare(on, ours, release, hazelcast);
      }
      CollectionLoads collections = new CollectionLoads(on, ours, this::report);
      collections.besideRegisters();
      if (database == Database.H2) {
        collections.besidePekko(folder);
      }
      if (names > 0) {
        manyNames(on, ours);
        collections.inALargeSet(names);
      }
    }
  }

  /** Runs all loads in turn, and notes the mean rates of the first minute. */
  private void warm(Contender contender) throws IOException {
    Duration round = TURN.multipliedBy(LOADS.size());
    long early = Math.min(warmUp.dividedBy(round), Duration.ofMinutes(1).dividedBy(round));
    double[] rates = new double[LOADS.size()];
    for (int i = 0; i < warmUp.dividedBy(round); i++) {
      for (int load = 0; load < rates.length; load++) {
        double rate = contender.rate(LOADS.get(load).call(), LOADS.get(load).threads(), TURN);
        rates[load] += i < early ? rate / early : 0;
      }
    }
    firstMinute.put(contender, rates);
  }

  private void compare(String on, Contender ours, Contender release, Contender hazelcast)
      throws IOException {
    List<Contender> all = List.of(ours, release, hazelcast);
    double remoteReads = 0;
    for (Load load : LOADS) {
      double[] rates = medians(all, load.call(), load.threads());
      report(rates(on + load.label(), rates[0], release, rates[1], FLOOR));
      report(rates(on + load.label(), rates[0], hazelcast, rates[2], load.goal()));
      remoteReads = load.call().equals("get") ? Math.max(remoteReads, rates[2]) : remoteReads;
    }
    for (int i = 0; i < LOADS.size(); i++) {
      double our = firstMinute.getOrDefault(ours, new double[0])[i];
      for (Contender other : List.of(release, hazelcast)) {
        double their = firstMinute.getOrDefault(other, new double[0])[i];
        report(
            Row.toCompare(
                on + LOADS.get(i).label() + ", in the first minute",
                perSecond(our),
                other.name() + " " + perSecond(their),
                Row.number(our / their)));
      }
    }
    for (Contender contender : List.of(ours, release)) {
      contender.rate("post", 4, TURN.multipliedBy(5));
    }
    double[] plain = medians(List.of(ours, release), "post", 1);
    report(
        Row.toCompare(
            on + "increments on one plain HTTP connection",
            perSecond(plain[0]),
            release.name() + " " + perSecond(plain[1]),
            Row.number(plain[0] / plain[1])));
    double[] delays = ours.run("watch " + WATCHED_WRITES);
    for (Contender other : List.of(release, hazelcast)) {
      double[] theirs = other.run("watch " + WATCHED_WRITES);
      report(
          Row.toCompare(
              on + "until a watcher at another node sees a write, median and 99 %",
              milliseconds(delays),
              other.name() + " " + milliseconds(theirs),
              Row.number(delays[0] / theirs[0])));
    }
    report(
        rates(
            on + "reads from a live view",
            ours.rate("live", 2, TURN),
            hazelcast,
            remoteReads,
            100));
    for (Contender contender : all) {
      contender.run("check");
    }
  }

  /** The median rate of each contender. */
  private static double[] medians(List<Contender> all, String call, int threads)
      throws IOException {
    return Turns.medians(all.stream().map(one -> new Turns.Entrant(one, call)).toList(), threads);
  }

  private void manyNames(String on, Contender ours) throws IOException, InterruptedException {
    String with = on + String.format(Locale.ROOT, "%,d registers, ", names);
    double before = ours.liveHeap();
    report(Row.toCompare(with + "creating them", perSecond(ours.run("fill " + names)[0]), "", ""));
    for (String call : List.of("put", "get")) {
      double rate = ours.rate(call + "-many", 64, TURN.multipliedBy(5));
      report(Row.toCompare(with + "`" + call + "` at random", perSecond(rate), "", ""));
    }
    double after = ours.liveHeap();
    report(
        Row.toCompare(
            with + "live heap",
            Row.number(after) + " MiB",
            "before " + Row.number(before) + " MiB",
            Row.number(after / before)));
  }

  /** Prints the row at once, because a run is long and a later part may fail. */
  private void report(Row row) {
    System.out.println(String.join(" | ", row.line(), row.ours(), row.baseline(), row.ratio()));
    rows.add(row);
  }

  private static Row rates(String line, double ours, Contender other, double theirs, double least) {
    return Row.atLeast(
        line, perSecond(ours), other.name() + " " + perSecond(theirs), ours / theirs, least);
  }

  private static String milliseconds(double[] delays) {
    return Row.number(delays[0]) + " and " + Row.number(delays[1]) + " ms";
  }
}
