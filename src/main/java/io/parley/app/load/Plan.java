package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a load does with a file whose rows the stream may already have, before anything is
 * stored: skip equal rows, void missing ones, warn, or stop with a question.
 *
 * <p>The plan compares the file with the stream's own entries, so it needs no state that a restore
 * or a rename could outdate. {@link Overlap} finds the equal, restated and missing rows, and {@link
 * OverlapRules} tells them from chance. The options {@code --overlap} and {@code --missing} are the
 * user's answers.
 *
 * <ol>
 *   <li>{@link #compare} reads the stream, newest first. An event is seldom appended before it
 *       happens, so the read of a large stream ends at the entries that were appended before the
 *       file's time.
 *   <li>{@link #decide} gives the warnings, and returns the question if there is one.
 *   <li>During the load, each row passes {@link #apply}, {@link #review} and {@link #count}.
 *   <li>{@link #finish} voids or reports the missing rows, and reports the totals.
 * </ol>
 */
final class Plan {
  /** A stream of up to so many entries is read to its end, for its totals. */
  private static final int SMALL_STREAM = 20_000;

  /**
   * A dry run reads a stream of up to so many entries to its end. It is also the most entries that
   * a small file is compared with.
   */
  static final int MAX_READ = 200_000;

  /**
   * How far a row's time may lie after its append, given zones and rows with the next day's date.
   */
  private static final int MAX_LEAD = 2 * TimeCoverage.DAY;

  private static final String HIDDEN =
      "you may not read it, or the entries of its earlier files have expired";

  /** A file of a dry run, with the numbers of the rows that it would append. */
  record Rehearsal(Input input, Stored file, BitSet added) {}

  private final Target target;
  private final Input input;
  private final LoadOptions options;
  private final Report report;
  private final FileRows file;
  private final Overlap overlap;
  private final OverlapRules rules;
  private final Resumption resumption;
  private final long loaded;

  /** Why the stream may have rows that were not compared; null if all that matter were. */
  private @Nullable String gap;

  /** The node gives a user who may not read the stream an empty page, and no error. */
  private boolean showsNothing;

  /** Whether the stream's exact totals are known. */
  private boolean hasTotals;

  /** This flag and the next three stay false if {@link #treatsRowsAsSeparate} holds. */
  private boolean skipsEqualRows;

  private boolean checksMissingRows;
  private boolean hasQuestion;
  private boolean voidsMissingRows;

  /** The stream's totals with the rows that have been counted so far. */
  private Totals after;

  /** The events that one load has voided and another has brought back. */
  private EntrySet restored = new EntrySet();

  /** Reads the file. Earlier runs have dealt with its first {@code loaded} rows. */
  Plan(
      Target target,
      Input input,
      Resumption resumption,
      long loaded,
      CurrentFiles files,
      Report report)
      throws IOException {
    this.target = target;
    this.input = input;
    this.options = input.options();
    this.report = report;
    this.loaded = loaded;
    History history = resumption.history();
    this.file =
        new FileRows(input, row -> row > loaded || history.hasSkipped(resumption.sequenceOf(row)));
    this.overlap = new Overlap(file, input, files, resumption, file.rows() <= loaded);
    this.rules = new OverlapRules(file, overlap, options, loaded);
    this.resumption = resumption;
    this.after = file.zero;
  }

  /** Reads the stream, and adds the files that a dry run has pretended to load. */
  void compare(StoredRows stored, List<Rehearsal> rehearsals, boolean dryRun) throws IOException {
    showsNothing = stored.isEmpty();
    // Past the file's time, the read goes on only for the totals, up to "enough" entries. It never
    // goes beyond "limit", which grows with the file.
    long enough = dryRun ? MAX_READ : SMALL_STREAM;
    long limit = Math.max(MAX_READ, 3 * file.size());
    // A file that begins on 1 March needs no entries that were appended in January, unless rows are
    // dated ahead, as bookings are. One such entry shows that any old one may be among its rows.
    boolean mustReadAll = file.time.isEmpty();
    boolean pastFile = false;
    Event event = stored.next();
    for (; event != null && stored.count() <= limit; event = stored.next()) {
      long latest = event.written() + MAX_LEAD;
      mustReadAll |= file.time.of(event.fields()).orElse(Long.MIN_VALUE) > latest;
      pastFile = file.size() == 0 || (!mustReadAll && latest < file.time.from());
      if (pastFile && stored.count() >= enough) {
        break;
      }
      overlap.see(event);
    }
    overlap.matchWaiting();
    restored = stored.restored;
    if (!pastFile && file.size() > 0) {
      gap = event == null ? stored.gap() : "it has more than " + Plural.entries(limit);
    }
    hasTotals = event == null && stored.isExact() && file.isWhole() && rehearsals.isEmpty();
    for (Rehearsal earlier : rehearsals) {
      pretend(earlier);
    }
    if (!overlap.isApart()) {
      overlap.classify(loaded);
    }
    after = overlap.before;
  }

  private void pretend(Rehearsal earlier) throws IOException {
    try (Input again = earlier.input.reopen(options.list(Option.LEAVE_OUT))) {
      again.rewind(Input.Listener.NONE, false);
      Line line;
      for (int row = 1; row < earlier.added.length() && (line = again.next()) != null; row++) {
        if (earlier.added.get(row)) {
          overlap.pretend(line, earlier.file);
        }
      }
    }
  }

  /**
   * Returns the question that stops the load, if there is one. Only the {@code recent} files tell
   * the times of rows that are erased or have expired.
   */
  @Nullable Problem decide(RecentFiles recent) {
    String source = resumption.source();
    rules.noteGrowth(recent, resumption);
    findHiddenRows(recent, source);
    boolean loadedTime =
        recent.covers(overlap.unmatchedTime.getMin(), overlap.unmatchedTime.getMax(), source);
    String answer = options.text(Option.OVERLAP);
    if (treatsRowsAsSeparate(answer)) {
      return null;
    }
    PlanMessages messages = new PlanMessages(overlap, hasTotals && overlap.sameId == 0);
    voidsMissingRows = "void".equals(options.text(Option.MISSING));
    if (voidsMissingRows
        && (gap != null || file.time.isEmpty() || !file.isWhole() || overlap.missing.isLossy())) {
      voidsMissingRows = false;
      return PlanMessages.cannotVoid(
          gap != null
              ? "the missing rows cannot be found in the stream: " + gap
              : "only a complete file with a column of dates tells which rows are missing");
    }
    if (gap != null && !options.hasIds()) {
      report.notCompared();
      report.warning(PlanMessages.notCompared(gap));
    }
    boolean answered = answer != null || options.has(Option.MISSING);
    // Live logs, and inputs that the user has named, often have equal rows by chance.
    boolean onlyWarns =
        !answered
            && (options.has(Option.SOURCE, Option.GROWING)
                || (file.time.isEmpty() && file.identifier == null && !input.format().isTable()));
    skipsEqualRows = !onlyWarns;
    boolean restates = rules.isRestated() && !options.has(Option.RELOAD, Option.MISSING);
    checksMissingRows = true;
    // This is noted before the first batch, so that it is saved with the load's record.
    if (voidsMissingRows && rules.hasMissingRows()) {
      resumption.load().voidedIn.addAll(overlap.missing.files.values());
    }
    PlanQuestions questions = new PlanQuestions(file, overlap, rules, options, report);
    questions.warnOfChangedRows(messages, restates);
    if (onlyWarns) {
      if (overlap.equalRows() > 0) {
        report.warning(messages.countedTwice());
      }
      return null;
    }
    Problem question = questions.mostUrgent(messages, restates, answered, loadedTime);
    hasQuestion = question != null;
    if (question == null && !answered && overlap.equalRows() > 0) {
      report.warning(messages.known());
    }
    // finish() revises this warning with the totals, but may never run: if the load dies after its
    // last batch, the next run finds the file loaded, and reports no missing rows. So warn now.
    // With numbered ids, a changed row may yet claim an event, so the warning is left to finish().
    if (!hasQuestion
        && !options.has(Option.MISSING)
        && !options.numbersIds()
        && rules.hasMissingRows()) {
      report.warning(messages.missing(null));
    }
    return question;
  }

  /**
   * Sets {@link #gap} if earlier files have rows that the read of the stream did not show. The node
   * reports neither expired rows nor forbidden ones as an error, but {@link RecentFiles} still
   * lists the files that brought them.
   */
  private void findHiddenRows(RecentFiles recent, String source) {
    boolean hidden = showsNothing && recent.hasOtherThan(source);
    hasTotals &= !hidden;
    // Without times, any new row may be one of the hidden ones.
    if (hidden && file.time.isEmpty() && file.size() > loaded) {
      gap = HIDDEN;
    }
    // Suppose that this file covers 1 to 31 January, and the earliest stored row is of the 20th. If
    // an earlier file covered the 10th, its entries are gone or hidden. The ends of the range are
    // left out, because consecutive files may touch. The test is for a first load only. Erased rows
    // have a question of their own, and a supersession checks for expired entries itself.
    if (gap == null
        && loaded == 0
        && overlap.erased == 0
        && !options.supersedes()
        && !file.time.isEmpty()
        && recent.covers(
            file.time.from() + 1, Math.min(file.time.to(), overlap.earliest) - 1, source)) {
      gap = hidden ? HIDDEN : "the entries of an earlier file with this time have expired";
    }
  }

  /** Whether the options say that no row is to be skipped, and that nothing is to be asked. */
  private boolean treatsRowsAsSeparate(@Nullable String answer) {
    // To give rows ids, the user reloads jan.csv and then feb.csv. A row that both have must not be
    // skipped in jan.csv for the sake of feb.csv's old entry, which the next reload will void.
    return "separate".equals(answer)
        || (answer == null && options.has(Option.NEW_FILE) && !options.has(Option.MISSING))
        || (options.has(Option.RELOAD) && options.hasIds());
  }

  /** Skips a new row if the stream has an equal row from another file. */
  void apply(Row row) {
    int number = (int) Math.min(row.end.lines(), Integer.MAX_VALUE);
    if (skipsEqualRows && overlap.equal.get(number)) {
      row.skip(Standing.KNOWN, overlap.providingLoads);
    } else if (skipsEqualRows && overlap.voided.get(number) && !options.restores()) {
      row.skip(Standing.VOIDED, Map.of());
    }
  }

  /** Adds to the node's answer about a row what only the stream's entries tell. */
  void review(Row row) {
    // Suppose that a.csv was undone, and a second load brought order 7 back but died before it
    // saved its record. This run finds order 7 known, and an undo leaves alone what a load has only
    // found. It does void a found entry that is listed as spared, so the entry is listed there.
    if (row.standing == Standing.KNOWN && !row.wasAppended() && restored.contains(row.entry)) {
      resumption.load().spared.add(row.entry);
    }
    boolean differs = row.standing == Standing.CHANGED || row.standing == Standing.CORRECTED;
    // A load without ids may have stored the row's new content already: see Overlap.twins.
    if (differs && options.replaces() && !overlap.twins.isEmpty()) {
      row.twin = overlap.twins.get(file.hash(row.line.fields()));
    }
    if (!differs || !overlap.ids.hasSameCells(row.line)) {
      return;
    }
    // The node compares bytes, but this row has the cells that were loaded, perhaps in another
    // order. So the exporter has changed nothing: a person's correction stays, and without one the
    // row is simply known.
    if (row.correctedByHand) {
      row.unchangedSinceLoad = true;
    } else {
      row.standing = Standing.KNOWN;
      row.differsFromOriginal = false;
    }
  }

  /** Adds a row to the totals, once the node has told what becomes of it. */
  void count(Row row, Standing counted) {
    Line line = row.line;
    if (counted == Standing.CHANGED && row.twin != null) {
      after = after.minus(file.zero.plus(row.twin.fields()));
      report.warning(PlanMessages.twin(line.place(), !row.twin.original().isEmpty()));
    }
    overlap.claim(line.id());
    if (counted == Standing.NEW || counted == Standing.CHANGED) {
      after = after.plus(line.fields());
    }
    if (counted == Standing.CHANGED) {
      Totals old = overlap.ids.totalsOf(line.id());
      hasTotals &= old != null;
      after = old == null ? after : after.minus(old);
    }
  }

  /** Whether a new row equals one that a later file has voided. */
  boolean bringsRowsBack() {
    return overlap.changed.firstSuperseded != null;
  }

  boolean voidsRows() {
    return voidsMissingRows;
  }

  /**
   * Voids or reports the missing rows. It runs once the file's rows are stored, so that a failure
   * before that loses no data.
   */
  void finish(Bookmarks bookmarks, boolean dryRun) {
    overlap.missUnclaimed();
    boolean lacksRows = checksMissingRows && rules.hasMissingRows();
    if (lacksRows) {
      report.missing(overlap.missing.size(), overlap.missing.examples);
    }
    if (lacksRows && voidsMissingRows) {
      String reason =
          RowCorrections.reason(
              RowCorrections.SUPERSEDED + input.fileName(), options.text(Option.REASON));
      if (!dryRun) {
        overlap.missing.voidAll(target, bookmarks, reason);
      }
      if (overlap.missing.anyCorrected) {
        report.note("voids entries that somebody had corrected");
      }
      report.missingVoided = overlap.missing.size();
      after = after.minus(overlap.missing.totals);
    }
    if (lacksRows && !hasQuestion && !options.has(Option.MISSING)) {
      boolean known = hasTotals && !options.supersedes();
      report.revise(new PlanMessages(overlap, known).missing(known ? after : null));
    }
    report.totals = hasTotals && !options.supersedes() ? overlap.before.json(after) : null;
  }

  /** Reports the totals without the events that a supersession is about to void. */
  void reportTotalsWithout(Predicate<Event> voided, Report shown) {
    if (hasTotals) {
      Totals gone = file.zero;
      StoredRows stored = new StoredRows(target);
      for (Event event = stored.next(); event != null; event = stored.next()) {
        gone = voided.test(event) ? gone.plus(event.fields()) : gone;
      }
      shown.totals = overlap.before.json(after.minus(gone));
    }
  }
}
