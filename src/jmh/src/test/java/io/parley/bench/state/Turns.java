package io.parley.bench.state;

import io.parley.bench.Benchmarks;
import io.parley.bench.Row;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Compares loads in short turns, so that a change in the machine's speed affects all of them. */
final class Turns {
  static final Duration TURN = Duration.ofSeconds(3);
  private static final int TURNS = 3;

  /** Many threads fill the processors, so their rates vary more, and their median needs more. */
  private static final int BUSY_TURNS = 7;

  private static final int QUIET_PERCENT = 40;
  private static final int QUIET_SECONDS = 10;

  /** One call of one contender. */
  record Entrant(Contender contender, String call) {}

  private Turns() {}

  /** The rates of each entrant. */
  static List<Rates> take(List<Entrant> all, int threads) throws IOException {
    List<List<Double>> rates = all.stream().<List<Double>>map(_ -> new ArrayList<>()).toList();
    for (int turn = 0; turn < (threads > 1 ? BUSY_TURNS : TURNS); turn++) {
      for (int i = 0; i < all.size(); i++) {
        awaitQuiet();
        rates.get(i).add(all.get(i).contender().rate(all.get(i).call(), threads, TURN));
      }
    }
    return rates.stream().map(Rates::new).toList();
  }

  /** Lets the compilers finish what the last load has left them, which would slow the next one. */
  static void awaitQuiet() {
    int seconds = 0;
    while (seconds < QUIET_SECONDS && Benchmarks.othersPercent() > QUIET_PERCENT) {
      seconds++;
    }
  }

  static String perSecond(double rate) {
    return Row.number(rate) + "/s";
  }
}
