package io.parley.node.product;

import static io.parley.node.product.Disagreement.unless;

import io.parley.node.product.Answers.Item;
import io.parley.node.product.Model.Copy;
import io.parley.node.product.Model.Sale;
import jakarta.json.JsonObject;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that all figures of a period have one definition, and that it is the right one. */
final class PriceCheck {
  private final Model model;
  private final List<JsonObject> periods;

  /** For each period, the factors that fit all figures so far. */
  private final Map<String, Set<Integer>> possible = new HashMap<>();

  PriceCheck(Model model, List<JsonObject> periods) {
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
