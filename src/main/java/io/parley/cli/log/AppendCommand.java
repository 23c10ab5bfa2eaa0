package io.parley.cli.log;

import io.parley.cli.log.csv.CsvOptions;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import io.parley.cli.support.UserFiles;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.EntryAttributes;
import io.parley.replica.StreamPattern;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Appends files or standard input. */
@Command(
    name = "append",
    description = {
      "Appends one entry for each line, CSV record or CloudEvent of some files or of standard input, which may be compressed with gzip.",
      "Run it again, at any node, to continue after a failure or when a file has grown. Files are recognised by their content, also after a rotation.%n"
    })
public final class AppendCommand extends NodeCommand {
  private static final Path STANDARD_INPUT = Path.of("-");

  @Parameters(index = "0", paramLabel = "STREAM", description = "Created by its first entry.")
  String stream = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "One JSON value on each line, or CSV (default: standard input).")
  Path file = STANDARD_INPUT;

  @Parameters(index = "2..*", paramLabel = "MORE", description = "Further files.")
  List<Path> more = new ArrayList<>();

  @Mixin LineFormat format = new LineFormat();

  @Mixin InputOptions reading = new InputOptions();

  @ArgGroup(validate = false, heading = "%nCSV:%n")
  CsvOptions csv = new CsvOptions();

  @Option(
      names = "--source",
      paramLabel = "NAME",
      description =
          "Identifies the input when you run it again (default: a file's content). A pipe can be resumed only with it.")
  @Nullable String source;

  @Option(
      names = "--unchecked",
      description = "Skip as many lines as the source has entries, without comparing them.")
  boolean unchecked;

  @Option(
      names = "--new-file",
      description =
          "Append all of a file that resembles an appended one, but does not continue it.")
  boolean newFile;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Wait until a number of nodes, a majority or all have each batch.")
  @Nullable String nodes;

  @Option(
      names = "--batch",
      paramLabel = "LINES",
      description = "The most lines in a request (default: 1000).")
  int batch = 1000;

  /** Whether the node has acknowledged a line of the current input. */
  private boolean sent;

  @Override
  protected Exit run() {
    checkArguments();
    Bookmarks bookmarks = new Bookmarks(api(), stream);
    if (more.isEmpty()) {
      append(file, bookmarks);
      return Exit.OK;
    }
    Exit exit = Exit.OK;
    for (Path one : Stream.concat(Stream.of(file), more.stream()).toList()) {
      try {
        append(one, bookmarks);
      } catch (CommandException e) {
        if (e.exit == Exit.UNAVAILABLE) {
          throw e;
        }
        // A file that is refused every time must not hold up the others.
        String reason = String.valueOf(e.getMessage());
        terminal().error("error: " + (reason.startsWith(one + ": ") ? "" : one + ": ") + reason);
        exit = exit.worst(e.exit);
      }
    }
    return exit;
  }

  private void checkArguments() {
    format.check(csv.isGiven());
    csv.check();
    reading.check();
    if (source != null && !more.isEmpty()) {
      throw CommandException.usage("--source identifies one input; give one file, or leave it out");
    }
    if (newFile && (source != null || unchecked)) {
      throw CommandException.usage("--new-file cannot be combined with --source or --unchecked");
    }
    if (batch < 1) {
      throw CommandException.usage("--batch: got " + batch + ", want 1 or more");
    }
    if (nodes != null && !nodes.matches("(?i)[1-9][0-9]{0,3}|majority|all")) {
      throw CommandException.usage("--nodes: got " + nodes + ", want a number, majority or all");
    }
    try {
      StreamPattern.requireName(stream);
      EntryAttributes.check("--source", source);
      EntryAttributes.check("--key", format.key);
    } catch (InvalidInputException e) {
      throw new CommandException(Exit.USAGE, e.getMessage(), e);
    }
    if (file.equals(STANDARD_INPUT) && terminal().interactive() && Terminal.console().isPresent()) {
      terminal()
          .error("Type entries for the stream " + stream + ", one on each line. Ctrl+D ends.");
    }
  }

  private void append(Path path, Bookmarks bookmarks) {
    sent = false;
    boolean piped = path.equals(STANDARD_INPUT);
    boolean regular =
        !piped
            && Files.isRegularFile(path)
            && !path.toString().matches("/dev/(stdin|fd/.*)|/proc/.*");
    try (InputStream in = piped ? terminal().in() : UserFiles.open(path)) {
      long size = regular ? Files.size(path) : ProgressBar.UNKNOWN;
      Path behind = !piped ? path : in.equals(System.in) ? Path.of("/dev/stdin") : null;
      Input input = open(in, behind, regular, path);
      // A wrong URL or login must fail before a pipe's lines are consumed.
      api().get("/status");
      if (regular) {
        input.verify();
      }
      if (source != null || !regular || unchecked) {
        append(path, input, size, named(regular ? path : null, bookmarks));
        return;
      }
      Recognition.Result found =
          new Recognition(api(), bookmarks, stream, path.getFileName().toString(), newFile)
              .recognise(input, input.format(), note -> terminal().error(path + " " + note));
      Resumption resumption = found.resumption();
      if (found.copied() == 0) {
        append(path, input, size, resumption);
      } else {
        new BatchSender(api(), stream, format, resumption, nodes, batch)
            .confirm(resumption.start());
        report(path, input, resumption, 0, found.copied());
      }
    } catch (BadLineException e) {
      if (!sent) {
        terminal().error(label(path) + "Nothing was appended.");
      }
      throw e;
    } catch (IOException e) {
      throw CommandException.file(path, e);
    }
  }

  private Input open(InputStream in, @Nullable Path behind, boolean regular, Path path)
      throws IOException {
    Input lines = new Input(in, behind, regular, format, reading);
    if (!csv.isGiven()) {
      if (!regular || !format.suggestsCsv(path)) {
        return lines;
      }
      // Released commands read such a file as JSON Lines, and it must continue as that.
      if (lines.beginsWithJson()) {
        warn(path, "the lines are JSON values, and are appended as such; for CSV, add --csv");
        return lines;
      }
    }
    return new Input(in, behind, regular, format.asCsv(csv), reading);
  }

  /** Null for a pipe without {@code --source}, and if only the entries' ids tell a repeat. */
  private @Nullable Resumption named(@Nullable Path regular, Bookmarks bookmarks) {
    if (unchecked && format.hasIds()) {
      return null;
    }
    String name = source;
    if (name == null && regular != null) {
      name = Recognition.source(stream, regular.getFileName().toString(), 1);
    }
    Resumption.Kind kind = unchecked ? Resumption.Kind.UNCHECKED : Resumption.Kind.NAMED;
    return name == null ? null : new Resumption(api(), bookmarks, stream, name, kind);
  }

  private void append(Path path, Input input, long size, @Nullable Resumption resumption)
      throws IOException {
    BatchSender sender = new BatchSender(api(), stream, format, resumption, nodes, batch);
    long total;
    try (ProgressBar bar = progress(stream, size)) {
      input.rewind(bar::showBytes, sender::flush, text -> warn(path, text));
      total =
          new Appending(input, input.format(), sender, text -> warn(path, text)).run(resumption);
    } catch (CommandException | IOException e) {
      sent = sender.lastPlace() != null;
      if (sent) {
        terminal()
            .error(
                "Appended %s, up to %s. %s"
                    .formatted(
                        Units.entries(sender.appended()),
                        sender.lastPlace(),
                        resumption == null && !format.hasIds()
                            ? "Without --source, another run appends them again."
                            : "The same command continues from there."));
      }
      throw e;
    }
    report(path, input, resumption, sender.appended(), total - sender.appended());
  }

  private void report(
      Path path, Input input, @Nullable Resumption resumption, long appended, long known) {
    Fields result = Fields.of("stream", stream, "appended", appended, "skipped", known);
    if (resumption != null) {
      result.json().addProperty("source", resumption.source());
    }
    result.json().addProperty("file", path.toString());
    result.json().addProperty("incomplete", input.incomplete() != null);
    if (input.incomplete() != null) {
      warn(
          path,
          "%s is still being written, and is left for the next run. If the input is complete, use --finished"
              .formatted(input.incomplete()));
    }
    print(
        result,
        "%sAppended %s to %s%s"
            .formatted(
                label(path),
                Units.entries(appended),
                stream,
                known == 0 ? "" : "; skipped %s appended before".formatted(Units.number(known))));
  }

  private void warn(Path path, String text) {
    terminal().error("warning: " + label(path) + text);
  }

  private String label(Path path) {
    return more.isEmpty() ? "" : path + ": ";
  }
}
