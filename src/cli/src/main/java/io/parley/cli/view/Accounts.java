package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prints the <b>account</b> of a period or a statement, which says what has become of each entry
 * that was received: billed, unbilled, repeated, rejected and so on.
 */
final class Accounts {
  private static final List<String> COUNTS =
      List.of(
          "received",
          "billed",
          "unbilled",
          "repeated",
          "rejected",
          "conflicts",
          "voided",
          "erased",
          "lost");

  private Accounts() {}

  /** A period's account. A customer's link gets none, but three of its counts. */
  static Fields ofPeriod(Fields period) {
    return period.has("account")
        ? period.object("account")
        : Fields.of(
            "billed", period.number("billed"),
            "unbilled", period.number("unbilled"),
            "rejected", period.number("rejected"));
  }

  /** A statement's account, or the part of it that a customer's link can tell. */
  static Fields ofStatement(Fields statement) {
    return statement.has("account")
        ? statement.object("account")
        : Fields.of("billed", statement.number("entries"), "unbilled", 0);
  }

  /**
   * Whether a period or a statement has an account in which an entry may be left out. A voided
   * entry is left out on purpose, and a negative count means that a correction has settled one.
   */
  static boolean leavesOut(Fields about) {
    Fields account = about.object("account");
    return about.has("account")
        && (!account.has("received")
            || Stream.of("repeated", "rejected", "conflicts", "erased", "lost")
                .anyMatch(count -> account.number(count) > 0));
  }

  static Table byPeriod(List<Fields> periods) {
    return table(
        "PERIOD", periods.stream().map(one -> new Row(one.text("period"), ofPeriod(one))).toList());
  }

  /** It has a row for each site, if any has sent entries, and then one for all entries. */
  static Table bySite(String period, Fields account) {
    List<Fields> sites = account.objects("sites");
    if (sites.stream().noneMatch(site -> site.has("site"))) {
      return table("PERIOD", List.of(new Row(period, account)));
    }
    List<Row> rows = new ArrayList<>();
    sites.forEach(site -> rows.add(new Row(site.text("site"), site)));
    rows.add(new Row("(all)", account));
    return table("SITE", rows);
  }

  private record Row(String name, Fields counts) {
    String cell(String count) {
      return counts.has(count) ? Units.number(counts.number(count)) : "unknown";
    }
  }

  private static Table table(String first, List<Row> rows) {
    boolean voided = rows.stream().anyMatch(row -> row.counts().number("voided") != 0);
    List<String> shown = COUNTS.stream().filter(one -> voided || !one.equals("voided")).toList();
    Table table =
        new Table(cells(first, shown.stream().map(one -> ">" + EntryColumns.heading(one))));
    rows.forEach(row -> table.row(cells(row.name(), shown.stream().map(row::cell))));
    return table;
  }

  private static String[] cells(String first, Stream<String> others) {
    return Stream.concat(Stream.of(first), others).toArray(String[]::new);
  }
}
