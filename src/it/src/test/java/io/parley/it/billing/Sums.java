package io.parley.it.billing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import jakarta.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Sales, added up by day and customer. Thread-safe. */
@NullMarked
final class Sums {
  record Sum(long sales, long cents) {
    static Sum of(JsonObject values) {
      return new Sum(
          Long.parseLong(values.getString("sales")), Long.parseLong(values.getString("cents")));
    }

    Sum plus(Sum other) {
      return new Sum(sales + other.sales, cents + other.cents);
    }
  }

  private final Map<String, Sum> groups = new TreeMap<>();

  synchronized void add(String day, String customer, Sum sum) {
    groups.merge(day + " " + customer, sum, Sum::plus);
  }

  /** Adds totals or a statement's lines, which must fit into one page. */
  void addItems(JsonObject page) {
    assertFalse(page.getBoolean("more"), "a further page");
    assertFalse(page.getBoolean("partial", false), page::toString);
    for (JsonObject item : page.getJsonArray("items").getValuesAs(JsonObject.class)) {
      String day = item.getString("start").split("T", -1)[0];
      add(day, item.getString("key"), Sum.of(item.getJsonObject("values")));
    }
  }

  synchronized boolean has(String day) {
    return groups.keySet().stream().anyMatch(group -> group.startsWith(day));
  }

  synchronized Sum total() {
    return groups.values().stream().reduce(new Sum(0, 0), Sum::plus);
  }

  /** A failure shows only the groups that differ. */
  synchronized void assertSameIn(String place, Sums other) {
    Map<String, String> wrong = new TreeMap<>();
    Stream.concat(groups.keySet().stream(), other.groups.keySet().stream())
        .filter(group -> !Objects.equals(groups.get(group), other.groups.get(group)))
        .forEach(group -> wrong.put(group, other.groups.get(group) + " for " + groups.get(group)));
    assertEquals(Map.of(), wrong, place + ": " + other.total() + " for " + total());
  }
}
