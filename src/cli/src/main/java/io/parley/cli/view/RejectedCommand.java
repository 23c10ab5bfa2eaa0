package io.parley.cli.view;

import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import picocli.CommandLine.Command;

/** Prints the entries that a view does not count. */
@Command(
    name = "rejected",
    description = {
      "Lists the entries that a view cannot read, and conflicts, with the reasons.",
      "To replace or void one, use parley correct STREAM --entry ENTRY.",
      "With --json, it prints one whole entry on each line.%n"
    })
final class RejectedCommand extends QueryCommand {
  RejectedCommand() {
    super("rejected", ENTRIES_PAGE);
  }

  @Override
  void addTo(Query query) {}

  @Override
  Layout layout(Fields definition) {
    return new Layout(
        new Table("APPENDED", "ENTRY", "STREAM", "OUTCOME", "REASON"),
        entry ->
            new String[] {
              Units.time(entry.text("timestamp")),
              EntryName.textOf(entry),
              entry.text("stream"),
              entry.text("outcome"),
              entry.text("reason")
            });
  }

  @Override
  boolean omitsRejected() {
    return false;
  }
}
