package io.parley.cli.sink;

import io.parley.cli.group.GroupTables;
import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Sinks as people read them. */
final class SinkTables {
  private static final Duration LONGEST_WAIT = Duration.ofDays(3650);

  private SinkTables() {}

  static Table list(Fields sinks) {
    Table table =
        new Table(
            "SINK", "SOURCE", "TARGET", "STATE", "NODE", ">LAG", ">OLDEST", ">PARKED", "PROBLEM");
    for (Fields sink : sinks.objects("items")) {
      table.row(
          sink.text("name"),
          source(sink.object("definition")),
          target(sink.object("definition")),
          sink.text("state"),
          sink.text("node"),
          GroupTables.lag(sink),
          GroupTables.oldest(sink),
          Units.number(sink.number("parked")),
          problems(sink));
    }
    return table;
  }

  static Table facts(Fields sink) {
    Table facts = new Table();
    facts.row("sink", sink.text("name"));
    facts.row("defined", Units.time(sink.text("defined")));
    facts.row("state", sink.text("state"));
    facts.row("node", sink.text("node"));
    facts.row("start", sink.has("start") ? Units.time(sink.text("start")) : "beginning");
    facts.row("lag", GroupTables.lag(sink));
    facts.row("oldest", GroupTables.oldest(sink));
    facts.row("parked", Units.number(sink.number("parked")));
    if (sink.has("error")) {
      addError(facts, sink.object("error"));
    }
    if (sink.has("stoppedAt")) {
      facts.row("stopped at", stoppedAt(sink) + " (see sinks park)");
    }
    if (sink.has("skipped")) {
      facts.row("skipped", skipped(sink));
    }
    if (sink.has("lost")) {
      facts.row("lost", lost(sink.object("lost")));
    }
    facts.rowIfAny("problem", sink.text("problem"));
    if (sink.has("overrun")) {
      facts.row("overrun", overrun(sink));
    }
    sink.texts("warnings").forEach(warning -> facts.row("warning", warning));
    return facts;
  }

  /** Ends a message about a change that delivers nothing yet. */
  static String ifPaused(Fields sink) {
    return sink.text("state").equals("paused") ? "; it is paused" : "";
  }

  private static void addError(Table facts, Fields error) {
    boolean current = error.flag("current");
    facts.row(current ? "error" : "past error", error.text("message"));
    facts.row("failed", Units.time(error.text("time")) + " at " + error.text("node"));
    if (current) {
      facts.row(
          "tries",
          Units.number(error.number("tries")) + " since " + Units.time(error.text("since")));
      facts.row("next try", nextTry(error));
    }
  }

  /**
   * Says when the sink tries again. A sink that its receiver has stopped is due only in a century,
   * so a wait beyond {@link #LONGEST_WAIT} is shown as none.
   */
  private static String nextTry(Fields error) {
    return error.has("retry")
            && Duration.between(
                        Instant.parse(error.text("time")), Instant.parse(error.text("retry")))
                    .compareTo(LONGEST_WAIT)
                > 0
        ? "none; the sink waits to be resumed (see sinks resume)"
        : Units.time(error.text("retry"));
  }

  private static String source(Fields definition) {
    return definition.has("view")
        ? "view " + definition.text("view")
        : String.join(",", definition.texts("streams"));
  }

  private static String target(Fields definition) {
    if (!definition.has("sql")) {
      // The path and the query may hold a token.
      return definition.object("webhook").text("url").replaceFirst("(://[^/?]*).*", "$1");
    }
    Fields sql = definition.object("sql");
    return "%s%s in %s"
        .formatted(
            sql.has("schema") ? sql.text("schema") + "." : "",
            sql.text("table"),
            sql.text("dataSource"));
  }

  private static String problems(Fields sink) {
    List<String> problems = new ArrayList<>();
    if (sink.object("error").flag("current")) {
      problems.add(sink.object("error").text("message"));
    }
    if (sink.has("problem") && !problems.contains(sink.text("problem"))) {
      problems.add(sink.text("problem"));
    }
    if (sink.has("overrun")) {
      problems.add(overrun(sink));
    }
    if (sink.has("skipped")) {
      problems.add("rewinds have skipped " + skipped(sink));
    }
    if (sink.has("lost")) {
      problems.add(lost(sink.object("lost")));
    }
    if (sink.flag("unverified")) {
      problems.add("the table is unverified (see sinks show)");
    }
    return String.join("; ", problems);
  }

  static String stoppedAt(Fields sink) {
    Fields entry = sink.object("stoppedAt");
    return "entry %s of %s".formatted(EntryName.textOf(entry), entry.text("stream"));
  }

  static String skipped(Fields sink) {
    Fields skipped = sink.object("skipped");
    return "%s%s, the oldest from %s"
        .formatted(
            skipped.flag("exact") ? "" : "about ",
            Units.entries(skipped.number("entries")),
            Units.time(skipped.text("oldest")));
  }

  private static String lost(Fields lost) {
    List<String> parts = new ArrayList<>();
    if (lost.number("rows") > 0) {
      parts.add(Units.entries(lost.number("rows")));
    }
    if (lost.flag("erasures")) {
      parts.add("erasures");
    }
    return "the log has lost " + String.join(" and ", parts) + " that the table has had";
  }

  private static String overrun(Fields sink) {
    return "entries expired or were lost before their delivery, last found at "
        + Units.time(sink.text("overrun"));
  }
}
