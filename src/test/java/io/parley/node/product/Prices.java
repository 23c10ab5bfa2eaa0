package io.parley.node.product;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The factors by which the view's definitions multiply an amount. It uses no code of the product.
 */
final class Prices {
  private static final class Change {
    /** The first period. */
    final String from;

    final int factor;
    final long time;

    /** Since when all nodes have it. */
    long known = Long.MAX_VALUE;

    Change(String from, int factor, long time) {
      this.from = from;
      this.factor = factor;
      this.time = time;
    }
  }

  private final List<Change> changes = new ArrayList<>();

  /** No factor is used twice, so that an amount shows its definition. */
  private int highest = 1;

  int next() {
    return highest + 1;
  }

  void changed(String from, long time) {
    changes.add(new Change(from, ++highest, time));
  }

  void knownEverywhere(long time) {
    changes.forEach(one -> one.known = Math.min(one.known, time));
  }

  void restore(long time) {
    changes.removeIf(one -> one.time > time);
    changes.stream().filter(one -> one.known > time).forEach(one -> one.known = Long.MAX_VALUE);
  }

  /** All that were ever defined. */
  Set<Integer> all() {
    return IntStream.rangeClosed(1, highest).boxed().collect(Collectors.toSet());
  }

  /**
   * The factors of which a period must have one. A closing that has raced with a change may have
   * either.
   *
   * @param closed when its first statement was begun
   */
  Set<Integer> of(String period, long closed) {
    Set<Integer> possible = new TreeSet<>(Set.of(1));
    for (Change one : changes) {
      if (period.compareTo(one.from) >= 0 && closed > one.time) {
        if (closed > one.known) {
          possible.clear();
        }
        possible.add(one.factor);
      }
    }
    return possible;
  }
}
