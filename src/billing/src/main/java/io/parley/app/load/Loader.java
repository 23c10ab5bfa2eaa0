package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.JsonText;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads files into one stream, one after the other, so that loading a file again doubles no row.
 *
 * <p>A <b>source</b> is the stream's record of one file, or of all inputs with the same {@code
 * --source}. A {@link Load} is what one run has added to a source, and can be undone. Each input
 * takes these steps:
 *
 * <ol>
 *   <li>{@link Recognition} finds its source, and {@link Resumption} the line at which to continue.
 *   <li>A {@link Plan} compares its rows with those of other files, and may stop with a question.
 *   <li>{@link Appending} reads it, and {@link BatchSender} stores the new rows.
 * </ol>
 *
 * <p>A dry run takes the same steps without writing. To replace an earlier file, the loader makes a
 * dry run first: see {@link Supersession}. The methods throw a {@link LoadException} for a fault of
 * the file or the options, and a {@link Target.Failure} for one of the node.
 */
public final class Loader {
  /**
   * Up to so many skipped rows, looking them up costs no more than asking whether the stream has
   * any corrections.
   */
  private static final int FEW_ROWS = 1000;

  private final Target target;
  private final String stream;
  private final Bookmarks bookmarks;

  /** Lets a dry run count a row as known that an earlier file of the same dry run has. */
  private final HashTable pretended = new HashTable();

  private final RememberedColumns columns;
  private final Planner planner;
  private @Nullable RecentFiles recent;

  /** The plan of the latest run; null if that needed none. */
  private @Nullable Plan plan;

  public Loader(Target target, String stream) {
    this.target = target;
    this.stream = stream;
    this.bookmarks = new Bookmarks(target, stream);
    this.columns = new RememberedColumns(target, stream);
    this.planner = new Planner(target, bookmarks, this::recent, new ArrayList<>());
  }

  /** What the stream remembers of its columns. */
  public RememberedColumns columns() {
    return columns;
  }

  /** Stores what is new. The report also tells how far a failed load came. */
  public void load(Input input, Report report) throws IOException {
    try {
      store(input, report);
    } catch (LoadException e) {
      // The totals of the answers mean nothing once a part of the file is stored.
      if (e.problems().getFirst().code() != null && report.lastPlace() == null) {
        report.restate(e.problems().getFirst());
        new Outcomes(target, stream, input).addTo(report);
      }
      throw e;
    }
    columns.learn(input.options());
  }

  private void store(Input input, Report report) throws IOException {
    report.begin(input, false);
    if (input.isFile()) {
      input.verify();
    }
    if (input.options().supersedes()) {
      supersede(input, report);
    } else {
      run(input, identify(input, report), report, false);
    }
  }

  /** Loads a file in place of earlier ones, in the steps that {@link Supersession} lists. */
  private void supersede(Input input, Report report) throws IOException {
    Supersession change = new Supersession(target, bookmarks, input);
    Supersession.requireCorrector(target);
    Report trial = Report.trial();
    trial.begin(input, true);
    // Another loader keeps the dry run out of this one's memory of recent files.
    new Loader(target, stream).rehearse(input, change, trial, report);
    report.requireNoProblemsWith(trial);
    // The rehearsal has put the final totals into the report, and the run below resets them.
    List<JsonObject> totals = report.totals;
    Resumption successor = Objects.requireNonNull(identify(input, report));
    successor.superseding = change.predecessors.sources();
    run(input, successor, report, false);
    report.totals = totals;
    report.requireNoProblemsWith(report);
    change.complete(successor.source());
    if (report.superseded > 0 && input.options().hasIds()) {
      // An archived entry is not found by its id, so its void may have hit a row of this file.
      // Loading the file once more brings such a row back. The user's report does not count this
      // run.
      run(input, identify(input, trial), trial, false);
    }
  }

  /**
   * Makes the dry run of a superseding file for {@code trial}. If that meets no problem, it lists
   * the entries to void, and tells {@code report} the totals without them.
   */
  private void rehearse(Input input, Supersession change, Report trial, Report report)
      throws IOException {
    Resumption rehearsed = Objects.requireNonNull(identify(input, trial));
    rehearsed.superseding = change.predecessors.sources();
    run(input, rehearsed, trial, true);
    if (trial.hasProblems()) {
      // A question about the rows would hide that the user has named the wrong load.
      change.predecessors.requireCurrent(rehearsed);
      return;
    }
    if (trial.isEmpty() || input.incomplete() != null) {
      throw Supersession.refusal(
          "the file has no rows, or is still being written. To void all rows of a load, use --undo");
    }
    change.plan(rehearsed, report);
    // --reload needs no such check: the file has all the rows that it had, so no other file loses
    // one.
    if (input.options().has(Option.SUPERSEDE)) {
      new CurrentFiles(bookmarks).requireNoneReliesOn(change.predecessors.sources());
    }
    if (plan != null) {
      plan.reportTotalsWithout(event -> change.voids(event.current()), report);
    }
  }

  /** Stores nothing. It reports the faults of the file, and does not throw them. */
  public void dryRun(Input input, Report report) throws IOException {
    boolean alone = planner.rehearsals().isEmpty();
    tryOut(input, report);
    if (alone) {
      new Outcomes(target, stream, input).addTo(report);
    }
  }

  /** A {@link #dryRun} that does not tell the totals of its answers. */
  void tryOut(Input input, Report report) throws IOException {
    report.begin(input, true);
    Resumption found = null;
    try {
      // A superseding file is identified in rehearse.
      found = input.options().supersedes() ? null : identify(input, report);
    } catch (BadLineException e) {
      // The pass below meets it again.
      report.notCompared();
    } catch (LoadException e) {
      e.problems().forEach(report::problem);
      report.notCompared();
    }
    try {
      if (input.options().supersedes()) {
        rehearse(input, new Supersession(target, bookmarks, input), report, report);
      } else {
        run(input, found, report, true);
      }
    } catch (LoadException e) {
      e.problems().forEach(report::problem);
    }
  }

  /**
   * Finds the input's source. Returns null if it has none: for a pipe without {@code --source}, and
   * for an {@code --unchecked} input whose rows have ids.
   */
  private @Nullable Resumption identify(Input input, Report report) throws IOException {
    LoadOptions options = input.options();
    if (!input.isFile()
        && (options.has(Option.MISSING) || "same".equals(options.text(Option.OVERLAP)))) {
      throw new LoadException("--overlap same and --missing need a file, and cannot read a pipe");
    }
    if (!input.isFile()
        || options.supersedes()
        || options.has(Option.UNCHECKED, Option.NEW_FILE, Option.TEXT, Option.CLOUDEVENTS)) {
      return findSource(input, report);
    }
    EarlierReadings earlier = new EarlierReadings(bookmarks, input);
    // A plan ignores the columns that the stream has begun to leave out.
    boolean planned =
        !options.has(Option.GROWING, Option.SOURCE, Option.OVERLAP)
            && options.inherits(Option.LEAVE_OUT)
            && options.list(Option.LEAVE_OUT).stream().allMatch(options::mayLack);
    earlier.requireNone(planned ? Set.of(options.list(Option.LEAVE_OUT)) : recent().leftOut);
    Resumption found = Objects.requireNonNull(findSource(input, report));
    if (found.start().lines() == 0) {
      earlier.requireNoUncomparableWorkbook(recent());
    }
    return found;
  }

  private @Nullable Resumption findSource(Input input, Report report) throws IOException {
    LoadOptions options = input.options();
    String source = options.text(Option.SOURCE);
    boolean unchecked = options.has(Option.UNCHECKED);
    if (source == null && input.isFile() && !unchecked) {
      return new Recognition(target, bookmarks, stream, input).recognise(report);
    }
    if (source == null && input.isFile() && !options.hasIds()) {
      String alias = Recognition.source(stream, input.fileName(), 1);
      source = new SourceNames(target, bookmarks, stream, input).unchecked(alias);
    } else if (source != null && source.startsWith(stream + ":") && !unchecked) {
      // The user may have given a file's alias, such as sales:march.csv, in place of its source.
      source = bookmarks.resolve(source);
    }
    if (source == null || (unchecked && options.hasIds())) {
      return null;
    }
    Resumption.Kind kind = unchecked ? Resumption.Kind.UNCHECKED : Resumption.Kind.NAMED;
    Resumption resumption = new Resumption(target, bookmarks, source, source, kind, input);
    if (unchecked && resumption.start().lines() == 0) {
      warnIfMayBeUnknown(source, report);
    }
    Recognition.requireNoneComesBack(resumption.history(), input);
    if (options.restores() && !options.hasIds()) {
      resumption.requireSameBeforehand();
    }
    return resumption;
  }

  /** Without a bookmark, only the node's numbers tell whether a source is new. */
  private void warnIfMayBeUnknown(String source, Report report) {
    String code = "source-may-be-unknown";
    if (JsonText.texts(target.source(source), "warningCodes").contains(code)) {
      String text =
          "the load starts at line 1, but old entries of the stream have expired or are archived, and a node that has joined since may not know their sources yet. If this input was appended before, its rows may count twice. In that case, void the new entries with parley correct, and next time use an older node, or load without --unchecked";
      report.warning(Problem.of(text).coded(code, text));
    }
  }

  /**
   * Plans the load, reads the input and stores its new rows, and then updates the records.
   *
   * @param resumption the input's source; null if it has none, in which case no bookmark is kept
   */
  private void run(Input input, @Nullable Resumption resumption, Report report, boolean dryRun)
      throws IOException {
    String successor = resumption == null ? null : resumption.history().successor();
    boolean keepsRecord = resumption != null && !input.options().has(Option.UNCHECKED, Option.TEXT);
    RecentFiles files = keepsRecord ? recent() : new RecentFiles(JsonValue.EMPTY_JSON_OBJECT);
    JsonObject before = files.json();
    files.leftOut.add(input.options().list(Option.LEAVE_OUT));
    if (resumption != null && input.options().supersedes()) {
      resumption.superseding.stream()
          .filter(one -> !one.equals(resumption.source()))
          .forEach(files::forget);
    }
    input.spellColumnsAs(files.columns());
    RecentFiles.Scan scan = files.new Scan(input, resumption == null ? "" : resumption.source());
    Plan plan =
        resumption == null ? null : planner.plan(input, resumption, report.maxTotals, dryRun);
    this.plan = plan;
    // A script may load march.csv again with --replace after march-v2.csv has superseded it. That
    // is harmless only if the stream still has each of its rows unchanged.
    if (resumption != null
        && successor != null
        && input.options().replaces()
        && !input.options().supersedes()
        && !new RowCorrections(target, input).areKnown(input, resumption.start().lines(), plan)) {
      throw Supersession.refusal(
          "this file has been superseded, and --replace would bring its old rows back. Leave it out, or go back to it with --supersede "
              + JsonText.quote(successor));
    }
    if (resumption != null) {
      resumption.coverage = scan.coverage;
    }
    if (plan != null && resumption != null && !dryRun) {
      requireNoDoubt(input, resumption, plan, report);
    }
    BatchSender sender =
        new BatchSender(target, stream, input, resumption, dryRun ? pretended : null, plan, report);
    try {
      new Appending(input, sender, scan, report, dryRun)
          .run(resumption, reviewsSkippedLines(input.options(), resumption));
      if (resumption == null || resumption.copied == 0) {
        scan.finish(report, ids -> dryRun && !report.isTrial && ids.fits(new StoredRows(target)));
      }
      Problem question = plan != null && dryRun ? plan.question() : null;
      if (question != null) {
        report.problem(question);
      }
      // The scan has just listed the file as a recent one, but a superseded file must not stay
      // there.
      if (resumption != null && successor != null && !input.options().supersedes()) {
        files.forget(resumption.source());
      }
      if (resumption != null && !dryRun) {
        resumption.finish();
      }
      if (plan != null) {
        plan.finish(bookmarks, report, dryRun);
      }
      if (plan != null && resumption != null && dryRun && !report.hasProblems()) {
        planner.rehearsals().add(new Plan.Rehearsal(input, resumption.rehearsed(), sender.added));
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
    if (keepsRecord && !dryRun && !files.json().equals(before)) {
      bookmarks.saveRecent(files.json());
    }
  }

  /** Refuses the load before its first write if the plan or any row raises a question. */
  private void requireNoDoubt(Input input, Resumption resumption, Plan plan, Report report)
      throws IOException {
    Problem question = plan.question();
    if (question != null) {
      report.problem(question);
    }
    Report trial = Report.trial();
    trial.begin(input, false);
    if (question == null && plan.needsTrial() && !input.options().supersedes()) {
      BatchSender sender =
          new BatchSender(target, stream, input, resumption, new HashTable(), plan, trial);
      RecentFiles.Scan unused = new RecentFiles(JsonValue.EMPTY_JSON_OBJECT).new Scan(input, "");
      try {
        new Appending(input, sender, unused, trial, false)
            .run(resumption, reviewsSkippedLines(input.options(), resumption));
      } catch (BadLineException e) {
        // A growing file stores the lines before it, and reports it.
        trial.notCompared();
      }
      // Only the look-ups have shown which rows have the ids of erased entries.
      Optional.ofNullable(plan.question()).ifPresent(report::problem);
    }
    report.requireNoProblemsWith(trial);
    if (plan.voidsRows()) {
      Supersession.requireCorrector(target);
      plan.recordVoids();
    }
  }

  /**
   * Whether to ask the node if the entries of the lines that earlier runs have appended still
   * count. A growing log without ids is spared that, because it would take longer with each run.
   */
  private boolean reviewsSkippedLines(LoadOptions options, @Nullable Resumption resumption) {
    if (options.replaces() || options.supersedes() || options.restores()) {
      return true;
    }
    return resumption != null
        && !options.has(Option.UNCHECKED)
        && (options.hasIds() || !options.has(Option.GROWING))
        && (resumption.start().lines() <= FEW_ROWS || !target.isUntouched());
  }

  private RecentFiles recent() {
    if (recent == null) {
      recent = new RecentFiles(bookmarks.recent());
    }
    return recent;
  }

  private record SourceLoad(Stored stored, Load load) {}

  /** The loads that are remembered, newest first. */
  public List<JsonObject> loads() {
    return all().stream()
        .map(found -> found.load.summary(found.stored.source(), found.stored.history().successor()))
        .toList();
  }

  private List<SourceLoad> all() {
    return bookmarks
        .all()
        .flatMap(Loader::loadsOf)
        .sorted(
            Comparator.comparing((SourceLoad found) -> Instant.parse(found.load.time)).reversed())
        .toList();
  }

  private static Stream<SourceLoad> loadsOf(Stored stored) {
    return stored.history().loads().stream().map(load -> new SourceLoad(stored, load));
  }

  /**
   * Voids the entries that a load has added. The result has the members {@code load}, {@code file},
   * {@code voided}, {@code removed} (erased or voided before), {@code replaced} (which stay so),
   * {@code overlapping} (files whose records do not show if they have some of its rows), {@code
   * kept} (rows that the files in {@code keptBy} have too), {@code reused} (rows with the id of an
   * old entry), {@code superseded} (files that it had replaced, which stay so) and {@code
   * undoneBefore}.
   *
   * @param name a load's name, or a file or a source, which stands for its latest load. That may be
   *     undone already, so a repeated call never reaches an earlier load
   */
  public JsonObject undo(String name, @Nullable String reason, boolean dryRun) {
    SourceLoad found =
        bookmarks.read(Bookmarks.id(name.replaceFirst("@[0-9]+$", ""))).stream()
            .flatMap(Loader::loadsOf)
            .filter(one -> name.endsWith("@" + one.load.number))
            .findFirst()
            .or(
                () ->
                    all().stream()
                        .filter(one -> one.stored.isCalled(name, one.load.file))
                        .findFirst())
            .orElseThrow(
                () ->
                    LoadException.refusal(
                        Problem.of(
                            "the stream %s remembers no load of %s; --loads lists those that can be undone"
                                .formatted(stream, name))));
    if (!found.load.undone && found.load.entries() > 0) {
      new CurrentFiles(bookmarks).requireNoneReliesOn(found.stored, found.load);
    }
    JsonObject result = new Undo(target, found.stored, found.load, reason).run(bookmarks, dryRun);
    boolean allUndone = found.stored.history().loads().stream().allMatch(load -> load.undone);
    if (!dryRun && allUndone && recent().forget(found.stored.source())) {
      bookmarks.saveRecent(recent().json());
    }
    return result;
  }
}
