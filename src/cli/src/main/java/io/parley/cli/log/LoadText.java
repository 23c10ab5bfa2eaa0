package io.parley.cli.log;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.Table;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints the results of {@code parley append} for people. */
final class LoadText {
  private static final int SHOWN_CHARS = 300;

  private LoadText() {}

  static String loaded(Fields report, String stream) {
    return "Appended %s to %s".formatted(Units.entries(report.number("new")), stream)
        + part(report, "changed", "; replaced %s")
        + part(report, "superseded", "; voided %s of the earlier load")
        + part(report, "known", "; skipped %s appended before")
        + part(report, "repeated", "; skipped %s repeated in the input")
        + part(report, "erased", "; left out %s erased")
        + part(report, "voided", "; left out %s voided");
  }

  private static String part(Fields report, String count, String pattern) {
    return report.number(count) == 0
        ? ""
        : pattern.replace("%s", Units.number(report.number(count)));
  }

  /** A problem or a warning, with the number of its like. */
  static String counted(Fields problem) {
    long more = problem.number("count") - 1;
    return problem.text("message")
        + (more == 0 ? "" : " (and %s more like it)".formatted(Units.number(more)));
  }

  static void dryRun(Fields report, String label, Terminal terminal) {
    terminal.print(label + "Dry run; nothing was stored");
    if (!report.objects("entries").isEmpty()) {
      Table entries = new Table(">LINE", "ID", "KEY", "PAYLOAD");
      for (Fields entry : report.objects("entries")) {
        String payload = entry.text(entry.has("json") ? "json" : "text");
        entries.row(
            entry.text("line"),
            entry.text("id"),
            entry.text("key"),
            payload.length() > SHOWN_CHARS ? payload.substring(0, SHOWN_CHARS) + "..." : payload);
      }
      terminal.print("");
      entries.print(terminal);
    }
    if (!report.objects("columns").isEmpty()) {
      Table columns = new Table("COLUMN", "KIND", ">EMPTY", "EXAMPLE");
      for (Fields column : report.objects("columns")) {
        columns.row(
            column.text("name"),
            column.text("kind"),
            Units.number(column.number("empty")),
            column.text("example"));
      }
      terminal.print("");
      columns.print(terminal);
    }
    terminal.print("");
    if (report.has("proposedIds")) {
      Fields ids = report.object("proposedIds");
      terminal.print(
          "If the exporter may change rows later, load each file with --id-field \"%s\"%s%s"
              .formatted(
                  ids.text("idField"),
                  ids.flag("rowIds") ? " --row-ids" : "",
                  ids.flag("replace") ? " --replace" : ""));
    }
    report.objects("warnings").forEach(warning -> terminal.print("warning: " + counted(warning)));
    for (Fields problem : report.objects("problems")) {
      terminal.print("problem: " + counted(problem));
      details(problem).forEach(terminal::print);
    }
    terminal.print(
        "Readable rows: %s; %s new, %s known, %s changed"
                .formatted(
                    Units.number(report.number("rows")),
                    Units.number(report.number("new")),
                    Units.number(report.number("known")),
                    Units.number(report.number("changed")))
            + part(report, "missing", ", %s missing")
            + part(report, "repeated", ", %s repeated in the input")
            + part(report, "erased", ", %s erased")
            + part(report, "voided", ", %s voided")
            + part(report, "superseded", "; would void %s of the earlier load")
            + (report.flag("compared")
                ? ""
                : ". They could not be compared with the stream, so some of the new ones may be known"));
    if (report.objects("problems").isEmpty()) {
      report.objects("totals").forEach(total -> terminal.print(total(total)));
    }
  }

  /** The rows that a question is about, and the totals of its answers. */
  static List<String> details(Fields problem) {
    List<String> lines = new ArrayList<>();
    for (Fields row : problem.objects("rows")) {
      if (row.has("stored")) {
        lines.add("  stored: " + row.object("stored"));
      }
      if (row.has("file")) {
        lines.add("  line %s: %s".formatted(row.text("line"), row.object("file")));
      }
    }
    for (Fields choice : problem.objects("choices")) {
      choice
          .objects("totals")
          .forEach(one -> lines.add("  " + choice.text("label") + ". " + total(one)));
    }
    return lines;
  }

  private static String total(Fields total) {
    return "Total of %s: %s before, %s after"
            .formatted(total.text("column"), amount(total, "before"), amount(total, "after"))
        + part(total, "unread", "; unreadable cells left out: %s");
  }

  private static String amount(Fields total, String member) {
    // Only a column of durations has a unit. Its total is in seconds, and is shown as h:mm:ss.
    if (!total.has("unit")) {
      return total.text(member);
    }
    long seconds = Long.parseLong(total.text(member));
    long length = Math.abs(seconds);
    return String.format(
        Locale.ROOT,
        "%s%d:%02d:%02d",
        seconds < 0 ? "-" : "",
        length / 3600,
        length / 60 % 60,
        length % 60);
  }

  static void columns(Fields columns, Terminal terminal) {
    Table table = new Table("OPTION", "COLUMNS");
    table.row("--id-field", columns.text("idField") + (columns.flag("rowIds") ? " --row-ids" : ""));
    table.row("--key-field", columns.text("keyField"));
    table.row("--leave-out", String.join(",", columns.texts("leaveOut")));
    table.print(terminal);
  }

  static void loads(Fields list, Terminal terminal) {
    Table table = new Table("LOAD", "TIME", ">ENTRIES", ">REPLACED", "STATE", "FILE");
    for (Fields load : list.objects("items")) {
      table.row(
          load.text("load"),
          Units.time(load.text("time")),
          Units.number(load.number("entries")),
          Units.number(load.number("replaced")),
          load.has("supersededBy") ? "superseded" : load.text("state"),
          load.text("file"));
    }
    table.print(terminal);
  }

  static String undone(Fields result, boolean dryRun) {
    String load = "load %s (%s)".formatted(result.text("load"), result.text("file"));
    if (result.flag("undoneBefore")) {
      return "The %s is undone already. For earlier loads, see --loads".formatted(load);
    }
    return "%s %s of the %s"
            .formatted(
                dryRun ? "Would void" : "Voided", Units.entries(result.number("voided")), load)
        + part(result, "kept", "; kept %s that other files have too")
        + (result.number("kept") == 0 ? "" : " (" + String.join(", ", result.texts("keptBy")) + ")")
        + part(result, "removed", "; %s had been erased or voided before")
        + part(
            result,
            "replaced",
            ". The entries that it replaced (%s) keep their new content; to put the old content back, load the earlier file with --replace");
  }
}
