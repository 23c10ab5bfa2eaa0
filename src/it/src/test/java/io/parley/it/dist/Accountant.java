package io.parley.it.dist;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Closes the periods of {@link YearIT}, and compares all figures with the {@link Books}. */
final class Accountant {
  /** The holder of the customer link. */
  static final String CUSTOMER = "acme";

  private static final List<String> VIEWS = List.of("bills", Books.WEB);

  private record Invoice(String period, String id, JsonObject values, List<JsonObject> lines) {}

  private final Books books;
  private final String database;
  private final String link;
  private Map<String, Invoice> issued = Map.of();

  Accountant(Books books, String database, String linkToken) {
    this.books = books;
    this.database = database;
    this.link = "Bearer " + linkToken;
  }

  /** Closes a month, and then each earlier one in which the node finds anything to bill. */
  void close(Office node, int month) throws IOException {
    close(node, "/views/bills/periods/" + Books.period(month) + "/statements");
    for (JsonObject period : node.items(node.admin(), "/views/bills/periods")) {
      // Closing again must change nothing. It takes seconds, so it is tried only now and then.
      if (period.getInt("unbilled") > 0 || month == 7 || month == 11) {
        close(node, "/views/bills/periods/" + period.getString("period") + "/statements");
      }
    }
    // The starter's orders fall into the real month, which has not ended.
    for (JsonObject period : node.items(node.admin(), "/views/web/periods")) {
      close(node, "/views/web/periods/" + period.getString("period") + "/statements?force=true");
    }
  }

  /** A closing is refused while a site link is in its backoff. */
  private static void close(Office node, String path) {
    eventually(
        path,
        () -> node.api(node.admin(), "POST", path, null),
        statement -> statement.getString("status", "").equals("final"));
  }

  /** Only the tables may lag. A figure that a node gives must be right at once. */
  void check(Office node) throws IOException {
    String at = " at " + node.name;
    Map<String, Invoice> invoices = invoices(node, node.admin());
    assertNothingHasMoved(invoices);
    // An erasure leaves the statements as they are.
    assertEquals(books.sums(customer -> true), billed(invoices), "the statements" + at);
    assertEquals(books.sums(books::knows), totals(node, node.admin()), "the totals" + at);
    Map<String, Long> own = books.sums(CUSTOMER::equals);
    assertEquals(own, billed(invoices(node, link)), "the customer's statements" + at);
    assertEquals(own, totals(node, link), "the customer's totals" + at);
    eventually("the tables", () -> assertEquals(books.sums(books::knows), tables()));
  }

  /** Checks the totals and the tables of a month that is still open. */
  void checkTotals(Office node) throws IOException, SQLException {
    assertEquals(books.sums(books::knows), totals(node, node.admin()), "the totals");
    assertEquals(books.sums(books::knows), tables(), "the tables");
  }

  private void assertNothingHasMoved(Map<String, Invoice> invoices) {
    issued.forEach((path, invoice) -> assertEquals(invoice, invoices.get(path), path));
    Set<String> changed = books.takeChangedPeriods();
    invoices.forEach(
        (path, invoice) ->
            assertTrue(
                issued.containsKey(path)
                    || changed.contains(invoice.period())
                    || invoice.lines().isEmpty(),
                "no till has caused " + invoice));
    issued = invoices;
  }

  /** Returns all statements by their paths. */
  private static Map<String, Invoice> invoices(Office node, String login) {
    Map<String, Invoice> invoices = new TreeMap<>();
    for (String view : VIEWS) {
      for (JsonObject period : node.items(login, "/views/" + view + "/periods")) {
        assertEquals(0, period.getInt("unbilled"), period::toString);
        String name = period.getString("period");
        for (var listed : period.getJsonArray("statements")) {
          int number = listed.asJsonObject().getInt("number");
          String path = "/views/%s/periods/%s/statements/%s?by=site".formatted(view, name, number);
          JsonObject page =
              eventually(
                  path,
                  () -> node.api(login, "GET", path, null),
                  statement -> statement.getString("status").equals("final"));
          invoices.put(
              path,
              new Invoice(
                  period(name),
                  page.getString("id"),
                  page.getJsonObject("values"),
                  page.getJsonArray("items").getValuesAs(JsonObject.class)));
        }
      }
    }
    return invoices;
  }

  private static Map<String, Long> billed(Map<String, Invoice> invoices) {
    Map<String, Long> sums = new TreeMap<>();
    invoices.values().forEach(invoice -> invoice.lines().forEach(line -> add(sums, line)));
    return sums;
  }

  private static Map<String, Long> totals(Office node, String login) {
    Map<String, Long> sums = new TreeMap<>();
    for (String view : VIEWS) {
      String path = "/views/" + view + "/totals?window=month&by=key,site";
      JsonObject page = node.api(login, "GET", path, null);
      assertFalse(page.getBoolean("partial", false), page::toString);
      page.getJsonArray("items").forEach(total -> add(sums, total.asJsonObject()));
    }
    return sums;
  }

  private Map<String, Long> tables() throws SQLException {
    Map<String, Long> sums = new TreeMap<>();
    for (String view : VIEWS) {
      String query = "select time at time zone 'UTC', site, key, cents from " + view;
      try (var connection = DriverManager.getConnection(database);
          var statement = connection.createStatement();
          var row = statement.executeQuery(query)) {
        while (row.next()) {
          String till = Objects.requireNonNullElse(row.getString(2), Books.WEB);
          String line = Books.line(period(row.getString(1)), till, row.getString(3));
          sums.merge(line, row.getBigDecimal(4).longValueExact(), Long::sum);
        }
      }
    }
    return sums;
  }

  private static void add(Map<String, Long> sums, JsonObject item) {
    String till = item.getString("site", Books.WEB);
    String line = Books.line(period(item.getString("start")), till, item.getString("key"));
    sums.merge(line, cents(item), Long::sum);
  }

  static long cents(JsonObject item) {
    return Long.parseLong(item.getJsonObject("values").getString("cents"));
  }

  private static String period(String time) {
    return time.startsWith(Books.YEAR) ? time.substring(0, "yyyy-mm".length()) : Books.WEB;
  }
}
