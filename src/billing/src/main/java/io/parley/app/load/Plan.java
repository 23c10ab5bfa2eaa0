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
 * stored. It compares the file with the stream's own entries, so it needs no state that a restore
 * or a rename could outdate.
 *
 * <ol>
 *   <li>{@link #compare} reads the stream, newest first, into an {@link Overlap}. An event is
 *       seldom appended before it happens, so the read of a large stream ends at the entries that
 *       were appended before the file's time.
 *   <li>In a pass over the file, each row passes {@link #apply}, {@link #review} and {@link
 *       #count}.
 *   <li>{@link #question} returns the most urgent of the {@link Doubts}.
 *   <li>After the pass that stores the rows, {@link #finish} voids the missing ones on request.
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

  /** A file of a dry run, with the numbers of the rows that it would append. */
  record Rehearsal(Input input, Stored file, BitSet added) {}

  private final Target target;
  private final Input input;
  private final LoadOptions options;
  private final FileRows file;
  private final Overlap overlap;
  private final Resumption resumption;
  private final RecentFiles recent;
  private final long loaded;

  /** Whether the rows are events of their own, however much they resemble stored ones. */
  private final boolean separate;

  /** Why the stream may have rows that were not compared; null if all that matter were. */
  private @Nullable String gap;

  /** Whether the stream's exact totals are known. */
  private boolean hasTotals;

  /** The stream's totals with the rows that this pass has counted so far. */
  private Totals after;

  /** The events that one load has voided and another has brought back. */
  private EntrySet restored = new EntrySet();

  /** Reads the file. Earlier runs have dealt with its first {@code loaded} rows. */
  Plan(
      Target target,
      Input input,
      Resumption from,
      long loaded,
      CurrentFiles files,
      RecentFiles recent,
      int maxTotals)
      throws IOException {
    this.target = target;
    this.input = input;
    this.options = input.options();
    this.loaded = loaded;
    this.recent = recent;
    this.resumption = from;
    this.file =
        new FileRows(
            input,
            row -> row > loaded || from.history().hasSkipped(from.sequenceOf(row)),
            recent.sharesTime(from.source()),
            maxTotals);
    this.overlap = new Overlap(file, files, recent, from, loaded);
    this.after = file.zero;
    // The lines of a log, and of inputs that the user has named, are often equal by chance.
    boolean log =
        loaded > 0 && !input.format().isTable() && file.time.isEmpty() && !file.isIdentified();
    boolean own = log || options.has(Option.SOURCE, Option.GROWING, Option.NEW_FILE);
    // To give rows ids, the user reloads jan.csv and then feb.csv. A row that both have must not be
    // skipped in jan.csv for the sake of feb.csv's old entry, which the next reload will void.
    this.separate =
        "separate".equals(options.text(Option.OVERLAP))
            || (own && !options.has(Option.OVERLAP, Option.MISSING))
            || (options.has(Option.RELOAD) && options.hasIds());
  }

  /** Reads the stream, and adds the files that a dry run has pretended to load. */
  void compare(StoredRows stored, List<Rehearsal> rehearsals, boolean dryRun) throws IOException {
    String source = resumption.source();
    // The node gives a user who may not read the stream an empty page, and no error.
    boolean hidden = stored.isEmpty() && rehearsals.isEmpty() && recent.hasOtherThan(source);
    // Past the file's time, the read goes on only for the totals, up to "enough" entries. It never
    // goes beyond "limit", which grows with the file.
    long enough = dryRun ? MAX_READ : SMALL_STREAM;
    long limit = Math.max(MAX_READ, 3 * file.size());
    boolean pastFile = false;
    Event event = stored.next();
    for (; event != null && stored.count() <= limit; event = stored.next()) {
      pastFile = file.size() == 0 || stored.hasPassed(event, file.time);
      if (pastFile && stored.count() >= enough) {
        break;
      }
      overlap.see(event);
    }
    overlap.matchWaiting();
    for (Rehearsal earlier : rehearsals) {
      pretend(earlier);
    }
    restored = stored.restored;
    hasTotals =
        event == null && stored.isExact() && file.isWhole() && rehearsals.isEmpty() && !hidden;
    if (!pastFile && file.size() > 0) {
      gap = event == null ? stored.gap() : "it has more than " + Plural.entries(limit);
    }
    // The node reports no expired rows. But suppose that this file covers 1 to 31 January, and the
    // earliest stored row is of the 20th. If an earlier file covered the 10th, its entries are
    // gone.
    // The ends of the range are left out, because consecutive files may touch.
    boolean gone =
        file.time.isEmpty()
            ? hidden && file.size() > 0
            : loaded == 0
                && overlap.removed == 0
                && recent.covers(
                    file.time.from() + 1, Math.min(file.time.to(), overlap.earliest) - 1, source);
    if (gap == null && gone && !options.supersedes()) {
      gap = "you may not read it, or the entries of its earlier files have expired";
    }
    if (!options.has(Option.MISSING) && !recent.mayHaveRowsOf(file.time, source, options)) {
      gap = null;
    }
    overlap.classify(target);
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

  /** Whether a row may raise a question that only a pass over the file finds. */
  boolean needsTrial() {
    return options.hasIds() || !overlap.voided.isEmpty() || !overlap.suspects.isEmpty();
  }

  /** Whether it takes rows for new ones although stored rows equal them. */
  boolean isSeparate() {
    return separate;
  }

  /** Whether it skips rows for the sake of other files. */
  boolean reliesOnOthers() {
    return !separate && !overlap.equal.isEmpty();
  }

  /** Returns the question that stops the load; or null. */
  @Nullable Problem question() {
    Doubts doubts = new Doubts(file, overlap, options, gap);
    Problem question = overlap.matching.question;
    question = question == null ? doubts.ofLosses(voidsRows()) : question;
    question = question == null ? doubts.ofRowIds() : question;
    // A file that has nothing new changes nothing, so nobody is asked about it again.
    if (question == null && !separate && (file.rows() > loaded || options.has(Option.SUPERSEDE))) {
      question = doubts.ofRows(lacksRows());
    }
    return question == null && keepsRemovedRowsOut() ? doubts.ofSkippedRows() : question;
  }

  /**
   * Whether the file should have had stored rows that it lacks. If it has only new numbers, it
   * lacks nothing at the instants where it touches other files.
   */
  private boolean lacksRows() {
    boolean wholeInstant = options.has(Option.MISSING) && file.time.from() == file.time.to();
    return overlap.missing.size() > 0
        && !separate
        && !options.has(Option.RELOAD)
        && (file.rows() > loaded || options.has(Option.MISSING, Option.SUPERSEDE))
        && (overlap.missing.anyWithin()
            || overlap.sharesRows
            || !file.isIdentified()
            || wholeInstant
            || (loaded > 0 && options.has(Option.MISSING) && !overlap.partners.isEmpty()));
  }

  boolean voidsRows() {
    return "void".equals(options.text(Option.MISSING));
  }

  private boolean keepsRemovedRowsOut() {
    return !options.restores()
        && (!separate || options.supersedes() || options.has(Option.REMOVED_ROWS));
  }

  /** Begins a pass over the file. */
  void begin() {
    after = overlap.before;
  }

  /** Notes in the load's record, before its first batch, the files in which it voids rows. */
  void recordVoids() {
    if (voidsRows() && lacksRows()) {
      resumption.load().voidedIn.addAll(overlap.missing.files.values());
    }
  }

  /** The line with the id of the entry that it stands for. */
  Line matched(Line line) {
    return overlap.matching.matched(line);
  }

  /** Skips a new row that the stream has or had, or names the entry that a row stands for. */
  void apply(Row row) {
    int number = row.wasAppended() ? 0 : (int) Math.min(row.end.lines(), Integer.MAX_VALUE);
    row.matched = overlap.partners.has(row.line);
    Event partner = overlap.partners.withoutId(row.line);
    if (partner != null) {
      row.entry = StoredRows.place(partner.entry());
      row.event = EntrySet.event(row.entry);
      row.standing = row.wasAppended() ? row.standing : Standing.CHANGED;
    } else if (!separate && overlap.equal.numbers.get(number)) {
      row.skip(Standing.KNOWN, overlap.providingLoads);
    } else if (keepsRemovedRowsOut() && overlap.voided.get(number)) {
      row.skip(Standing.VOIDED, Map.of());
    } else if (keepsRemovedRowsOut() && overlap.suspects.numbers.get(number)) {
      row.skip(Standing.ERASED, Map.of());
      row.doubt =
          "it lies in a time of which rows have expired or were erased or voided, and may be one of them";
    }
  }

  /** Adds to the node's answer about a row what only the stream's entries tell. */
  void review(Row row) {
    overlap.sharesRows |= row.standing == Standing.ERASED && !row.wasAppended();
    // Suppose that a.csv was undone, and a second load brought order 7 back but died before it
    // saved its record. This run finds order 7 known, and an undo leaves alone what a load has only
    // found. It does void a found entry that is listed as spared, so the entry is listed there.
    if (row.standing == Standing.KNOWN && !row.wasAppended() && restored.contains(row.entry)) {
      resumption.load().spared.add(row.entry);
    }
    if (row.standing != Standing.CHANGED && row.standing != Standing.CORRECTED) {
      return;
    }
    Event partner = overlap.partners.of(row.line);
    if (partner != null) {
      row.stored = partner.fields();
      row.hasOtherTime = !file.time.of(row.stored).equals(file.time.of(row.line.fields()));
    }
    boolean sameValues = overlap.partners.hasSameValues(row.line);
    // Only --replace adds a key, or drops a column.
    row.compareCells(
        sameValues,
        overlap.partners.hasSameCells(row.line)
            || (sameValues && !options.replaces() && !options.has(Option.KEY)));
  }

  /** Adds a row to the totals, once the node has told what becomes of it. */
  void count(Row row, Standing counted) {
    if (counted == Standing.NEW || (counted == Standing.CHANGED && !row.stored.isEmpty())) {
      after = after.plus(row.line.fields());
    }
    if (counted == Standing.CHANGED) {
      hasTotals &= overlap.partners.has(row.line);
      after = after.minus(file.zero.plus(row.stored));
    }
  }

  /**
   * Voids the missing rows on request, and reports the totals. It runs once the file's rows are
   * stored, so that a failure before that loses no data.
   */
  void finish(Bookmarks bookmarks, Report report, boolean dryRun) {
    if (lacksRows()) {
      report.missing(overlap.missing.size(), overlap.missing.examples);
    }
    if (lacksRows() && voidsRows()) {
      String reason =
          RowCorrections.reason(
              RowCorrections.SUPERSEDED + input.fileName(), options.text(Option.REASON));
      if (!dryRun) {
        overlap.missing.voidAll(target, bookmarks, reason);
      }
      report.missingVoided = overlap.missing.size();
      after = after.minus(overlap.missing.totals);
    }
    if (gap != null) {
      report.notCompared();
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
