package io.parley.cli.log;

import io.parley.app.load.Loader;
import io.parley.app.load.Report;
import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.Input;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Tells the user how the load of one input of {@link AppendCommand} goes. It prints the progress,
 * warnings and problems on standard error, and builds the result for standard output.
 *
 * @param path the input as the user named it
 * @param oneOfMany whether the command has several inputs, so that each message must name its file
 * @param dryRun whether nothing is stored. The report then lists the warnings and notes, so they
 *     are not printed as they arise
 */
record LoadPrinter(Terminal terminal, String stream, Path path, boolean oneOfMany, boolean dryRun) {
  /** Returns a listener that moves the bar, and prints warnings and notes while the load runs. */
  Report.Listener listener(ProgressBar bar) {
    return dryRun
        ? new Report.Listener(bar::showBytes, _ -> {}, _ -> {})
        : new Report.Listener(
            bar::showBytes, one -> warn(one.message()), note -> terminal.error(path + " " + note));
  }

  /** Says how far a failed load came, and how to continue it. The caller reports the failure. */
  void printFailure(Exception failure, Input input, Report report) {
    Fields done = NodeTarget.fields(report.json());
    done.objects("problems").stream()
        .limit(1)
        .flatMap(one -> LoadText.details(one).stream())
        .forEach(terminal::error);
    if (report.lastPlace() != null) {
      terminal.error(
          "Appended %s, up to %s. %s"
              .formatted(
                  Units.entries(done.number("new")),
                  report.lastPlace(),
                  !done.has("source") && !input.options().hasIds()
                      ? "Another run appends them again, so send only the rest. Next time, give --source NAME."
                      : "The same command continues from there."));
    } else if (failure instanceof BadLineException) {
      boolean mayBeLog =
          input.isFile() && !input.format().isTable() && !input.options().has(Option.GROWING);
      terminal.error(
          label()
              + "Nothing was appended."
              + (mayBeLog ? " To append a log up to its bad line, add --growing." : ""));
    }
  }

  /** Returns the result for JSON output: a dry run's whole report, or a summary of a load. */
  Fields result(Input input, Fields report) {
    Fields result = Fields.of("stream", stream);
    if (dryRun) {
      report.json().asMap().forEach(result.json()::add);
    } else {
      result.json().addProperty("appended", report.number("new"));
      result.json().addProperty("skipped", report.number("known") + report.number("repeated"));
      Stream.of(
              "source",
              "load",
              "erased",
              "voided",
              "superseded",
              "missing",
              "missingRows",
              "totals")
          .filter(report::has)
          .forEach(name -> result.json().add(name, report.json().get(name)));
      result.json().addProperty("replaced", report.number("changed"));
    }
    result.json().addProperty("file", path.toString());
    result.json().addProperty("incomplete", input.incomplete() != null);
    return result;
  }

  /** Tells a person at the stream's first file what only ids prevent. A job must stay silent. */
  void adviseIds(Input input, Loader loader) {
    if (terminal.interactive()
        && input.isFile()
        && input.format().isTable()
        && !input.options().has(Option.ID_FIELD, Option.UNCHECKED)
        && loader.loads().size() == (dryRun ? 0 : 1)) {
      terminal.error(
          "Without ids, a row may count twice if a later export changes its time. If a column identifies each row, name it with --id-field.");
    }
  }

  void warnIfIncomplete(Input input) {
    if (input.incomplete() != null) {
      warn(
          "%s is still being written, and is left for the next run. If the input is complete, use --finished"
              .formatted(input.incomplete()));
    }
  }

  /** Says how many rows each warning applies to, because only its first row was printed. */
  void printWarningCounts(Fields report) {
    for (Fields warning : report.objects("warnings")) {
      if (warning.number("count") > 1 && warning.has("line")) {
        warn(
            "the warning for line %s applies to %s rows"
                .formatted(warning.text("line"), Units.number(warning.number("count"))));
      }
    }
  }

  void printProblem(Fields problem) {
    terminal.error("error: " + label() + LoadText.counted(problem));
  }

  /** The prefix of a message, which names the file if there are several. */
  String label() {
    return oneOfMany ? path + ": " : "";
  }

  private void warn(String text) {
    terminal.error("warning: " + label() + text);
  }
}
