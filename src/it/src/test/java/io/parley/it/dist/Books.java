package io.parley.it.dist;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.summingLong;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** What the tills of {@link YearIT} have sold, by their own count. No figure comes from Parley. */
@NullMarked
final class Books {
  static final String YEAR = "2024";

  /** The till and the period of the starter's orders, which have no date and are in cents. */
  static final String WEB = "web";

  record Sale(String id, String till, String period, String customer, int quantity) {
    String json() {
      return "{\"day\":\"%s-15\",\"quantity\":%s}".formatted(period, quantity);
    }

    String csv() {
      return "%s,%s,%s-15,%s\n".formatted(id, customer, period, quantity);
    }
  }

  private final Map<String, Sale> sales = new LinkedHashMap<>();
  private final TreeMap<String, Integer> prices = new TreeMap<>(Map.of(WEB, 1));
  private final Set<String> erased = new HashSet<>();
  private final Set<String> changed = new HashSet<>();
  private final StockBook stock = new StockBook(this::knows);

  static String period(int month) {
    return YEAR + (month < 10 ? "-0" : "-") + month;
  }

  /** The name under which sums are compared. */
  static String line(String period, String till, String customer) {
    return String.join(" ", period, till, customer);
  }

  StockBook stock() {
    return stock;
  }

  void price(int fromMonth, int cents) {
    prices.put(period(fromMonth), cents);
  }

  /** All quantities differ, so that a doubled sale cannot make up for a lost one. */
  Sale sell(String till, int month, String customer) {
    int number = sales.size() + 1;
    return enter(new Sale("r" + number, till, period(month), customer, number));
  }

  /** Changes the quantity of the first such sale. */
  Sale correct(String till, String period, String customer, int quantity) {
    Sale wrong = kept(sale -> lineOf(sale).equals(line(period, till, customer))).get(0);
    return enter(new Sale(wrong.id(), till, period, customer, quantity));
  }

  Sale enter(Sale sale) {
    sales.put(sale.id(), sale);
    changed.add(sale.period());
    return sale;
  }

  void erase(String customer) {
    erased.add(customer);
  }

  boolean knows(String customer) {
    return !erased.contains(customer);
  }

  /** A till's export of a month and the one before it. */
  String export(String till, int month) {
    Set<String> periods = Set.of(period(month - 1), period(month));
    return kept(sale -> sale.till().equals(till) && periods.contains(sale.period())).stream()
        .map(Sale::csv)
        .collect(joining("", "receipt,customer,day,quantity\n", ""));
  }

  /** The cents of these customers, by {@link #line}. */
  Map<String, Long> sums(Predicate<String> customers) {
    return sales.values().stream()
        .filter(sale -> customers.test(sale.customer()))
        .collect(groupingBy(Books::lineOf, TreeMap::new, summingLong(this::cents)));
  }

  long webCents(Predicate<String> customers) {
    return sales.values().stream()
        .filter(sale -> sale.till().equals(WEB) && customers.test(sale.customer()))
        .mapToLong(this::cents)
        .sum();
  }

  /** The periods that have had a sale or a correction since the last call. */
  Set<String> takeChangedPeriods() {
    Set<String> periods = Set.copyOf(changed);
    changed.clear();
    return periods;
  }

  private List<Sale> kept(Predicate<Sale> wanted) {
    return sales.values().stream().filter(sale -> knows(sale.customer())).filter(wanted).toList();
  }

  private static String lineOf(Sale sale) {
    return line(sale.period(), sale.till(), sale.customer());
  }

  private long cents(Sale sale) {
    long price = Objects.requireNonNull(prices.floorEntry(sale.period())).getValue();
    return price * sale.quantity();
  }
}
