package io.parley.cli.group;

import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.time.Duration;

/** Groups as people read them. */
public final class GroupTables {
  private static final String OVERRUN = "entries expired before they were handled";

  private GroupTables() {}

  static Table list(Fields groups) {
    Table table =
        new Table("GROUP", "STREAMS", ">MEMBERS", ">LAG", ">OLDEST", ">PARKED", "PROBLEM");
    for (Fields group : groups.objects("items")) {
      Fields totals = group.object("statistics");
      table.row(
          group.text("name"),
          String.join(",", group.texts("streams")),
          Units.number(totals.number("members")),
          lag(group),
          oldest(group),
          Units.number(totals.number("parked")),
          problem(group));
    }
    return table;
  }

  static Table facts(Fields group) {
    Fields totals = group.object("statistics");
    Table facts = new Table();
    facts.row("group", group.text("name"));
    facts.row("streams", String.join(",", group.texts("streams")));
    facts.row("start", Units.time(group.text("start")));
    facts.row("lease", Units.duration(group.text("lease")));
    facts.row(
        "max tries",
        group.number("maxTries") == Integer.MAX_VALUE ? "no limit" : group.text("maxTries"));
    facts.row("lag", lag(group));
    facts.row("oldest", oldest(group));
    facts.row("parked", Units.number(totals.number("parked")));
    facts.row("state", Units.bytes(totals.number("stateBytes")));
    if (!problem(group).isEmpty()) {
      facts.row("problem", problem(group));
    }
    for (Fields member : group.objects("members")) {
      facts.row("member", member.text("name") + " at " + member.text("node"));
    }
    return facts;
  }

  static Table partitions(Fields group) {
    Table table =
        new Table(">PARTITION", "OWNER", ">LAG", ">OLDEST", ">PARKED", "CHECKPOINT", "PROBLEM");
    for (Fields partition : group.objects("assignments")) {
      table.row(
          partition.text("partition"),
          partition.text("owner"),
          lag(partition),
          oldest(partition),
          Units.number(partition.number("parked")),
          Units.time(partition.object("checkpoint").text("time")),
          problem(partition));
    }
    return table;
  }

  static Table parked(Fields parked) {
    Table table =
        new Table("ENTRY", "STREAM", "KEY", ">PARTITION", ">TRIES", "FAILED", "REPLAY", "ERROR");
    for (Fields entry : parked.objects("items")) {
      table.row(
          // The node knows no sequence for an entry that is cut.
          entry.has("sequence") ? EntryName.textOf(entry) : entry.text("ref"),
          entry.text("stream"),
          entry.text("key"),
          entry.text("partition"),
          Units.number(entry.number("tries")),
          Units.time(entry.text("time")),
          entry.flag("replay") ? "pending" : "",
          entry.text("error"));
    }
    return table;
  }

  /** The lag of a group, a partition or a sink, in entries. */
  public static String lag(Fields part) {
    return Units.number(part.object("lag").number("entries")) + inexact(part);
  }

  /** The same as the age of the oldest entry; empty without lag. */
  public static String oldest(Fields part) {
    Fields lag = part.object("lag");
    return lag.number("entries") == 0
        ? ""
        : Units.duration(Duration.ofSeconds(lag.number("seconds")).toString()) + inexact(part);
  }

  private static String inexact(Fields part) {
    return part.object("lag").flag("exact") ? "" : "+";
  }

  private static String problem(Fields part) {
    if (part.flag("overrun")) {
      return OVERRUN;
    }
    if (part.has("waiting")) {
      Fields entry = part.object("waiting");
      String name =
          entry.has("sequence")
              ? "%s/%d of %s"
                  .formatted(entry.text("origin"), entry.number("sequence"), entry.text("stream"))
              : entry.text("ref");
      return "waits at %s: %s".formatted(name, entry.text("error"));
    }
    return part.object("statistics").number("waiting") > 0 ? "waits at an entry that fails" : "";
  }
}
