package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import io.parley.cli.support.DashedValue;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the entries of a view. */
@Command(
    name = "search",
    description = {
      "Finds a view's entries by time, key, fields, values and words, newest first.",
      "The table shortens payloads. With --json, it prints one whole entry on each line.%n"
    })
public final class SearchCommand extends QueryCommand {
  @Option(
      names = "--sort",
      paramLabel = "VALUE",
      parameterConsumer = DashedValue.class,
      description =
          "Sort by a value. A minus sign puts the largest first, as in --sort -amount -n 10.")
  @Nullable String sort;

  @Mixin SelectionOptions selection = new SelectionOptions();

  public SearchCommand() {
    super("entries", ENTRIES_PAGE);
  }

  @Override
  void addTo(Query query) {
    query.add("sort", sort);
    selection.addTo(query);
  }

  @Override
  Layout layout(Fields definition) {
    EntryColumns columns = new EntryColumns(definition);
    return new Layout(
        columns.table("PAYLOAD"), entry -> columns.cells(entry, EntryColumns.payload(entry)));
  }
}
