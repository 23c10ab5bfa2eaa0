package io.parley.bench.state;

import io.parley.bench.Row;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Compares loads in short turns, so that a change in the machine's speed affects all of them. */
final class Turns {
  static final Duration TURN = Duration.ofSeconds(3);
  private static final int TURNS = 3;

  /** One call of one contender. */
  record Entrant(Contender contender, String call) {}

  private Turns() {}

  /** The median rate of each entrant. */
  static double[] medians(List<Entrant> all, int threads) throws IOException {
    double[][] rates = new double[all.size()][TURNS];
    for (int turn = 0; turn < TURNS; turn++) {
      for (int i = 0; i < all.size(); i++) {
        rates[i][turn] = all.get(i).contender().rate(all.get(i).call(), threads, TURN);
      }
    }
    return Arrays.stream(rates)
        .mapToDouble(turns -> Arrays.stream(turns).sorted().toArray()[TURNS / 2])
        .toArray();
  }

  static String perSecond(double rate) {
    return Row.number(rate) + "/s";
  }
}
