package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the entries of a view. */
@Command(
    name = "search",
    description = {
      "Finds a view's entries by time, key, fields, values and words, newest first.",
      "The table shortens payloads. With --json, it prints one whole entry on each line.%n"
    })
public final class SearchCommand extends QueryCommand {
  @Mixin SelectionOptions selection = new SelectionOptions();

  public SearchCommand() {
    super("entries", ENTRIES_PAGE);
  }

  @Override
  void addTo(Query query) {
    selection.addTo(query);
  }

  @Override
  Layout layout(Fields definition) {
    EntryColumns columns = new EntryColumns(definition);
    return new Layout(
        columns.headings("PAYLOAD"), entry -> columns.cells(entry, EntryColumns.payload(entry)));
  }
}
