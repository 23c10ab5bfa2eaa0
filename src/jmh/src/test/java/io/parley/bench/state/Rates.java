package io.parley.bench.state;

import io.parley.bench.Row;
import java.util.List;
import java.util.stream.IntStream;

/** The calls a second of one load, in each turn. */
record Rates(List<Double> turns) {
  static Rates of(double rate) {
    return new Rates(List.of(rate));
  }

  double median() {
    return Row.median(turns.stream().mapToDouble(Double::doubleValue));
  }

  /**
   * The median of the turns' ratios. A ratio of medians could compare a time when the machine was
   * fast with one when it was slow.
   */
  double ratioTo(Rates other) {
    return Row.median(
        IntStream.range(0, turns.size()).mapToDouble(i -> turns.get(i) / other.turns.get(i)));
  }

  String text() {
    return Turns.perSecond(median());
  }
}
