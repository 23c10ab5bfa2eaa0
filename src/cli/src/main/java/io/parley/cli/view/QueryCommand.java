package io.parley.cli.view;

import static io.parley.cli.support.CommandException.refuse;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.FormulaException;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.OutputOptions;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints all pages of a view's query as a table, as lines of JSON or as CSV. */
abstract class QueryCommand extends OneView {
  static final int ENTRIES_PAGE = 1000;

  private static final List<Map.Entry<String, String>> DOUBTS =
      List.of(
          Map.entry("behind", "lack entries that the view has yet to read"),
          Map.entry("expired", "lack entries that have expired or were lost"),
          Map.entry("deadLetters", "lack a producer's dead letters"),
          Map.entry("unknownKey", "lack entries whose customer is unknown"),
          Map.entry("mayCountVoided", "count voided events"));

  /** How a table shows the items of a result. */
  record Layout(Table table, Function<Fields, String[]> cells) {}

  @Option(
      names = "--stream",
      paramLabel = "PATTERN",
      description = "Only entries of these streams. It can be repeated.")
  List<String> streams = new ArrayList<>();

  @Option(
      names = {"-n", "--lines"},
      paramLabel = "N",
      description = "Stop after N rows (default: all).")
  @Nullable Integer lines;

  @Option(names = "--csv", description = "Print CSV for a spreadsheet.")
  boolean csv;

  @Option(
      names = "--separator",
      paramLabel = "NAME",
      description = "For CSV: comma, tab, or semicolon, which also gives decimal commas.")
  @Nullable String separator;

  @Option(
      names = "--raw",
      description = "For CSV that a program reads: add no apostrophes and no byte order mark.")
  boolean raw;

  @Mixin OutputOptions output = new OutputOptions();

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      description = "How long to wait for a view that is filling (default: 1h).")
  Duration limit = Duration.ofHours(1);

  @Option(
      names = "--partial",
      description =
          "Accept a result that leaves entries out, and do not wait for a view that is filling.")
  boolean partial;

  private final String resource;
  private final int pageSize;

  /** Queries the view's {@code resource}, such as totals, which is the last segment of the path. */
  QueryCommand(String resource, int pageSize) {
    this.resource = resource;
    this.pageSize = pageSize;
  }

  /** Adds the command's own parameters. */
  abstract void addTo(Query query);

  /** Adds the parameters that depend on the view. */
  void adapt(Query query, Fields view) {}

  abstract Layout layout(Fields definition);

  /** Whether the result leaves out rejected entries and conflicts. */
  boolean omitsRejected() {
    return true;
  }

  @Override
  protected final void execute() {
    checkArguments();
    Optional<OutputFile> file = output.file();
    Query query = new Query();
    streams.forEach(stream -> query.add("stream", stream));
    query.add("separator", separator);
    query.flag("raw", raw);
    query.flag("partial", partial);
    addTo(query);
    try {
      printResult(query, file);
    } catch (ApiException e) {
      throw FormulaException.explain(e, query.formulas());
    }
  }

  private void printResult(Query query, Optional<OutputFile> file) {
    Fields before = api().get(path());
    adapt(query, before);
    String path = path() + "/" + resource + "?" + query;
    Filling filling = new Filling(api(), terminal(), path(), limit);
    Fields last =
        csv
            ? download(filling, path, file)
            : printPages(filling, path, layout(before.object("definition")));
    // Only now has the view read all that the result covers.
    Fields after = api().get(path());
    if (!csv && !after.text("defined").equals(before.text("defined"))) {
      throw new CommandException(
          Exit.REFUSED, "the view was replaced while it was read; run the command again");
    }
    if (omitsRejected()) {
      noteOmissions(last, after);
    }
  }

  private long maxRows() {
    return lines == null ? Long.MAX_VALUE : lines;
  }

  private Fields download(Filling filling, String path, Optional<OutputFile> file) {
    CsvDownload download = new CsvDownload(api(), filling, path).first(maxRows());
    download.to(file, terminal(), this::progress);
    if (download.rows().hasOnlyHeader()
        || download.omissions().object("omitted").flag("warnings")) {
      // CSV has no place for warnings, so they are read from one row of the same query as JSON.
      // That query must not have the parameters that apply only to CSV.
      String json = path.replaceAll("(?<=[?&])(separator|raw)=[^&]*&?", "");
      readPage(filling, json, 1, "").texts("warnings").forEach(this::note);
    }
    return download.omissions();
  }

  private void checkArguments() {
    refuse(
        csv && (wantsJson() || (partial && !resource.equals("totals"))),
        "--csv takes no --json, and --partial only for totals");
    refuse(
        !csv && (separator != null || output.path != null), "--separator and --output need --csv");
    refuse(!csv && raw, "--raw needs --csv");
    refuse(lines != null && lines < 1, "--lines: got %s, want 1 or more".formatted(lines));
  }

  /** Returns the last page. */
  private Fields printPages(Filling filling, String path, Layout layout) {
    long left = maxRows();
    Set<String> warnings = new LinkedHashSet<>();
    String after = "";
    boolean incomplete = false;
    Fields page;
    do {
      page = readPage(filling, path, Math.min(left, pageSize), after);
      warnings.addAll(page.texts("warnings"));
      List<Fields> items = page.objects("items");
      left -= items.size();
      after = page.text("next");
      incomplete |= page.flag("partial");
      // An empty page prints nothing unless it is the last. The headings would otherwise be printed
      // before any row has decided how wide the columns are.
      if (!items.isEmpty() || after.isEmpty()) {
        printItems(items, layout);
      }
    } while (!after.isEmpty() && left > 0);
    warnings.forEach(this::note);
    if (incomplete) {
      warn("the result is partial");
    }
    return page;
  }

  private Fields readPage(Filling filling, String path, long size, String after) {
    String url =
        path
            + (path.endsWith("?") || path.endsWith("&") ? "limit=" : "&limit=")
            + size
            + (after.isEmpty() ? "" : "&after=" + Api.encode(after));
    return filling.await(() -> api().send(api().request(url)).body());
  }

  private void printItems(List<Fields> items, Layout layout) {
    if (wantsJson()) {
      items.forEach(item -> terminal().json(item.toString()));
    } else {
      items.forEach(item -> layout.table().row(layout.cells().apply(item)));
      layout.table().flush(terminal());
    }
    terminal().requireOutput();
  }

  /**
   * Tells the user what the result leaves out. A page of totals counts that for its own selection.
   * For a search, only the counts of the whole view are known.
   */
  private void noteOmissions(Fields page, Fields view) {
    Fields omitted = page.object("omitted");
    if (!uncounted(omitted).isEmpty()) {
      note(
          "these totals leave out %s; see parley views rejected %s"
              .formatted(uncounted(omitted), name));
    } else if (!uncounted(view).isEmpty()) {
      note(
          "the view has %s, which no total or search includes; see parley views rejected %s"
              .formatted(uncounted(view), name));
    }
    DOUBTS.stream()
        .filter(doubt -> omitted.flag(doubt.getKey()))
        .forEach(doubt -> warn("these totals may " + doubt.getValue()));
    if (page.flag("includesErased")) {
      note("these totals include billed entries that were erased since");
    }
  }

  private static String uncounted(Fields counts) {
    List<String> parts = new ArrayList<>();
    long rejected = counts.number("rejected");
    long conflicts = counts.number("conflicts");
    if (rejected > 0) {
      parts.add(Units.number(rejected) + (rejected == 1 ? " rejected entry" : " rejected entries"));
    }
    if (conflicts > 0) {
      parts.add(Units.number(conflicts) + (conflicts == 1 ? " conflict" : " conflicts"));
    }
    return String.join(" and ", parts);
  }
}
