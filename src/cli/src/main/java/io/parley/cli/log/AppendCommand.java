package io.parley.cli.log;

import static io.parley.app.load.option.Option.SUPERSEDE;

import io.parley.app.load.Loader;
import io.parley.app.load.Report;
import io.parley.app.load.Target;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Limits;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.read.Input;
import io.parley.app.load.table.TableOptions;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.UserFiles;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.StreamPattern;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Appends files or standard input to a stream, and lists or undoes earlier loads.
 *
 * <p>The {@link Loader}, which the node's page uses too, does the work. This command turns its
 * flags into {@link LoadOptions}, opens each input, and maps the outcome to an exit code.
 */
@Command(
    name = "append",
    description = {
      "Appends one entry for each line, row of CSV or xlsx, or CloudEvent of some files or of standard input, which may be compressed with gzip.",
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
      description = "One JSON value on each line, CSV or xlsx (default: standard input).")
  Path file = STANDARD_INPUT;

  @Parameters(index = "2..*", paramLabel = "MORE", description = "Further files.")
  List<Path> more = new ArrayList<>();

  /** The loader's options are read from here, by the names of their flags. */
  @Spec @Nullable CommandSpec flags;

  @Mixin EntryOptions format = new EntryOptions();

  @Mixin InputOptions reading = new InputOptions();

  @ArgGroup(validate = false, heading = "%nCSV and xlsx:%n")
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

  @Option(
      names = "--dry-run",
      description =
          "Store nothing. Show the first entries, the columns, all problems, how many rows are new, known, changed or missing, and the totals before and after.")
  boolean dryRun;

  @Option(
      names = "--replace",
      description = "Correct the entry of each row whose id is stored with other content.")
  boolean replace;

  @Option(
      names = "--supersede",
      paramLabel = "LOAD",
      description = "The file replaces this earlier file or load: void the rows that it lacks.")
  @Nullable String supersede;

  @Option(
      names = "--reload",
      description = "Each file supersedes its own earlier load, which had other options.")
  boolean reload;

  @Option(
      names = "--force",
      description = "Go on although the load would lose rows, corrections or columns.")
  boolean force;

  @Option(
      names = "--unmatched-rows",
      paramLabel = "add|replace",
      description = "For a row that may be new or a changed one (default: ask if that is unclear).")
  @Nullable String unmatchedRows;

  @Option(
      names = "--removed-rows",
      paramLabel = "skip|skip-all|restore",
      description =
          "For rows whose entries were erased or voided (default: ask). skip-all also leaves out those that only may be.")
  @Nullable String removedRows;

  @Option(
      names = "--overlap",
      paramLabel = "same|separate",
      description =
          "Whether rows that equal stored ones are the same events (default: ask if it is unclear).")
  @Nullable String overlap;

  @Option(
      names = "--missing",
      paramLabel = "keep|void",
      description =
          "For stored rows that the file lacks in the time that it covers (default: ask).")
  @Nullable String missing;

  @Option(
      names = "--undo",
      paramLabel = "LOAD",
      description =
          "Void the entries that a load has added. Name the load, or a file for its latest load.")
  @Nullable String undo;

  @Option(names = "--loads", description = "List the loads that can be undone.")
  boolean loads;

  @Option(
      names = "--remember",
      description =
          "Load nothing. Set the stream's --id-field, --key-field and --leave-out, or '' for none, and show them. They also hold for the stored rows.")
  boolean remember;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Why entries are replaced, restored or undone.")
  @Nullable String reason;

  @Override
  protected Exit run() {
    LoadOptions options = withExitCodes(this::options);
    Loader loader = new Loader(new NodeTarget(api(), stream, nodes), stream);
    if (loads || undo != null) {
      return withExitCodes(() -> listOrUndo(loader));
    }
    if (remember) {
      Fields columns = NodeTarget.fields(withExitCodes(() -> loader.columns().set(options)));
      print(columns, () -> LoadText.columns(columns, terminal()));
      return Exit.OK;
    }
    if (file.equals(STANDARD_INPUT) && terminal().interactive() && Terminal.console().isPresent()) {
      terminal()
          .error("Type entries for the stream " + stream + ", one on each line. Ctrl+D ends.");
    }
    Exit exit = Exit.OK;
    for (Path one : Stream.concat(Stream.of(file), more.stream()).toList()) {
      try {
        exit = exit.worst(withExitCodes(() -> append(one, options, loader)));
      } catch (CommandException e) {
        if (e.exit == Exit.UNAVAILABLE || more.isEmpty()) {
          throw e;
        }
        // A file that is refused every time must not hold up the others.
        String why = String.valueOf(e.getMessage());
        terminal().error("error: " + (why.startsWith(one + ": ") ? "" : one + ": ") + why);
        exit = exit.worst(e.exit);
      }
    }
    return exit;
  }

  /** Gives the loader's failures their exit codes. */
  private static <T> T withExitCodes(Supplier<T> work) {
    try {
      return work.get();
    } catch (LoadException e) {
      throw new CommandException(
          e.isRefusal() ? Exit.REFUSED : Exit.USAGE, String.valueOf(e.getMessage()), e);
    } catch (Target.Failure e) {
      Exit exit = e.getCause() instanceof CommandException cause ? cause.exit : Exit.UNAVAILABLE;
      throw new CommandException(exit, String.valueOf(e.getMessage()), e);
    }
  }

  private LoadOptions options() {
    LoadOptions options =
        LoadOptions.ofFlags(flag -> Objects.requireNonNull(flags).findOption(flag).getValue())
            .with(SUPERSEDE, supersede == null ? null : loadName(supersede))
            .checked();
    // The constructor rejects wrong options for tables, before any input is opened.
    var _ = new TableOptions(options);
    reading.check();
    if (source != null && !more.isEmpty()) {
      throw CommandException.usage("--source identifies one input; give one file, or leave it out");
    }
    if (supersede != null && !more.isEmpty()) {
      throw CommandException.usage("--supersede takes one new file; load the others afterwards");
    }
    if (Stream.of(loads, undo != null, remember, !file.equals(STANDARD_INPUT))
            .filter(given -> given)
            .count()
        > 1) {
      throw CommandException.usage(
          "give only one of files to load, --undo, --loads and --remember");
    }
    if (nodes != null && !nodes.matches("(?i)[1-9][0-9]{0,3}|majority|all")) {
      throw CommandException.usage("--nodes: got " + nodes + ", want a number, majority or all");
    }
    try {
      StreamPattern.requireName(stream);
    } catch (InvalidInputException e) {
      throw new CommandException(Exit.USAGE, e.getMessage(), e);
    }
    return options;
  }

  private Exit listOrUndo(Loader loader) {
    if (undo == null) {
      Fields list = NodeTarget.fields(JsonText.object("items", loader.loads()));
      print(list, () -> LoadText.loads(list, terminal()));
      return Exit.OK;
    }

    Fields result = NodeTarget.fields(loader.undo(loadName(undo), reason, dryRun));
    print(result, LoadText.undone(result, dryRun));
    if (!result.texts("overlapping").isEmpty()) {
      terminal()
          .error(
              "warning: later files may have some of these rows too. To keep those rows, load the files again after the undo: "
                  + String.join(", ", result.texts("overlapping")));
    }
    for (String earlier : result.texts("superseded")) {
      terminal()
          .error(
              "warning: %s stays superseded. To bring its rows back, load it with --supersede %s"
                  .formatted(earlier, JsonText.quote(result.text("load"))));
    }
    if (result.number("reused") > 0) {
      terminal()
          .error(
              "warning: %d of these rows used the id of an old entry. Where both have the same time, a view takes them for one event and voids both. Replace the old entry to bring it back"
                  .formatted(result.number("reused")));
    }
    return Exit.OK;
  }

  /**
   * Returns the name under which a load is looked up. A path with a folder is made absolute, and so
   * means that very file. A bare name means the latest file of that name.
   */
  private static String loadName(String given) {
    File path = new File(given);
    return path.getParent() != null && path.isFile() ? name(path.toPath()) : given;
  }

  private static String name(Path path) {
    return path.equals(STANDARD_INPUT)
        ? "standard input"
        : path.toAbsolutePath().normalize().toString();
  }

  private Exit append(Path path, LoadOptions options, Loader loader) {
    boolean piped = path.equals(STANDARD_INPUT);
    // A name such as /dev/stdin may lead to a regular file, but is read like a pipe.
    boolean regular =
        !piped
            && Files.isRegularFile(path)
            && !path.toString().matches("/dev/(stdin|fd/.*)|/proc/.*");
    try (InputStream in = piped ? terminal().in() : UserFiles.open(path)) {
      // Standard input may be redirected from a file that is still being written. /dev/stdin leads
      // to that file, but only if this is the process's real input.
      Path inputPath = !piped ? path : in.equals(System.in) ? Path.of("/dev/stdin") : null;
      // A wrong URL or login must fail before a pipe's lines are consumed.
      api().get("/status");
      try (Input input =
          new Input(
              in,
              regular ? path : null,
              name(path),
              loader.columns().complete(options, regular),
              Limits.NONE,
              reading.writerOf(in, inputPath))) {

        LoadPrinter printer = new LoadPrinter(terminal(), stream, path, !more.isEmpty(), dryRun);
        return printReport(printer, input, load(path, input, loader, printer));
      }
    } catch (IOException e) {
      throw CommandException.file(path, e);
    }
  }

  private Fields load(Path path, Input input, Loader loader, LoadPrinter printer)
      throws IOException {
    try (ProgressBar bar =
        progress(stream, input.isFile() ? Files.size(path) : ProgressBar.UNKNOWN)) {
      Report report = new Report(printer.listener(bar));
      try {
        if (dryRun) {
          loader.dryRun(input, report);
        } else {
          loader.load(input, report);
        }
        printer.adviseIds(input, loader);
        return NodeTarget.fields(report.json());
      } catch (CommandException | LoadException | Target.Failure | IOException e) {
        printer.printFailure(e, input, report);
        throw e;
      }
    }
  }

  /** Prints the outcome of a load or a dry run, and returns its exit code. */
  private Exit printReport(LoadPrinter printer, Input input, Fields report) {
    Fields result = printer.result(input, report);
    printer.warnIfIncomplete(input);
    List<Fields> problems = report.objects("problems");
    if (dryRun) {
      print(result, () -> LoadText.dryRun(report, printer.label(), terminal()));
      return problems.isEmpty() ? Exit.OK : Exit.USAGE;
    }
    printer.printWarningCounts(report);
    print(result, printer.label() + LoadText.loaded(report, stream));
    problems.forEach(printer::printProblem);
    return problems.isEmpty() ? Exit.OK : Exit.REFUSED;
  }
}
