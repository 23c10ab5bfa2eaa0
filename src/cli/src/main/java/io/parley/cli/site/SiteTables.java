package io.parley.cli.site;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sites, their templates and a site's link as people read them. */
final class SiteTables {
  /**
   * The most ranges of left-out entries that the API lists, so a list of this size may be
   * incomplete.
   */
  private static final int MAX_OMISSIONS = 200;

  private SiteTables() {}

  static Table list(Fields sites) {
    Table table =
        new Table("SITE", "TEMPLATE", "STATE", "LAST CONTACT", ">LAG", ">OLDEST", "PROBLEM");
    for (Fields site : sites.objects("items")) {
      table.row(
          site.text("name"),
          site.object("definition").text("template"),
          site.text("state"),
          Units.time(site.text("lastContact")),
          lag(site),
          oldest(site),
          problems(site));
    }
    return table;
  }

  static Table templates(Fields templates) {
    Table table = new Table("TEMPLATE", ">SITES", "UP", "DOWN", "REGISTERS", ">QUOTA");
    for (Fields template : templates.objects("items")) {
      Fields rules = template.object("definition");
      table.row(
          template.text("name"),
          Units.number(template.number("sites")),
          rule(rules, "up", "streams"),
          rule(rules, "down", "streams"),
          rule(rules, "down", "registers"),
          quota(rules));
    }
    return table;
  }

  static Table keys(Fields keys) {
    Table table = new Table("SIGNER", "SINCE", "KEY");
    for (Fields key : keys.objects("items")) {
      table.row(key.text("signer"), Units.time(key.text("since")), key.text("key"));
    }
    return table;
  }

  static Table site(Fields site) {
    Table facts = new Table();
    facts.row("site", site.text("name"));
    facts.row("defined", Units.time(site.text("defined")));
    facts.row("enrolled", Units.time(site.text("enrolled")));
    addContact(facts, site);
    facts.row("complete until", Units.time(site.text("complete")));
    facts.rowIfAny("manifests until", Units.time(site.text("listedUntil")));
    facts.row("received", counts(site.object("received")));
    facts.row("received today", Units.bytes(site.object("received").number("bytesToday")));
    Fields erasures = site.object("erasures");
    facts.rowIfAny("never arrived", undelivered(site.object("undelivered")));
    if (erasures.number("bySite") > 0) {
      facts.row("erased by site", Units.entries(erasures.number("bySite")));
    }
    facts.rowIfAny("erasures", unconfirmed(erasures));
    if (erasures.number("spared") > 0) {
      facts.row(
          "not erased",
          Units.entries(erasures.number("spared"))
              + (keepsCopies(site.object("rules")) ? "" : " in locked streams"));
    }
    facts.rowIfAny("problem", site.text("problem"));
    facts.rowIfAny("forked logs", String.join(", ", site.texts("forked")));
    facts.rowIfAny("lost", LinkCommand.loss(site));
    addGaps(facts, site.object("gap"), site.object("downGap"));
    facts.rowIfAny("template", site.object("definition").text("template"));
    addRules(facts, site.object("rules"));
    return facts;
  }

  static Table link(Fields link) {
    Table facts = new Table();
    facts.row("site", link.text("site"));
    facts.row("headquarters", link.text("url"));
    addContact(facts, link);
    facts.row("sent", counts(link.object("sent")));
    facts.row("received", counts(link.object("received")));
    facts.row("HQ's corrections", hqCorrections(link.object("hqCorrections")));
    facts.rowIfAny("lost", LinkCommand.loss(link));
    addGaps(facts, link.object("sent").object("gap"), link.object("received").object("gap"));
    addRules(facts, link.object("rules"));
    link.texts("warnings").forEach(message -> facts.row("warning", message));
    return facts;
  }

  private static String hqCorrections(Fields corrections) {
    return corrections.has("count")
        ? "%s, counted since %s"
            .formatted(
                Units.number(corrections.number("count")), Units.time(corrections.text("since")))
        : "unknown";
  }

  /** Adds what both ends of a link report alike. */
  private static void addContact(Table facts, Fields end) {
    facts.row("state", end.text("state"));
    if (end.has("error")) {
      Fields error = end.object("error");
      facts.row("error", error.text("message"));
      if (error.has("entry")) {
        Fields entry = error.object("entry");
        facts.row("refused entry", entry.text("origin") + "/" + entry.number("sequence"));
      }
      facts.rowIfAny("failing since", Units.time(error.text("since")));
    }
    facts.row("last contact", Units.time(end.text("lastContact")));
    facts.row("node", end.text("node"));
    facts.row("lag", lag(end));
    facts.row("oldest", oldest(end));
    long skew = end.number("skewSeconds");
    if (skew != 0) {
      facts.row("site's clock", seconds(Math.abs(skew)) + (skew > 0 ? " ahead" : " behind"));
    }
    end.objects("omissions").forEach(range -> facts.row("left out", range.text("message")));
    if (end.objects("omissions").size() >= MAX_OMISSIONS) {
      facts.row("left out", "perhaps more; parley recompute counts all");
    }
  }

  private static void addGaps(Table facts, Fields up, Fields down) {
    facts.rowIfAny("gap", gap("up", up));
    facts.rowIfAny("gap", gap("down", down));
  }

  private static void addRules(Table facts, Fields rules) {
    facts.row("up", rule(rules, "up", "streams"));
    if (keepsCopies(rules)) {
      facts.row("site's erasures", "do not reach headquarters");
    }
    if (rules.object("up").flag("corrections")) {
      facts.row("site's corrections", "reach headquarters");
    }
    facts.row("down", rule(rules, "down", "streams"));
    facts.row("registers", rule(rules, "down", "registers"));
    facts.row("quota", quota(rules));
  }

  /**
   * Whether headquarters keeps its copies when the site erases. Without the flag, it erases them
   * too.
   */
  private static boolean keepsCopies(Fields rules) {
    Fields up = rules.object("up");
    return up.has("erasures") && !up.flag("erasures");
  }

  private static String undelivered(Fields counts) {
    List<String> parts = new ArrayList<>();
    for (String cause : List.of("erased", "lost")) {
      if (counts.number(cause) > 0) {
        parts.add(Units.entries(counts.number(cause)) + " " + cause);
      }
    }
    if (counts.flag("uncounted")) {
      parts.add("an unknown number lost");
    }
    return String.join(", ", parts);
  }

  private static String problems(Fields site) {
    List<String> problems =
        new ArrayList<>(
            List.of(
                site.object("error").text("message"),
                site.text("problem"),
                gap("up", site.object("gap")),
                gap("down", site.object("downGap")),
                LinkCommand.loss(site),
                omitted(site),
                unconfirmed(site.object("erasures"))));
    problems.removeIf(String::isEmpty);
    return String.join("; ", problems);
  }

  /**
   * Describes the entries that a site's link has left out. Erased ones are no problem, because they
   * are meant to be absent. The count is a lower bound, because a node keeps only the latest
   * ranges.
   */
  private static String omitted(Fields site) {
    long count =
        site.objects("omissions").stream()
            .filter(range -> !range.text("cause").equals("erased"))
            .mapToLong(range -> range.number("entries"))
            .sum();
    return count == 0
        ? ""
        : "at least %s left out (see parley sites show)".formatted(Units.entries(count));
  }

  private static String gap(String direction, Fields gap) {
    if (!gap.has("time")) {
      return "";
    }
    return "entries%s were lost before they went %s, reported at %s"
        .formatted(
            gap.has("latest") ? " until " + Units.time(gap.text("latest")) : "",
            direction,
            Units.time(gap.text("time")));
  }

  private static String unconfirmed(Fields erasures) {
    long count = erasures.number("unconfirmed");
    return count == 0
        ? ""
        : "%s unconfirmed since %s"
            .formatted(count(count, "erasure"), Units.time(erasures.text("since")));
  }

  private static String counts(Fields transferred) {
    List<String> counts = new ArrayList<>(List.of(Units.entries(transferred.number("entries"))));
    if (transferred.number("conflicts") > 0) {
      counts.add(count(transferred.number("conflicts"), "conflict"));
    }
    if (transferred.number("unverified") > 0) {
      counts.add(Units.number(transferred.number("unverified")) + " unverified");
    }
    return String.join(", ", counts);
  }

  private static String count(long count, String noun) {
    return Units.number(count) + " " + noun + (count == 1 ? "" : "s");
  }

  private static String lag(Fields end) {
    return end.has("lag") ? Units.number(end.object("lag").number("entries")) : "";
  }

  private static String oldest(Fields end) {
    Fields lag = end.object("lag");
    return lag.number("entries") == 0 ? "" : seconds(lag.number("seconds"));
  }

  private static String seconds(long seconds) {
    return Units.duration(Duration.ofSeconds(seconds).toString());
  }

  private static String rule(Fields rules, String direction, String kind) {
    return String.join(",", rules.object(direction).texts(kind));
  }

  private static String quota(Fields rules) {
    return rules.has("quota")
        ? Units.bytes(rules.object("quota").number("bytesPerDay")) + " a day"
        : "";
  }
}
