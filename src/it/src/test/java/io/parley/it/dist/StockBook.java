package io.parley.it.dist;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingInt;
import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** The part of the {@link Books} that says what the {@link Depot} must have. */
@NullMarked
final class StockBook {
  static final String TEA = "tea";
  static final String CAKE = "cake";
  static final Set<String> ITEMS = Set.of(TEA, CAKE);

  private record Line(String customer, String item, int quantity) {}

  private final Predicate<String> known;
  private final Map<String, Integer> stock = new HashMap<>();
  private final Map<String, Map<String, Integer>> carts = new HashMap<>();
  private final List<Line> ordered = new ArrayList<>();
  private String offer = "";

  /** The predicate tells the customers who have not been erased. */
  StockBook(Predicate<String> known) {
    this.known = known;
  }

  void deliver(String item, int quantity) {
    stock.merge(item, quantity, Integer::sum);
  }

  int left(String item) {
    return stock.getOrDefault(item, 0);
  }

  void wish(String customer, String item, int quantity) {
    carts.computeIfAbsent(customer, any -> new HashMap<>()).put(item, quantity);
  }

  void offer(String text) {
    offer = text;
  }

  void order(String customer) {
    carts
        .getOrDefault(customer, Map.of())
        .forEach(
            (item, quantity) -> {
              deliver(item, -quantity);
              ordered.add(new Line(customer, item, quantity));
            });
    carts.remove(customer);
  }

  /** The units of each item that were ever ordered, also by customers who are erased now. */
  Map<String, Integer> units() {
    return ordered.stream().collect(groupingBy(Line::item, summingInt(Line::quantity)));
  }

  Depot.Figures figures() {
    List<Line> kept = ordered.stream().filter(line -> known.test(line.customer())).toList();
    Map<String, Map<String, Integer>> open = new HashMap<>(carts);
    open.keySet().removeIf(known.negate());
    return new Depot.Figures(
        stock,
        open,
        kept.stream()
            .map(line -> line.customer() + " " + line.quantity() + " " + line.item())
            .sorted()
            .toList(),
        kept.stream().map(Line::customer).collect(toSet()),
        ordered.stream().mapToInt(Line::quantity).max().orElse(0),
        offer);
  }
}
