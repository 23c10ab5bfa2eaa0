package io.parley.app.correction.service;

import io.parley.crdt.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Finds neighbours in the log, such as the rows of a file, so that one query can read them. */
final class Runs {
  private Runs() {}

  /** The runs of at least two consecutive entries, each in ascending order. */
  static <T> List<List<T>> among(
      List<T> places, Function<T, Origin> origin, ToLongFunction<T> sequence) {
    List<T> sorted =
        places.stream().sorted(Comparator.comparing(origin).thenComparingLong(sequence)).toList();
    List<List<T>> runs = new ArrayList<>();
    int start = 0;
    for (int end = 1; end <= sorted.size(); end++) {
      T last = sorted.get(end - 1);
      if (end == sorted.size()
          || !origin.apply(sorted.get(end)).equals(origin.apply(last))
          || sequence.applyAsLong(sorted.get(end)) != sequence.applyAsLong(last) + 1) {
        if (end - start > 1) {
          runs.add(sorted.subList(start, end));
        }
        start = end;
      }
    }
    return runs;
  }
}
