package io.parley.cli.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.CountingInput;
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
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Appends a file or standard input. */
@Command(
    name = "append",
    description = {
      "Appends one entry for each line of a file or of standard input.",
      "Run it again, at any node, to continue after a failure or when the file has grown. A file whose appended lines have changed is refused.%n"
    })
public final class AppendCommand extends NodeCommand {
  private static final Path STANDARD_INPUT = Path.of("-");

  @Parameters(index = "0", paramLabel = "STREAM", description = "Created by its first entry.")
  String stream = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "One JSON value on each line (default: standard input).")
  Path file = STANDARD_INPUT;

  @Mixin LineFormat format = new LineFormat();

  @Option(
      names = "--source",
      paramLabel = "NAME",
      description =
          "Identifies the input when you run it again (default: the stream and the file's name). A pipe can be resumed only with it.")
  @Nullable String source;

  @Option(
      names = "--unchecked",
      description = "Skip as many lines as the source has entries, without comparing them.")
  boolean unchecked;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "For input without a byte order mark (default: UTF-8).")
  Charset encoding = UTF_8;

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

  @Override
  protected Exit run() {
    checkArguments();
    boolean piped = file.equals(STANDARD_INPUT);
    boolean regular =
        !piped
            && Files.isRegularFile(file)
            && !file.toString().matches("/dev/(stdin|fd/.*)|/proc/.*");
    if (source == null && regular) {
      source = stream + ":" + file.getFileName();
    }
    try (InputStream in = piped ? terminal().in() : UserFiles.open(file)) {
      append(in, regular ? Files.size(file) : ProgressBar.UNKNOWN);
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
    return Exit.OK;
  }

  private void checkArguments() {
    format.check();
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

  private void append(InputStream in, long size) throws IOException {
    // A wrong URL or login must fail before a pipe's lines are consumed.
    api().get("/status");
    Resumption resumption =
        source == null ? null : new Resumption(api(), stream, source, !unchecked);
    BatchSender sender = new BatchSender(api(), stream, resumption, nodes, batch);
    long total;
    try (ProgressBar bar = progress(stream, size)) {
      LineReader lines =
          new LineReader(new CountingInput(in, bar::showBytes), encoding, sender::flush);
      Bookmark start = resumption == null ? Bookmark.START : skip(lines, resumption);
      total = sendRest(lines, start, sender).entries();
      if (total > 0 && total == start.entries()) {
        sender.confirm(start);
      }
    } catch (CommandException | IOException e) {
      if (sender.lastLine() > 0) {
        terminal()
            .error(
                "Appended %s, up to line %s. %s"
                    .formatted(
                        Units.entries(sender.appended()),
                        sender.lastLine(),
                        source == null
                            ? "Without --source, another run appends them again."
                            : "The same command continues from there."));
      }
      throw e;
    }
    long known = total - sender.appended();
    Fields result = Fields.of("stream", stream, "appended", sender.appended(), "skipped", known);
    if (source != null) {
      result.json().addProperty("source", source);
    }
    print(
        result,
        "Appended %s to %s%s"
            .formatted(
                Units.entries(sender.appended()),
                stream,
                known == 0 ? "" : "; skipped %s appended before".formatted(Units.number(known))));
  }

  private Bookmark skip(LineReader lines, Resumption resumption) throws IOException {
    Bookmark start = resumption.start();
    Bookmark read = Bookmark.START;
    String line;
    while (read.entries() < start.entries() && (line = lines.next()) != null) {
      read = read.after(format.members(lines.number(), line));
    }
    resumption.requireSame(start, read);
    return read;
  }

  private Bookmark sendRest(LineReader lines, Bookmark start, BatchSender sender)
      throws IOException {
    Bookmark read = start;
    try {
      for (String line = lines.next(); line != null; line = lines.next()) {
        String members = format.members(lines.number(), line);
        read = read.after(members);
        sender.add(lines.number(), members, read);
      }
    } catch (BadLineException e) {
      sender.flush();
      throw e;
    }
    sender.flush();
    return read;
  }
}
