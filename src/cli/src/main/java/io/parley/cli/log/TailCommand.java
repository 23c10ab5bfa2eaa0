package io.parley.cli.log;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputOptions;
import io.parley.cli.support.Times;
import io.parley.cli.view.CsvDownload;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints entries, and follows the feed. */
@Command(
    name = "tail",
    description = {
      "Prints the latest entries, or all, and follows new ones.",
      "Shows time, stream, key and payload; with --json, one object on each line.%n"
    })
public final class TailCommand extends NodeCommand {
  private static final int PAGE = 1000;
  private static final int MAX_LAST = 10_000;

  @Parameters(
      paramLabel = "STREAM",
      description = "Names or patterns, such as 'orders.*' (default: all).")
  List<String> streams = new ArrayList<>();

  @Option(
      names = {"-n", "--lines"},
      paramLabel = "N",
      description = "Begin with the last N entries (default: 10).")
  @Nullable Integer last;

  @Option(
      names = {"-f", "--follow"},
      description = "Wait for new entries, also while the node restarts.")
  boolean follow;

  @Option(
      names = "--from-beginning",
      description = "Begin with the first entry, also in the archive.")
  boolean fromBeginning;

  @Option(
      names = "--after",
      paramLabel = "CURSOR",
      description = "Begin after this cursor of the feed.")
  @Nullable String after;

  @Option(
      names = "--cursor-file",
      paramLabel = "FILE",
      description =
          "Save the cursor here, and continue from it if the file exists. It belongs to these streams and this key, and replaces -n and --from.")
  @Nullable Path cursorFile;

  @Option(names = "--key", paramLabel = "KEY", description = "Only entries with this key.")
  @Nullable String key;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description = "Begin at this time: 2026-01-31T12:00:00Z, a day in UTC, or an age such as 2h.")
  @Nullable String from;

  @Option(names = "--to", paramLabel = "TIME", description = "Only entries before this time.")
  @Nullable String to;

  @Option(names = "--corrections", description = "Also print the corrections of events.")
  boolean corrections;

  @Option(
      names = "--skip-corrections",
      description =
          "Leave corrections out. With --cursor-file or --after, it otherwise stops at one.")
  boolean skipCorrections;

  @Option(
      names = "--raw",
      description =
          "Print only payloads, and leave out entries without one. With --csv, leave texts as they are.")
  boolean raw;

  @Option(
      names = "--csv",
      description = "Print CSV of all entries, or of those that --from or --after selects.")
  boolean csv;

  @Option(
      names = "--separator",
      paramLabel = "NAME",
      description = "For CSV: comma, tab, or semicolon.")
  @Nullable String separator;

  @Mixin OutputOptions output = new OutputOptions();

  /** The file of {@code --cursor-file}, if that is given. */
  private @Nullable CursorFile saved;

  /**
   * The pipe of standard output; null unless a cursor is saved and the pipe's reader can be seen.
   */
  private @Nullable OutputPipe pipe;

  private boolean warnedOfLoss;

  /**
   * The newest entries first, the feed's cursor behind them, and whether older ones were left out.
   */
  private record Latest(List<Fields> entries, String cursor, boolean archived) {}

  @Override
  protected Exit run() {
    checkArguments();
    Instant end = time("--to", to);
    Selection selection =
        new Selection(
            streams, Objects.requireNonNullElse(key, ""), api().user(), time("--from", from));
    if (csv) {
      download(query(selection) + before(end));
      return Exit.OK;
    }
    String cursor = after;
    if (cursorFile != null) {
      saved = new CursorFile(cursorFile, terminal());
      selection = saved.resume(selection, after);
      cursor = after == null ? saved.cursor() : after;
      pipe = terminal().out().equals(System.out) ? OutputPipe.find().orElse(null) : null;
    }
    EntryPrinter printer = new EntryPrinter(terminal(), wantsJson(), raw);
    // Nothing says where to begin, or -n was given: begin with the last entries.
    if (cursor == null && !fromBeginning && (from == null || last != null)) {
      int wanted = Objects.requireNonNullElse(last, 10);
      if (saved == null || end == null) {
        cursor = printLast(wanted, selection, end, printer);
        if (!follow) {
          return Exit.OK;
        }
      } else {
        // printLast would save the feed's present cursor, which has passed the entries after --to.
        // A later run may want those, so the last entries are read from the feed by their time
        // instead.
        selection = selection.since(beginOfLast(wanted, selection, end));
      }
    }
    if (cursor == null) {
      cursor = CursorFile.BEGINNING;
      // If this run fails, the next must begin at the same time.
      save(cursor, selection, List.of());
    }
    printFeed(cursor, selection, end, printer);
    return Exit.OK;
  }

  private void download(String filter) {
    String path =
        "/log/feed?separator="
            + Api.encode(Objects.requireNonNullElse(separator, "comma"))
            + (raw ? "&raw=true" : "")
            + filter
            + (after == null ? "" : "&after=" + Api.encode(after));
    new CsvDownload(api(), path).to(output.file(), terminal(), this::progress);
  }

  private void printFeed(
      String start, Selection selection, @Nullable Instant end, EntryPrinter printer) {
    // With a cursor file, --to is applied here and not by the node. The node would move the cursor
    // past the entries after that time, which a later run may want.
    Instant stop = saved == null ? null : end;
    // A caller that keeps a cursor is a consumer, whose results a correction would make wrong.
    boolean skips = !corrections && (skipCorrections || (saved == null && after == null));
    String filter =
        query(selection) + (skips ? "&corrections=false" : "") + (stop == null ? before(end) : "");
    Backoff idle = new Backoff(Backoff.forever());
    String cursor = start;
    int limit = PAGE;
    boolean more = true;
    while (more || (follow && idle.pause(Duration.ZERO))) {
      Fields page =
          read(api().request("POST", "/log/feed?limit=" + limit + filter, "text/plain", cursor));
      List<Fields> entries = page.objects("items");
      int due =
          (int) entries.stream().takeWhile(e -> stop == null || timeOf(e).isBefore(stop)).count();
      if (due < entries.size()) {
        // The page reaches beyond --to. Only a page's end has a cursor, so ask again for just the
        // entries that are due. If none is, stop, or with --follow go on polling.
        limit = Math.max(1, due);
        more = due > 0;
        save(cursor, selection, List.of());
        continue;
      }
      printer.print(entries);
      warnOfLoss(page);
      if (!entries.isEmpty()) {
        idle = new Backoff(Backoff.forever());
      }
      cursor = page.text("next");
      save(cursor, selection, entries);
      limit = PAGE;
      more = page.flag("more");
    }
  }

  private void warnOfLoss(Fields page) {
    if (page.has("lost") && !warnedOfLoss) {
      warnedOfLoss = true;
      terminal()
          .error(
              "warning: the log has lost writes that the cursor had passed, as after a restore, so"
                  + " entries that were printed before may be gone. To end this warning, continue with --after "
                  + page.object("lost").text("next"));
    }
  }

  private void checkArguments() {
    if (Collections.frequency(List.of(last != null, fromBeginning, after != null), true) > 1) {
      throw CommandException.usage("give only one of --lines, --from-beginning and --after");
    }
    if (csv && (wantsJson() || follow || last != null || cursorFile != null)) {
      throw CommandException.usage("--csv takes no --json, --follow, --lines or --cursor-file");
    }
    if (!csv && (separator != null || output.path != null)) {
      throw CommandException.usage("--separator and --output need --csv");
    }
    if (corrections && skipCorrections) {
      throw CommandException.usage("give either --corrections or --skip-corrections");
    }
    if (raw && wantsJson()) {
      throw CommandException.usage("give either --raw or --json");
    }
    if (last != null && (last < 0 || last > MAX_LAST)) {
      throw CommandException.usage(
          "--lines: got %s, want 0 to %s; for more, use --from or --from-beginning"
              .formatted(last, MAX_LAST));
    }
    // The node takes an empty filter for none.
    if ("".equals(key) || streams.contains("")) {
      throw CommandException.usage("got an empty stream or key");
    }
  }

  private String query(Selection selection) {
    return selection.query() + (corrections ? "&corrections=true" : "");
  }

  private static String before(@Nullable Instant end) {
    return end == null ? "" : "&to=" + Api.encode(end.toString());
  }

  private static Instant timeOf(Fields entry) {
    return Instant.parse(entry.text("timestamp"));
  }

  private static @Nullable Instant time(String option, @Nullable String text) {
    return text == null ? null : Times.parse(option, text, Times.FORMS);
  }

  /** Returns the cursor from which the feed continues. */
  private String printLast(
      int wanted, Selection selection, @Nullable Instant end, EntryPrinter printer) {
    Latest latest = latest(wanted, query(selection) + before(end));
    List<Fields> shown = latest.entries().reversed();
    printer.print(shown);
    save(latest.cursor(), selection, shown);
    return latest.cursor();
  }

  /** The time from which the feed has the last entries before {@code end}. */
  private @Nullable Instant beginOfLast(int wanted, Selection selection, Instant end) {
    // The one extra entry is the newest that is not wanted, so the start is just after it.
    Latest latest = latest(wanted + 1, query(selection) + before(end));
    List<Fields> entries = latest.entries();
    if (entries.size() > wanted) {
      return timeOf(entries.get(wanted)).plus(1, ChronoUnit.MICROS);
    }
    if (!latest.archived()) {
      return selection.from();
    }
    // There are too few entries, and older ones are in the archive, which -n does not read.
    return entries.isEmpty()
        ? Collections.min(List.of(end, Instant.now()))
        : timeOf(entries.get(entries.size() - 1));
  }

  private Latest latest(int wanted, String filter) {
    // Even -n 0 asks for one entry, because the response has the feed's cursor.
    String path = "/log/latest?limit=" + Math.max(1, Math.min(wanted, PAGE)) + filter;
    Fields page = read(api().request(path));
    String cursor = page.text("feed");
    List<Fields> entries = new ArrayList<>(page.objects("items"));
    while (entries.size() < wanted && page.flag("more") && !page.objects("items").isEmpty()) {
      Fields oldest = entries.get(entries.size() - 1);
      page =
          read(
              api()
                  .request(
                      path
                          + "&before="
                          + Api.encode(oldest.text("origin") + "/" + oldest.text("sequence"))));
      entries.addAll(page.objects("items"));
    }
    boolean archived = entries.size() < wanted && page.flag("archived");
    if (archived) {
      terminal()
          .error("Older entries are in the archive; read them with --from or --from-beginning.");
    }
    return new Latest(entries.subList(0, Math.min(wanted, entries.size())), cursor, archived);
  }

  private Fields read(HttpRequest.Builder request) {
    Supplier<Fields> call = () -> api().send(request).body();
    try {
      return follow
          ? api().retrying(Backoff.forever(), this::reportRetry, call)
          : api().retrying(call);
    } catch (ApiException e) {
      if (e.is("unhandled-correction")) {
        // The node's first sentence names the entry.
        throw new CommandException(
            e.exit,
            e.problem.text("detail").split("\\. ", 2)[0]
                + ". Add --corrections to print corrections, or --skip-corrections to leave them out",
            e);
      }
      if (!e.is("cursor-expired")) {
        throw e;
      }
      throw new CommandException(
          e.exit,
          "entries after the cursor have expired; to continue with what is left, use --after "
              + e.problem.text("first"),
          e);
    }
  }

  private void reportRetry(ApiException failure) {
    terminal()
        .error(
            "retrying: "
                + (failure.problem.has("detail")
                    ? failure.problem.text("detail")
                    : "the node is unreachable"));
  }

  /** Saves the cursor, or fails if the printed entries did not reach their reader. */
  private void save(String cursor, Selection selection, List<Fields> printed) {
    if (terminal().out().checkError()
        || (pipe != null && !printed.isEmpty() && !pipe.awaitReader())) {
      throw CommandException.usage("the output is closed or full");
    }
    if (saved != null) {
      saved.save(cursor, selection);
    }
  }
}
