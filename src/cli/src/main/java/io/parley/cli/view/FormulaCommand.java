package io.parley.cli.view;

import static io.parley.cli.support.CommandException.refuse;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.FormulaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores or deletes a formula over a view's totals. */
@Command(
    name = "formula",
    description =
        "Stores a formula over totals in a view, or deletes it. parley views show lists them.")
final class FormulaCommand extends OneView {
  @Parameters(
      index = "1",
      paramLabel = "NAME[=FORMULA]",
      description = "As in 'rate=round(tips / amount, 4)'.")
  String assignment = "";

  @Option(names = "--label", paramLabel = "TEXT", description = "The heading of its column.")
  @Nullable String label;

  @Option(names = "--unit", paramLabel = "TEXT", description = "A unit to show with it.")
  @Nullable String unit;

  @Option(names = "--delete", description = "Delete the formula of this name.")
  boolean delete;

  @Override
  protected void execute() {
    String[] parts = assignment.split("=", 2);
    refuse(delete == (parts.length == 2), "give NAME=FORMULA, or NAME with --delete");
    String column = parts[0].strip();
    String path = path() + "/formulas/" + Api.anyName("NAME", column);
    if (delete) {
      api().delete(path);
    } else {
      try {
        api()
            .change(
                "PUT",
                path,
                Fields.of("formula", parts[1]).with("label", label).with("unit", unit));
      } catch (ApiException e) {
        throw FormulaException.explain(e, Fields.of("formula", Fields.of(column, parts[1])));
      }
    }
    print(Fields.of("name", column), (delete ? "Deleted" : "Stored") + " the formula " + column);
  }
}
