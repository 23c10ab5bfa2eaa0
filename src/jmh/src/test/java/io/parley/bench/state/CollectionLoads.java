package io.parley.bench.state;

import io.parley.bench.Row;
import io.parley.bench.metering.Options;
import io.parley.bench.state.Turns.Entrant;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Measures sets and maps at embedded nodes, beside registers and beside Pekko. */
public final class CollectionLoads {
  private static final Duration WARM_UP = Duration.ofSeconds(15);
  private static final List<Integer> THREADS = List.of(64, 1);
  private static final double OF_REGISTERS = 0.7;

  private final Contender ours;
  private final List<Row> rows = new ArrayList<>();

  private CollectionLoads(Contender ours) {
    this.ours = ours;
  }

  public static List<Row> measure(Path folder) throws IOException {
    try (Contender ours = new Contender("Embedded", folder.resolve("embedded"))) {
      ours.startEmbedded();
      CollectionLoads loads = new CollectionLoads(ours);
      loads.besideRegisters();
      loads.besidePekko(folder);
      loads.inALargeSet(Integer.parseInt(Options.get("names", "1000000")));
      return loads.rows;
    }
  }

  private void besideRegisters() throws IOException {
    List<Entrant> calls =
        List.of(new Entrant(ours, "put"), new Entrant(ours, "member"), new Entrant(ours, "entry"));
    for (Entrant call : calls) {
      ours.rate(call.call(), 64, WARM_UP.multipliedBy(2));
    }
    for (int threads : THREADS) {
      List<Rates> rates = Turns.take(calls, threads);
      compare(
          "`set.add`, threads: " + threads,
          rates.get(1),
          "`register.put`",
          rates.get(0),
          OF_REGISTERS);
      compare(
          "`map.put`, threads: " + threads,
          rates.get(2),
          "`register.put`",
          rates.get(0),
          OF_REGISTERS);
    }
  }

  /** Without a delay, Pekko's store syncs each change. With one, a crash loses the last changes. */
  private void besidePekko(Path folder) throws IOException {
    for (String writeBehind : List.of("off", "200ms")) {
      String name = "Pekko, write-behind " + writeBehind;
      try (Contender pekko = new Contender(name, folder.resolve("pekko-" + writeBehind))) {
        pekko.startPekko(writeBehind);
        pekko.rate("member", 64, WARM_UP.multipliedBy(2));
        for (int threads : THREADS) {
          List<Rates> rates =
              Turns.take(
                  List.of(new Entrant(ours, "member"), new Entrant(pekko, "member")), threads);
          compare("`set.add`, threads: " + threads, rates.get(0), name, rates.get(1), 1);
        }
      }
    }
  }

  /** Each call adds a new member, and removes it again. */
  private void inALargeSet(int members) throws IOException {
    ours.run("fill-set small 10");
    ours.run("fill-set large " + members);
    ours.rate("large", 64, WARM_UP);
    List<Rates> rates =
        Turns.take(List.of(new Entrant(ours, "large"), new Entrant(ours, "small")), 64);
    String label = String.format(Locale.ROOT, "`add` and `remove` among %,d members", members);
    compare(label, rates.get(0), "among ten", rates.get(1), 1);
  }

  private void compare(String label, Rates rate, String other, Rates theirs, double goal) {
    rows.add(
        Row.atLeast(label, rate.text(), other + " " + theirs.text(), rate.ratioTo(theirs), goal)
            .printed());
  }
}
