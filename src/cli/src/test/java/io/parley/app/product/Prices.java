package io.parley.app.product;

import static io.parley.app.product.Disagreement.unless;

import io.parley.app.product.Answers.Item;
import io.parley.app.product.Model.Copy;
import io.parley.app.product.Model.Sale;
import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  /** A concurrent change has won against this one, so no period may have it. */
  void lost(int factor) {
    changes.removeIf(one -> one.factor == factor);
  }

  int latest() {
    return changes.get(changes.size() - 1).factor;
  }

  String latestFrom() {
    return changes.get(changes.size() - 1).from;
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

  /** Checks that all figures of a period have one definition, and that it is the right one. */
  static final class Check {
    private final Model model;
    private final List<JsonObject> periods;

    /** For each period, the factors that fit all figures so far. */
    private final Map<String, Set<Integer>> possible = new HashMap<>();

    Check(Model model, List<JsonObject> periods) {
      this.model = model;
      this.periods = periods;
    }

    private Set<Integer> factorsAt(long time) {
      JsonObject period = Comparison.periodAt(time, periods);
      long closed =
          Answers.list(period, "statements").stream()
              .findFirst()
              .map(first -> Clock.micros(first.getString("opened")))
              .orElse(Long.MAX_VALUE);
      return possible.computeIfAbsent(
          period.getString("period"), name -> model.prices.of(name, closed));
    }

    private static boolean fits(Item item, Sale sale, int factor) {
      return sale.amount()
              .multiply(BigDecimal.valueOf(item.count() * factor))
              .compareTo(item.amount())
          == 0;
    }

    /** The copies are those of the item's sale. */
    void require(Item item, List<Copy> copies, String where) {
      Sale sale = copies.get(0).sale;
      List<Set<Integer>> factors =
          copies.stream()
              .map(model::time)
              .filter(time -> item.bounds() == null || item.bounds().has(time))
              .map(this::factorsAt)
              .toList();
      unless(
          factors.stream().flatMap(Set::stream).anyMatch(factor -> fits(item, sale, factor)),
          where + " has the price of the period",
          item,
          sale,
          factors);
      if (factors.size() == 1) {
        factors.get(0).removeIf(factor -> !fits(item, sale, factor));
      }
    }

    void requireAny(Item item, Sale sale, String where) {
      unless(
          model.prices.all().stream().anyMatch(factor -> fits(item, sale, factor)),
          where + " has a price that was defined",
          item,
          sale);
    }

    /** Whether the periods with figures differ in their definitions. */
    boolean hasSeveral() {
      return possible.values().stream().distinct().count() > 1;
    }
  }
}
