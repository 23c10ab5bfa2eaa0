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
import java.util.Objects;

/**
 * Measures blocking calls against three members each of this checkout, the last release, Redis and
 * Hazelcast. Each is started and warmed alone. They then take {@link Turns} in two groups, because
 * an idle server takes some of the machine too.
 */
public final class StateBenchmark {
  private static final Released RELEASE = Released.newest();
  private static final Path CLIENT = ServerNode.WAR.resolveSibling("parley-client.jar");
  private static final int WATCHED_WRITES = 300;
  private static final int MANY = 64;

  private record Load(String call, int threads) {
    String label() {
      return "`%s`, %d %s".formatted(call, threads, threads == 1 ? "thread" : "threads");
    }

    boolean writes() {
      return !call.equals("get");
    }
  }

  private static final List<Load> LOADS =
      List.of(
          new Load("add", MANY),
          new Load("put", MANY),
          new Load("get", MANY),
          new Load("add", 1),
          new Load("put", 1),
          new Load("get", 1));

  private final Duration warmUp = Duration.parse(Options.get("warm", "PT4M"));
  private final int names = Integer.parseInt(Options.get("names", "1000000"));
  private final Map<Contender, double[]> firstMinute = new HashMap<>();
  private final List<Row> rows = new ArrayList<>();
  private final Path folder;

  private StateBenchmark(Path folder) {
    this.folder = folder;
  }

  public static List<Row> measure(Path folder) throws Exception {
    StateBenchmark benchmark = new StateBenchmark(folder);
    for (Database database : Options.read().databases()) {
      if (database == Database.H2) {
        benchmark.onH2();
      } else {
        benchmark.onPostgres();
      }
    }
    return benchmark.rows;
  }

  private Contender contender(String name) throws IOException {
    return new Contender(name, folder.resolve(name.toLowerCase(Locale.ROOT)));
  }

  private void onH2() throws Exception {
    try (Contender redis = contender("Redis")) {
      redis.startRedis(Options.get("redis", "redis-server"));
      // Only its client has code to compile.
      warm(redis, warmUp.dividedBy(3));
      embedded(redis);
      servers(redis);
      redis.checkCounters();
    }
  }

  private void embedded(Contender redis) throws IOException {
    try (Contender embedded = contender("Embedded")) {
      embedded.startEmbedded();
      warm(embedded, warmUp);
      for (Load load : LOADS) {
        compareEmbedded(load, embedded, redis);
      }
      embedded.checkCounters();
      sessions(embedded, redis);
      if (names > 0) {
        double few = turns(List.of(embedded), new Load("put", MANY)).getFirst().median();
        manyNames(embedded, names / 10, 2048, few);
        manyNames(embedded, names, 200, few);
      }
    }
  }

  private void servers(Contender redis) throws IOException, InterruptedException {
    try (Contender client = contender("Client");
        Contender release = contender(RELEASE.commit());
        Contender hazelcast = contender("Hazelcast")) {
      startServers(client, release, Database.H2);
      hazelcast.startHazelcast();
      warm(hazelcast, warmUp.dividedBy(2));
      for (Load load : LOADS) {
        compareClient(load, client, release, redis, hazelcast);
      }
      for (Contender contender : List.of(client, release, hazelcast)) {
        contender.checkCounters();
      }
      watches(client, hazelcast);
    }
  }

  private void onPostgres() throws Exception {
    try (Contender client = contender("PostgreSQL");
        Contender release = contender(RELEASE.commit() + "-PostgreSQL")) {
      startServers(client, release, Database.POSTGRESQL);
      for (Load load : LOADS) {
        List<Rates> rates = turns(List.of(client, release), load);
        report(
            client,
            load.label(),
            rates.get(0),
            release.name(),
            rates.get(1),
            load.writes() ? 3 : 1);
      }
      client.checkCounters();
    }
  }

  private void startServers(Contender client, Contender release, Database database)
      throws IOException, InterruptedException {
    Path releasedWar = ReleasedWar.of(RELEASE);
    client.startParley(ServerNode.WAR, CLIENT, database);
    warm(client, warmUp);
    release.startParley(releasedWar, ReleasedWar.jar(LibraryJar.CLIENT).toAbsolutePath(), database);
    warm(release, warmUp);
  }

  /** Runs all loads in turn, and notes the mean rates of the first minute. */
  private void warm(Contender contender, Duration time) throws IOException {
    Duration round = TURN.multipliedBy(LOADS.size());
    long early = Math.min(time.dividedBy(round), Duration.ofMinutes(1).dividedBy(round));
    double[] rates = new double[LOADS.size()];
    for (int i = 0; i < time.dividedBy(round); i++) {
      for (int load = 0; load < rates.length; load++) {
        double rate = contender.rate(LOADS.get(load).call(), LOADS.get(load).threads(), TURN);
        rates[load] += i < early ? rate / early : 0;
      }
    }
    firstMinute.put(contender, rates);
  }

  private void compareEmbedded(Load load, Contender embedded, Contender redis) throws IOException {
    String label = load.label();
    List<Rates> rates = turns(List.of(embedded, redis), load);
    report(
        embedded, label + ", floor", rates.get(0), "Redis", rates.get(1), load.writes() ? 1 : 10);
    report(embedded, label, rates.get(0), "Redis", rates.get(1), load.writes() ? 2 : 100);
    reportFirstMinute(embedded, load, rates.get(0));
    if (load.writes() && load.threads() == 1) {
      double limit = SyncLoop.rate(folder, TURN);
      report(
          Row.toCompare(
              "Embedded: " + label,
              rates.get(0).text(),
              "writing and syncing a file " + perSecond(limit),
              Row.number(rates.get(0).median() / limit)));
    }
  }

  private void compareClient(
      Load load, Contender client, Contender release, Contender redis, Contender hazelcast)
      throws IOException {
    String label = load.label();
    List<Rates> rates = turns(List.of(client, release, redis, hazelcast), load);
    boolean manyWrite = load.writes() && load.threads() == MANY;
    String floor = manyWrite ? ", floor" : "";
    report(client, label + floor, rates.get(0), release.name(), rates.get(1), manyWrite ? 1.5 : 1);
    report(client, label, rates.get(0), "Redis", rates.get(2), manyWrite ? 1 : 0.8);
    reportFirstMinute(client, load, rates.get(0));
    report(
        Row.toCompare(
            "Hazelcast: " + label,
            rates.get(3).text(),
            "Redis " + rates.get(2).text(),
            Row.number(rates.get(3).ratioTo(rates.get(2)))));
  }

  private void reportFirstMinute(Contender ours, Load load, Rates warm) {
    double early = Objects.requireNonNull(firstMinute.get(ours))[LOADS.indexOf(load)];
    report(
        ours,
        load.label() + ", first minute",
        Rates.of(early),
        "warm",
        Rates.of(warm.median()),
        0.5);
  }

  private void watches(Contender client, Contender hazelcast) throws IOException {
    double[] ours = client.run("watch " + WATCHED_WRITES);
    double[] theirs = hazelcast.run("watch " + WATCHED_WRITES);
    report(
        Row.toCompare(
            "Client: until a watcher at another node sees a write, median and 99 %",
            milliseconds(ours),
            "Hazelcast " + milliseconds(theirs),
            Row.number(ours[0] / theirs[0])));
    double reads = client.rate("live", 2, TURN);
    report(Row.toCompare("Client: reads from a live map", perSecond(reads), "", ""));
  }

  private void sessions(Contender embedded, Contender redis) throws IOException {
    for (Contender contender : List.of(embedded, redis)) {
      contender.rate("session", MANY, warmUp.dividedBy(4));
    }
    for (Load load : List.of(new Load("session", MANY), new Load("session", 1))) {
      List<Rates> rates = turns(List.of(embedded, redis), load);
      report(embedded, load.label(), rates.get(0), "Redis", rates.get(1), 2);
    }
  }

  private void manyNames(Contender ours, int count, int bytes, double few) throws IOException {
    String with = String.format(Locale.ROOT, "%,d values of %,d B, ", count, bytes);
    double created = ours.run("fill " + count + " " + bytes)[0];
    report(Row.toCompare(ours.name() + ": " + with + "creating them", perSecond(created), "", ""));
    // These turns are longer, because the work that a write leaves for later counts too.
    double written = ours.rate("put-many", MANY, TURN.multipliedBy(10));
    report(ours, with + "`put` at random", Rates.of(written), "among 1,000", Rates.of(few), 0.5);
    double read = ours.rate("get-many", MANY, TURN.multipliedBy(3));
    report(Row.toCompare(ours.name() + ": " + with + "`get` at random", perSecond(read), "", ""));
  }

  private static List<Rates> turns(List<Contender> all, Load load) throws IOException {
    return Turns.take(
        all.stream().map(one -> new Turns.Entrant(one, load.call())).toList(), load.threads());
  }

  private void report(
      Contender ours, String line, Rates rate, String other, Rates theirs, double least) {
    report(
        Row.atLeast(
            ours.name() + ": " + line,
            rate.text(),
            other + " " + theirs.text(),
            rate.ratioTo(theirs),
            least));
  }

  private void report(Row row) {
    rows.add(row.printed());
  }

  private static String milliseconds(double[] delays) {
    return Row.number(delays[0]) + " and " + Row.number(delays[1]) + " ms";
  }
}
