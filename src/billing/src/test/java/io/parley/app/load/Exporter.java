package io.parley.app.load;

import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;

/** A shop's system, which keeps the true sales, changes them, and writes exports of them. */
@NullMarked
final class Exporter {
  private static final List<String> ITEMS = List.of("tea", "soap", "comb", "towel");

  /** The numbers from here on are those of a second till, which has its own exports. */
  private static final int OTHER_TILL = 1000;

  final boolean hasIds;
  private final boolean json;
  private final boolean hasTimeOfDay;
  private final boolean hasEqualRows;
  private final boolean reusesName;
  private final boolean hasOtherTill;
  private final Random random;
  private final Consumer<String> log;
  private final TreeMap<Integer, Sale> sales = new TreeMap<>();

  /** The numbers of the sales that have been exported as each row. */
  private final Map<Sale, Set<Integer>> exportedAs = new HashMap<>();

  private final Map<Integer, Integer> movedFrom = new HashMap<>();

  private LocalDateTime now = LocalDateTime.of(2026, 3, 1, 9, 0);
  private int sold;
  private int soldElsewhere = OTHER_TILL;
  private int exported;
  private int files;

  Exporter(Random random, Consumer<String> log) {
    this.random = random;
    this.log = log;
    hasIds = random.nextBoolean();
    json = random.nextInt(3) == 0;
    hasTimeOfDay = random.nextBoolean();
    hasEqualRows = random.nextBoolean();
    reusesName = random.nextInt(3) == 0;
    hasOtherTill = random.nextInt(6) == 0;
  }

  boolean hadAnotherLike(int number, Sale row) {
    return !Set.of(number).containsAll(exportedAs.getOrDefault(row, Set.of()));
  }

  /** Adds sales. The last day may get more of them later. */
  void sell() {
    int count = random.nextInt(12) == 0 ? 40 + random.nextInt(40) : 2 + random.nextInt(7);
    for (int i = 0; i < count; i++) {
      boolean nextDay = random.nextInt(3) == 0 || now.getHour() > 19;
      now = (nextDay ? now.plusDays(1).withHour(9) : now).plusMinutes(1 + random.nextInt(90));
      String time = hasTimeOfDay ? now.format(DateTimeFormatter.ISO_DATE_TIME) : day(now);
      Sale sale = new Sale("", time, pick(ITEMS), price());
      add(++sold, sale);
      if (hasEqualRows && random.nextInt(5) == 0) {
        add(++sold, sale);
      }
    }
  }

  private static String day(LocalDateTime time) {
    return time.toLocalDate().toString();
  }

  private void add(int number, Sale like) {
    sales.put(number, new Sale(hasIds ? "A" + number : "", like.time(), like.item(), like.cents()));
  }

  /** A shop with few prices often has equal rows by chance. */
  private long price() {
    return hasEqualRows && random.nextInt(3) == 0 ? 250 : 100 + random.nextInt(9900);
  }

  /** Changes the amount or the time of a sale, or cancels it. */
  void restate() {
    List<Integer> own = List.copyOf(sales.headMap(OTHER_TILL).keySet());
    if (own.size() < 3) {
      return;
    }
    int number = pick(own);
    Sale old = sales.get(number);
    switch (random.nextInt(5)) {
      case 0, 1 -> sales.put(number, old.costing(old.cents() + 1 + random.nextInt(500)));
      case 2 -> number = move(number, sales.get(pick(own)).time());
      default -> sales.remove(number);
    }
    Sale next = sales.get(number);
    if (old.equals(next)) {
      return;
    }
    log.accept(
        next == null
            ? "The shop cancels %s.".formatted(old)
            : "The shop changes %s to %s.".formatted(old, next));
  }

  /**
   * Returns the sale's number afterwards. A row without an id gets a new one, because only its
   * other values tie it to its old time.
   */
  private int move(int number, String time) {
    Sale old = sales.remove(number);
    int now = hasIds || time.equals(old.time()) ? number : ++sold;
    add(now, new Sale("", time, old.item(), old.cents()));
    if (now != number) {
      movedFrom.put(now, number);
    }
    return now;
  }

  /** Makes an export of some kind, which has at least one row. */
  Export export() {
    List<String> days =
        List.copyOf(
            new TreeSet<>(sales.headMap(OTHER_TILL).values().stream().map(Exporter::day).toList()));
    String first = pick(days);
    String last = pick(days.subList(days.indexOf(first), days.size()));
    String item = pick(List.copyOf(sales.headMap(OTHER_TILL).values())).item();
    int seen = exported;
    return switch (random.nextInt(hasOtherTill ? 11 : 9)) {
      case 0, 1, 2 ->
          sales.subMap(seen + 1, OTHER_TILL).isEmpty()
              ? export("all sales", number -> true)
              : export("the new sales", number -> number > seen);
      case 3, 4 -> export("all sales", number -> true);
      case 5, 6 -> export("the days from " + first, number -> isIn(number, first, "9"));
      case 7 ->
          export("the days from %s to %s".formatted(first, last), one -> isIn(one, first, last));
      case 8 -> export("only " + item, number -> sales.get(number).item().equals(item));
      default -> exportOtherTill(first);
    };
  }

  private static String day(Sale sale) {
    return sale.time().substring(0, 10);
  }

  private boolean isIn(int number, String first, String last) {
    String day = day(sales.get(number));
    return day.compareTo(first) >= 0 && day.compareTo(last) <= 0;
  }

  private Export export(String what, IntPredicate selected) {
    List<Integer> numbers =
        sales.headMap(OTHER_TILL).keySet().stream().filter(selected::test).toList();
    exported = Math.max(exported, Collections.max(numbers));
    return write(reusesName ? "sales" : "sales-" + ++files, what, numbers);
  }

  /** It has sold at the same times, and sometimes the same thing. */
  private Export exportOtherTill(String first) {
    List<Integer> numbers = new ArrayList<>();
    for (int number : List.copyOf(sales.headMap(OTHER_TILL).keySet())) {
      if (isIn(number, first, "9") && numbers.size() < 6) {
        Sale like = sales.get(number);
        add(++soldElsewhere, random.nextInt(4) == 0 ? like : like.costing(price()));
        numbers.add(soldElsewhere);
      }
    }
    return write("till-" + ++files, "another till", numbers);
  }

  private Export write(String name, String what, List<Integer> numbers) {
    List<Integer> order = new ArrayList<>(numbers);
    order.sort(Comparator.comparing(number -> sales.get(number).time()));
    List<String> columns = new ArrayList<>(List.of("Order ID", "Date", "Item", "Total"));
    columns.removeAll(hasIds ? Set.of() : Set.of("Order ID"));
    int variant = random.nextInt(12);
    switch (variant) {
      case 0 -> Collections.reverse(order);
      case 1 -> Collections.shuffle(order, random);
      case 2 -> Collections.swap(columns, columns.size() - 3, columns.size() - 2);
      default -> {}
    }
    Map<Integer, Sale> rows = new LinkedHashMap<>();
    StringBuilder text = new StringBuilder(json ? "" : String.join(",", columns) + "\n");
    for (int number : order) {
      rows.put(number, sales.get(number));
      exportedAs.computeIfAbsent(sales.get(number), _ -> new TreeSet<>()).add(number);
      text.append(line(sales.get(number), columns)).append('\n');
    }
    Export export =
        new Export(
            name + (json ? ".jsonl" : ".csv"),
            text.toString(),
            rows,
            Map.copyOf(sales),
            Map.copyOf(movedFrom));
    log.accept(
        "The shop exports %s as %s:\n%s"
            .formatted(what, export.name(), export.text().indent(6).stripTrailing()));
    return export;
  }

  private String line(Sale sale, List<String> columns) {
    List<String> cells = new ArrayList<>();
    for (String column : columns) {
      String value =
          switch (column) {
            case "Order ID" -> sale.id();
            case "Date" -> sale.time();
            case "Item" -> sale.item();
            default -> Sale.money(sale.cents());
          };
      String literal = column.equals("Total") ? value : '"' + value + '"';
      cells.add(json ? '"' + column + "\":" + literal : value);
    }
    return json ? "{" + String.join(",", cells) + "}" : String.join(",", cells);
  }

  /** What a failed download leaves of a file. */
  Export broken(Export whole) {
    String text = whole.text();
    int lastLine = text.lastIndexOf('\n', text.length() - 2) + 1;
    String cut = text.substring(0, lastLine + 7);
    String left =
        switch (random.nextInt(6)) {
          case 0 -> "{\"error\":\"token expired\"}\n";
          case 1 -> "<html>\n<body>Please log in</body>\n</html>\n";
          case 2 -> "";
          case 3 -> json ? "\n" : text.substring(0, text.indexOf('\n') + 1);
          case 4 -> cut;
          default -> cut + "\n" + text.substring(lastLine);
        };
    log.accept("The download fails, and leaves:\n" + left.indent(6).stripTrailing());
    return whole.withText(left);
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
