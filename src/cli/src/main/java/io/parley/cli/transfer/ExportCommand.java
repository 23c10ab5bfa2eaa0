package io.parley.cli.transfer;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Units;
import io.parley.export.ExportSummary;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Downloads an export. */
@Command(
    name = "export",
    description = {
      "Saves the node's data in one file.",
      "The file gets its name only once it is complete and checked.%n"
    })
public final class ExportCommand extends TransferCommand {
  @Parameters(paramLabel = "FILE", description = "Where to save it, such as n1.parley.")
  Path file = Path.of("");

  @Option(
      names = "--after",
      paramLabel = "CURSOR",
      description = "Only the writes after this cursor, which every export and import prints.")
  String after = "";

  @Option(names = "--force", description = "Replace the file if it exists.")
  boolean force;

  @Override
  protected Exit run() {
    OutputFile target = new OutputFile(file, force);
    ExportSummary saved =
        target.save(
            part -> {
              download(target, part);
              return check(part, "the export was not saved");
            });
    report(
        Fields.of(
            "file",
            file.toString(),
            "node",
            saved.node(),
            "bytes",
            saved.bytes(),
            "entries",
            saved.entries(),
            "cells",
            saved.cells(),
            "states",
            saved.states(),
            "archivedEntries",
            saved.archivedEntries(),
            "missingStates",
            saved.missingStates(),
            "cursor",
            saved.cursor()),
        "Exported %s to %s (%s)".formatted(saved.node(), file, Units.bytes(saved.bytes())));
    return Exit.OK;
  }

  private void download(OutputFile target, Path part) {
    HttpRequest.Builder request = api().request("/replica/export?after=" + Api.encode(after));
    try (ProgressBar bar = progress("downloading", ProgressBar.UNKNOWN)) {
      api().retrying(() -> target.write(part, bar, sink -> api().stream(request, sink)));
    }
  }
}
