package io.parley.cli.transfer;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import io.parley.cli.support.UserFiles;
import io.parley.export.ExportCheck;
import io.parley.export.ExportException;
import io.parley.export.ExportSummary;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What {@code export} and {@code import} share. */
abstract class TransferCommand extends NodeCommand {
  /** Reads a whole file. If it is damaged, the message starts with {@code subject}. */
  final ExportSummary check(Path file, String subject) throws IOException {
    try (InputStream in = UserFiles.open(file);
        ProgressBar bar = progress("checking", Files.size(file))) {
      return ExportCheck.read(
          new BufferedInputStream(in, 1 << 16), (bytes, entries, expected) -> bar.showBytes(bytes));
    } catch (ExportException e) {
      throw new CommandException(Exit.FAILED, subject + ": " + e.getMessage(), e);
    }
  }

  /** Prints a result, with what the file lacks. */
  final void report(Fields result, String headline) {
    print(
        result,
        () -> {
          terminal().print(headline);
          Table facts = new Table();
          facts.row(
              "entries",
              Units.number(result.number("entries")) + (result.has("skipped") ? " new" : ""));
          addUnlessZero(facts, "values", result.number("cells"), "");
          addUnlessZero(facts, "states", result.number("states"), "");
          addUnlessZero(facts, "skipped", result.number("skipped"), " that the node already had");
          addUnlessZero(
              facts, "removed", result.number("removed"), " values that the source had deleted");
          addUnlessZero(
              facts,
              "unsigned",
              result.number("unsignedEntries"),
              " entries that no signed head covers");
          addUnlessZero(
              facts,
              "archived",
              result.number("archivedEntries"),
              " entries, which only a node with the exporter's parley.archive.url can read");
          addUnlessZero(facts, "not in file", result.number("missingStates"), " checkpoint states");
          for (Fields locked : result.objects("lockedStreams")) {
            facts.row("locked", locked.text("stream") + ": skipped " + skipped(locked));
          }
          for (Fields locked : result.objects("lockedPatterns")) {
            facts.row("locked", locked.text("pattern") + ": skipped " + skipped(locked));
          }
          facts.row("cursor", result.text("cursor"));
          facts.print(terminal());
        });
  }

  private static String skipped(Fields locked) {
    long erasures = locked.number("skippedErasures");
    List<String> parts = new ArrayList<>();
    if (erasures > 0) {
      parts.add(Units.number(erasures) + (erasures == 1 ? " erasure" : " erasures"));
    }
    if (locked.flag("skippedPolicy")) {
      parts.add("a stricter retention");
    }
    return String.join(" and ", parts);
  }

  private static void addUnlessZero(Table facts, String name, long count, String meaning) {
    if (count > 0) {
      facts.row(name, Units.number(count) + meaning);
    }
  }
}
