package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What has become of the entries of periods and statements, as people read it. */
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

  /** A node of an earlier release sends no account, but has three of its counts. */
  static Fields ofPeriod(Fields period) {
    return period.has("account")
        ? period.object("account")
        : Fields.of(
            "billed", period.number("billed"),
            "unbilled", period.number("unbilled"),
            "rejected", period.number("rejected"));
  }

  /** As {@link #ofPeriod}. */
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

  /**
   * What an administrator must know before closing a period.
   *
   * @param rejectedInTotals also counts the entries of other periods whose time is unreadable
   */
  static List<String> warnings(String view, Fields period, long rejectedInTotals) {
    List<String> warnings = new ArrayList<>();
    long rejected = period.number("rejected");
    if (rejected > 0) {
      warnings.add(
          "has %s that the view rejected; see parley views rejected %s"
              .formatted(Units.entries(rejected), view));
    }
    if (rejectedInTotals > rejected) {
      warnings.add(
          "may lack %s that the view rejected, perhaps for an unreadable time; see parley views rejected %s"
              .formatted(Units.entries(rejectedInTotals - rejected), view));
    }
    Fields account = period.object("account");
    warnings.addAll(losses(view, account, "has", "may have"));
    if (period.flag("partial") && account.number("lost") == 0) {
      warnings.add("may have lost an unknown number of entries to a hard limit or a gap");
    }
    return warnings.stream().map(one -> "warning: " + period.text("period") + " " + one).toList();
  }

  /**
   * The warnings about conflicting, erased and lost entries.
   *
   * @param certain begins a warning about a known number
   * @param possible begins one about an unknown number
   */
  static List<String> losses(String view, Fields account, String certain, String possible) {
    List<String> losses = new ArrayList<>();
    List<Fields> sites = account.objects("sites");
    for (String count : List.of("conflicts", "erased", "lost")) {
      String fate = fate(view, count);
      if (account.number(count) > 0) {
        losses.add("%s %s %s".formatted(certain, Units.entries(account.number(count)), fate));
      } else if (account.json().has(count) && !account.has(count)) {
        sites.stream()
            .filter(site -> site.number(count) > 0)
            .forEach(
                site ->
                    losses.add(
                        "%s %s from %s %s"
                            .formatted(
                                certain, Units.entries(site.number(count)), source(site), fate)));
        // An unknown loss makes a period or a statement partial, which has its own warning.
        if (!count.equals("lost") && !isOfEarlierRelease(account)) {
          losses.add(
              "%s an unknown number of entries%s %s"
                  .formatted(possible, unknownAt(sites, count), fate));
        }
      }
    }
    return losses;
  }

  private static String fate(String view, String count) {
    return switch (count) {
      case "conflicts" ->
          "in conflict with a counted one, or without a credit; see parley views rejected " + view;
      case "erased" -> "that an erasure took before billing";
      default -> "that a hard limit or a gap took before billing or crediting";
    };
  }

  private static String source(Fields site) {
    return site.has("site") ? "site " + site.text("site") : "this cluster";
  }

  /** If no site's count is known, the entries may be from anywhere. */
  private static String unknownAt(List<Fields> sites, String count) {
    List<String> unknown =
        sites.stream().filter(site -> !site.has(count)).map(Accounts::source).toList();
    return unknown.isEmpty() || unknown.size() == sites.size()
        ? ""
        : " from " + String.join(", ", unknown);
  }

  /** Its statements count only what they have billed, so an unknown count points to no loss. */
  private static boolean isOfEarlierRelease(Fields account) {
    return account.has("sites")
        && account.objects("sites").isEmpty()
        && account.number("billed") > 0;
  }
}
