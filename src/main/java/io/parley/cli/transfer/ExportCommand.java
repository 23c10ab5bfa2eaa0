package io.parley.cli.transfer;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Units;
import io.parley.export.ExportSummary;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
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
    if (file.toString().equals("-")
        || (Files.exists(file, LinkOption.NOFOLLOW_LINKS)
            && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))) {
      throw CommandException.usage(file + ": want the name of a regular file");
    }
    if (Files.exists(file) && !force) {
      throw CommandException.usage(file + ": already exists; add --force to replace it");
    }
    try {
      ExportSummary saved = save();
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
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
    return Exit.OK;
  }

  private ExportSummary save() throws IOException {
    Path part =
        Files.createTempFile(
            Objects.requireNonNull(file.toAbsolutePath().getParent()),
            file.getFileName() + ".",
            ".part");
    // For Ctrl+C.
    part.toFile().deleteOnExit();
    try {
      api().retrying(() -> download(part));
      ExportSummary summary = check(part, "the export was not saved");
      if (force) {
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
      } else {
        Files.move(part, file);
      }
      return summary;
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private long download(Path part) {
    AtomicLong size = new AtomicLong();
    try (FileOutputStream out = new FileOutputStream(part.toFile());
        ProgressBar bar = progress("downloading", ProgressBar.UNKNOWN)) {
      api().stream(
          api().request("/replica/export?after=" + Api.encode(after)),
          bytes -> {
            write(out, bytes);
            bar.showBytes(size.addAndGet(bytes.length));
          });
      out.getFD().sync();
      return size.get();
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }

  private void write(OutputStream out, byte[] bytes) {
    try {
      out.write(bytes);
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }
}
