package io.parley.cli.sink;

import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/** Compares a sink's table with its view. */
@Command(
    name = "check",
    description = {
      "Compares a table with its view, and exits with 1 if they differ.",
      "It reads all rows of both, and changes nothing.%n"
    })
final class CheckSink extends OneSink {
  /** The node waits this long. */
  private static final Duration LONGEST = Duration.ofMinutes(9);

  @Override
  protected Exit run() {
    Fields report = post("check", LONGEST);
    print(report, () -> show(report));
    return report.flag("ok") ? Exit.OK : Exit.FAILED;
  }

  private void show(Fields report) {
    terminal()
        .print(
            report.flag("ok")
                ? "The table agrees with its view"
                : "The table differs from its view");
    terminal().print("Matching rows: " + Units.number(report.number("matching")));
    showFindings("Missing rows", report.object("missing"));
    showFindings("Extra rows", report.object("extra"));
    showFindings("Different rows", report.object("different"));
    showCount("Rows of expired entries", report.number("expired"));
    showCount("Parked entries", report.number("parked"));
    showCount("Still to be delivered or erased", report.number("pending"));
    showCount("Entries before the sink's start", report.number("beforeStart"));
    if (report.object("missing").number("count") + report.object("different").number("count") > 0) {
      terminal().print("To write them again: parley sinks rewind " + name + " beginning");
    }
  }

  private void showCount(String label, long count) {
    if (count > 0) {
      terminal().print(label + ": " + Units.number(count));
    }
  }

  private void showFindings(String label, Fields findings) {
    showCount(label, findings.number("count"));
    for (Fields one : findings.objects("examples")) {
      List<String> columns = one.has("columns") ? one.texts("columns") : List.of();
      terminal()
          .print(
              "  "
                  + (one.has("origin") ? "entry " + EntryName.textOf(one) : "a lost entry")
                  + " of "
                  + one.text("stream")
                  + (one.has("row") ? ", _id " + one.text("row") : "")
                  + (columns.isEmpty() ? "" : ", in " + String.join(", ", columns)));
    }
  }
}
