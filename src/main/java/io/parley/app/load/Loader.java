package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Input;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads files into one stream, one after the other. Its methods throw a {@link LoadException} for a
 * fault of the file or the options, and a {@link Target.Failure} for one of the node.
 */
public final class Loader {
  /** Up to so many skipped rows, asking about them costs no more than asking whether to. */
  private static final int FEW_ROWS = 1000;

  private final Target target;
  private final String stream;
  private final Bookmarks bookmarks;

  /** Lets a dry run count a row as known that an earlier file of the same dry run has. */
  private final HashTable pretended = new HashTable();

  private @Nullable RecentFiles recent;

  public Loader(Target target, String stream) {
    this.target = target;
    this.stream = stream;
    this.bookmarks = new Bookmarks(target, stream);
  }

  /** Stores what is new. The report also tells how far a failed load came. */
  public void load(Input input, Report report) throws IOException {
    report.begin(input, false);
    if (input.isFile()) {
      input.verify();
    }
    run(input, identify(input, report), report, false);
  }

  /** Stores nothing. It reports the faults of the file, and does not throw them. */
  public void dryRun(Input input, Report report) throws IOException {
    report.begin(input, true);
    Recognition.Result found = null;
    try {
      found = identify(input, report);
    } catch (BadLineException e) {
      // The pass below meets it again.
      report.notCompared();
    } catch (LoadException e) {
      e.problems().forEach(report::problem);
      report.notCompared();
    }
    try {
      run(input, found, report, true);
    } catch (LoadException e) {
      e.problems().forEach(report::problem);
    }
  }

  /** Null for a pipe without a source, and if only the entries' ids tell a repeat. */
  private Recognition.@Nullable Result identify(Input input, Report report) throws IOException {
    LoadOptions options = input.options();
    String source = options.text(Option.SOURCE);
    boolean unchecked = options.has(Option.UNCHECKED);
    if (input.isFile()
        && !options.has(Option.UNCHECKED, Option.NEW_FILE, Option.TEXT, Option.CLOUDEVENTS)) {
      new EarlierReadings(target, bookmarks, input).requireNone(recent().leftOut);
    }
    if (source == null && input.isFile() && !unchecked) {
      return new Recognition(target, bookmarks, stream, input).recognise(report);
    }
    if (source == null && input.isFile() && !options.hasIds()) {
      String alias = Recognition.source(stream, input.fileName(), 1);
      source = new SourceNames(target, bookmarks, stream, input).unchecked(alias);
    } else if (source != null && source.startsWith(stream + ":") && !unchecked) {
      source = bookmarks.resolve(source);
    }
    if (source == null || (unchecked && options.hasIds())) {
      return null;
    }
    Resumption.Kind kind = unchecked ? Resumption.Kind.UNCHECKED : Resumption.Kind.NAMED;
    Resumption resumption = new Resumption(target, bookmarks, source, source, kind, input);
    Recognition.requireNoneComesBack(resumption.history(), options);
    if (options.restores() && !options.hasIds()) {
      resumption.requireSameBeforehand();
    }
    return new Recognition.Result(resumption, 0);
  }

  private void run(Input input, Recognition.@Nullable Result found, Report report, boolean dryRun)
      throws IOException {
    Resumption resumption = found == null ? null : found.resumption();
    boolean remembers = resumption != null && !input.options().has(Option.UNCHECKED, Option.TEXT);
    RecentFiles files = remembers ? recent() : new RecentFiles(JsonValue.EMPTY_JSON_OBJECT);
    JsonObject before = files.json();
    files.leftOut = input.options().list(Option.LEAVE_OUT);
    input.spellColumnsAs(files.columns());
    RecentFiles.Scan scan = files.new Scan(input, resumption == null ? "" : resumption.source());
    BatchSender sender =
        new BatchSender(target, stream, input, resumption, dryRun ? pretended : null, report);
    boolean review = resumption != null && reviews(input.options(), resumption.start());
    try {
      Appending appending = new Appending(input, sender, scan, report, dryRun);
      if (found != null && found.copied() > 0) {
        appending.runCopy(found.resumption(), found.copied(), review);
      } else {
        appending.run(resumption, review);
        scan.finish(report);
      }
      if (resumption != null && !dryRun) {
        resumption.finish();
      }
    } catch (LoadException e) {
      if (resumption != null && !dryRun) {
        resumption.pause();
      }
      throw e;
    } finally {
      if (resumption != null) {
        report.identify(resumption.source(), resumption.loadName());
      }
    }
    if (remembers && !dryRun && !files.json().equals(before)) {
      bookmarks.saveRecent(files.json());
    }
  }

  /** Whether to ask if the entries of skipped lines still count. A live log would ask forever. */
  private boolean reviews(LoadOptions options, Bookmark start) {
    if (options.has(Option.REPLACE) || options.restores()) {
      return true;
    }
    return !options.has(Option.UNCHECKED)
        && (options.hasIds() || !options.has(Option.GROWING))
        && (start.lines() <= FEW_ROWS || !target.isUntouched());
  }

  private RecentFiles recent() {
    if (recent == null) {
      recent = new RecentFiles(bookmarks.recent());
    }
    return recent;
  }

  private record Found(Stored stored, Load load) {}

  /** The loads that are remembered, newest first. */
  public List<JsonObject> loads() {
    return all().stream().map(found -> found.load.summary(found.stored.source())).toList();
  }

  private List<Found> all() {
    return bookmarks.list().keySet().stream()
        .flatMap(
            id -> bookmarks.read(id).filter(one -> Bookmarks.id(one.source()).equals(id)).stream())
        .flatMap(Loader::loadsOf)
        .sorted(Comparator.comparing((Found found) -> Instant.parse(found.load.time)).reversed())
        .toList();
  }

  private static Stream<Found> loadsOf(Stored stored) {
    return stored.history().loads().stream().map(load -> new Found(stored, load));
  }

  /**
   * Voids the entries that a load has added. The result has the members {@code load}, {@code file},
   * {@code voided}, {@code removed} (erased or voided before), {@code replaced} (which stay so),
   * {@code overlapping} (later files that may have some of its rows), {@code reused} (rows with the
   * id of an old entry) and {@code undoneBefore}.
   *
   * @param name a load's name, or a file or a source, which stands for its latest load. That may be
   *     undone already, so a repeated call never reaches an earlier load
   */
  public JsonObject undo(String name, @Nullable String reason, boolean dryRun) {
    Found found =
        bookmarks.read(Bookmarks.id(name.replaceFirst("@[0-9]+$", ""))).stream()
            .flatMap(Loader::loadsOf)
            .filter(one -> name.endsWith("@" + one.load.number))
            .findFirst()
            .or(() -> all().stream().filter(one -> isCalled(one, name)).findFirst())
            .orElseThrow(
                () ->
                    LoadException.refusal(
                        Problem.of(
                            "the stream %s remembers no load of %s; --loads lists those that can be undone"
                                .formatted(stream, name))));
    JsonObject result =
        new Undo(target, found.stored, found.load, reason)
            .run(bookmarks, recent().relyingOn(found.stored, found.load), dryRun);
    boolean allUndone = found.stored.history().loads().stream().allMatch(load -> load.undone);
    if (!dryRun && allUndone && recent().forget(found.stored.source())) {
      bookmarks.saveRecent(recent().json());
    }
    return result;
  }

  private static boolean isCalled(Found found, String name) {
    return found.stored.source().equals(name)
        || found.stored.alias().equals(name)
        || ("/" + found.load.file).replace('\\', '/').endsWith("/" + name.replace('\\', '/'));
  }
}
