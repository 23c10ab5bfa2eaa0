package io.parley.cli.sink;

import static io.parley.cli.support.CommandException.refuse;

import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares a sink's table with its view. */
@Command(
    name = "check",
    description = {
      "Compares a table with its view, and exits with 1 if they differ.",
      "It reads all rows of both, and changes nothing without --repair.%n"
    })
final class CheckSink extends OneSink {
  /** The longest time for which the node works on a check before it responds. */
  private static final Duration LONGEST = Duration.ofMinutes(9);

  @Option(
      names = "--repair",
      description =
          "First delivers all entries again. Exits with 1 also if the table stays unverified.")
  boolean repair;

  @Option(
      names = "--delete-lost",
      description = "With --repair, deletes the rows whose entries the log has lost.")
  boolean deleteLost;

  @Option(
      names = "--accept-expired",
      description = "With --repair, takes the rows of expired entries as they are.")
  boolean acceptExpired;

  @Override
  protected Exit run() {
    refuse(
        !repair && (deleteLost || acceptExpired),
        "--delete-lost and --accept-expired need --repair");
    Fields report = repair ? repair() : post("check", LONGEST);
    print(report, () -> show(report));
    report.texts("warnings").forEach(this::warn);
    return report.flag("ok") && !(repair && report.flag("unverified")) ? Exit.OK : Exit.FAILED;
  }

  /** It is not retried, because each try may deliver everything again. */
  private Fields repair() {
    String query =
        "?repair=true&deleteLost=%s&acceptExpired=%s".formatted(deleteLost, acceptExpired);
    return api().send(api().post(path() + "/check" + query), LONGEST).body();
  }

  private String verdict(Fields report) {
    if (!report.flag("ok")) {
      return repair ? "The table still has wrong rows" : "The table differs from its view";
    }
    if (report.flag("unverified")) {
      return "No difference was found, but the table is unverified";
    }
    return repair ? "The table is verified" : "The table agrees with its view";
  }

  private void show(Fields report) {
    terminal().print(verdict(report));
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
      List<String> columns = one.texts("columns");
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
