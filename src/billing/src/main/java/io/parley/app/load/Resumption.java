package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells where a load continues a source, and saves its progress. A <b>source</b> is the stream's
 * record of one file, or of the inputs with one {@code --source}.
 *
 * <p>The highest sequence number of a source says nothing about its content, and may be unknown to
 * a node that joined after old entries were deleted. Each batch therefore also writes a {@link
 * Bookmark} and the {@link Load} to a register, atomically with its entries. If a run dies after
 * 2,000 of 5,000 rows, the next one begins with row 2,001 and continues the same load, so one undo
 * takes back all 5,000.
 *
 * <p>For each batch, {@link BatchSender} calls {@link #hold} with each row, and then {@link #skip}.
 * It sends the lines from {@link #save} with the entries, and gives the response to {@link #saved}.
 * A run ends with {@link #finish}, or with {@link #pause} after a fault.
 */
final class Resumption {
  /** What is kept of the input. */
  enum Kind {
    /** Nothing: the register is neither read nor written. */
    UNCHECKED,
    /** Enough to compare it with the next input that names this source. */
    NAMED,
    /** Enough to recognise it by its content. */
    FILE,
    /** The same, for a file whose fingerprint is not saved yet. */
    UNLISTED_FILE
  }

  /** An interrupted load with more unconfirmed entries is not continued, to limit its record. */
  private static final int MAX_UNCONFIRMED = 2000;

  private final Target target;
  private final Bookmarks bookmarks;
  private final String source;
  private final String alias;
  private final Input input;
  private final Bookmark start;
  private final History history;

  /**
   * The entries of all rows with ids that the source has had in any run, whichever file has added
   * them. It is saved as {@link History#rows}, so that undoing another file spares them.
   */
  private final EntrySet sourceEntries = new EntrySet();

  /**
   * The entries that the stream already had under the ids of this run's rows. It is not saved.
   * After a dry run, it tells a {@link Supersession} which old entries the new file still has.
   */
  final EntrySet found = new EntrySet();

  /** Is saved with each batch; see {@link History#superseding}. */
  List<String> superseding;

  /** The times of the rows that this run has read. */
  TimeCoverage coverage = new TimeCoverage();

  /** The number of the file's lines if it is only a prefix of its source; else 0. */
  long copied;

  private Kind kind;
  private Load load;

  /** The bookmark as the register has it. */
  private Bookmark reached;

  /** The load as the register has it; an empty object if that is known to be out of date. */
  private JsonObject written;

  /** Whether this run has committed anything. */
  private boolean wrote;

  /** The current batch, whose skipped rows are saved with it. */
  private List<Row> currentBatch = List.of();

  Resumption(
      Target target, Bookmarks bookmarks, String source, String alias, Kind kind, Input input) {
    this.target = target;
    this.bookmarks = bookmarks;
    this.source = source;
    this.kind = kind;
    this.input = input;
    // Read first, so that a batch that arrives in between is covered by the bookmark.
    JsonObject numbers = target.source(source);
    Optional<Stored> stored = kind == Kind.UNCHECKED ? Optional.empty() : stored();
    this.alias = stored.map(Stored::alias).orElse(alias);
    this.history = stored.map(Stored::history).orElse(History.NONE);
    this.start = startOf(numbers, stored.map(Stored::bookmark).orElse(Bookmark.START));
    this.reached = start;
    this.sourceEntries.addAll(history.rows());
    this.superseding = history.superseding();
    this.load =
        history
            .latest()
            .filter(one -> !one.finished && !one.undone && one.unconfirmed.size() < MAX_UNCONFIRMED)
            .orElseGet(() -> newLoad(start.lines() + 1));
    this.written = load.json();
  }

  private Load newLoad(long firstRow) {
    return new Load(
        history.latest().map(one -> one.number).orElse(0L) + 1, input.path(), start, firstRow);
  }

  /**
   * Returns where to continue, and refuses if the source's entries do not fit the bookmark.
   *
   * @param numbers the node's description of the source: {@code highest} is its highest sequence
   *     number, and {@code highWater} the one up to which this node has no gap
   */
  private Bookmark startOf(JsonObject numbers, Bookmark stored) {
    long highest = JsonText.number(numbers, "highest");
    if (kind == Kind.UNCHECKED) {
      if (highest != JsonText.number(numbers, "highWater")) {
        throw LoadException.refusal(
            Problem.of(
                "this node has not yet received all entries of the source \"%s\"; try later, or at another node. If an earlier load has skipped rows of this file, the gaps stay, so load it without --unchecked"
                    .formatted(source)));
      }
      return Bookmark.at(highest);
    }
    if (highest > stored.entries()) {
      throw LoadException.refusal(
          Problem.of(
              String.format(
                  Locale.ROOT,
                  "the source \"%s\" has %s, but only %,d can be compared with this input. Choose another --source, or skip them all with --unchecked",
                  source,
                  Plural.entries(highest),
                  stored.entries())));
    }
    // A corrected input for a --source need not begin as before. It is read from its start, and its
    // ids tell which rows are known. For a file, Recognition has chosen a source that fits.
    boolean corrected = input.options().replaces() && history.sharesIds(input.options());
    return kind == Kind.NAMED && corrected ? Bookmark.START : stored;
  }

  static LoadException raced() {
    return LoadException.refusal(
        Problem.of("another run is appending a file with this name or beginning; try again"));
  }

  /**
   * Refuses a new file whose source another run has taken meanwhile. Call it after the node has
   * reported a conflict. A source differs from its alias if it is named after the file's first row
   * (see {@link SourceNames}), so two runs with different files may have chosen the same one, and
   * given different rows the same sequence number.
   */
  void requireUnclaimed() {
    if (kind == Kind.UNLISTED_FILE && !alias.equals(source) && stored().isPresent()) {
      throw raced();
    }
  }

  String source() {
    return source;
  }

  /** Where to continue. The hash is empty if the content is not checked. */
  Bookmark start() {
    return start;
  }

  History history() {
    return history;
  }

  /**
   * Returns a stand-in for the source's record, which a dry run does not write. If one dry run has
   * a.csv and b.csv, this lets the plan for b.csv name a.csv as the origin of their shared rows.
   */
  Stored rehearsed() {
    History named = History.of(JsonText.object("path", input.path()));
    return new Stored(source, alias, start, named);
  }

  Load load() {
    return load;
  }

  /** Null if this run has left nothing to undo. */
  @Nullable String loadName() {
    return wrote && kind != Kind.UNCHECKED && !load.isEmpty() ? load.name(source) : null;
  }

  long sequenceOf(long row) {
    return history.sequenceOf(row, start);
  }

  /** Whether a load that is not undone has skipped the row with this number. */
  boolean hasSkipped(long sequence) {
    return history.live().anyMatch(one -> one.skipped.contains(sequence));
  }

  /** Keeps the batch, so that {@link #save} records the rows that other files have already. */
  void skip(List<Row> batch) {
    currentBatch = batch;
  }

  /**
   * Records that the source has this row, before the batch is stored. If b.csv has order 7, which
   * a.csv has added, nothing is appended, but that entry now belongs to both files. The entry of a
   * new row is recorded later, by {@link #saved}.
   */
  void hold(Row row) {
    load.note(row, sourceEntries);
    if (input.options().hasIds() && !row.needsAppending()) {
      sourceEntries.add(row.entry);
      found.add(row.entry);
    }
  }

  /** Begins a load at this row, and does not continue an interrupted one. */
  void beginLoad(long firstRow) {
    load = newLoad(firstRow);
    written = load.json();
  }

  /**
   * Refuses an input that was read up to {@link #start}, or to its end, and is not the one that was
   * appended.
   */
  void requireSame(Bookmark read) {
    if (read.lines() < start.lines()
        || (kind != Kind.UNCHECKED && !read.hash().equals(start.hash()))) {
      throw new LoadException(
          "the input does not begin with the %s already appended as source \"%s\": %s. Nothing was appended. To append all of it as new entries, choose another --source%s"
              .formatted(
                  Plural.entries(start.lines()),
                  source,
                  read.lines() < start.lines()
                      ? "it is shorter"
                      : "a line differs, or an option such as --text or --id-field, which the stream may have added",
                  history.sharesIds(input.options())
                      ? ". If it corrects those entries, add --replace"
                      : ""));
    }
  }

  /** A row without an id may replace the entry with its number only if the input is the same. */
  void requireSameBeforehand() throws IOException {
    if (start.lines() == 0) {
      return;
    }
    if (!input.isFile()) {
      throw new LoadException("--removed-rows restore needs a file, or rows with ids");
    }
    input.rewind();
    Bookmark read = Bookmark.START;
    for (Line line; read.lines() < start.lines() && (line = input.next()) != null; ) {
      read = read.after(line);
    }
    requireSame(read);
  }

  /** Whether the batch that ends here was committed. */
  boolean has(Bookmark end) {
    return kind == Kind.UNCHECKED
        ? JsonText.number(target.source(source), "highWater") >= end.entries()
        : stored().filter(one -> one.bookmark().hash().equals(end.hash())).isPresent();
  }

  /**
   * Returns the lines of a batch that record {@code rows} and move the bookmark to {@code end};
   * empty if nothing is kept. It notes no row here, because the batch may be rejected. Only the
   * response tells where rows with ids are stored, so the load lists their ids as {@link
   * Load#unconfirmed}. An undo finds them by those if the run dies before its next write.
   */
  String save(Bookmark end, List<Row> rows, boolean last) {
    load.coverage = coverage.summary();
    Load next = new Load(load.json());
    next.skipped.add(currentBatch);
    if (input.options().hasIds()) {
      rows.stream()
          .filter(row -> row.standing == Standing.NEW)
          .forEach(row -> next.unconfirmed.add(row.event));
    } else {
      next.last = end.entries();
      next.finished = last;
    }
    return lines(end, next);
  }

  /**
   * Like {@link #save}, but leaves the bookmark where it is, so the next run sends the rows again.
   */
  String saveInPlace(List<Row> rows) {
    return save(reached, rows, false);
  }

  /** Returns the lines that write the source's registers, as far as its kind keeps them. */
  private String lines(Bookmark end, Load next) {
    // A superseded file that grows has rows that count again.
    String successor = end.lines() > start.lines() ? null : history.successor();
    History now =
        new History(
            History.idRule(input.options()),
            input.path(),
            history.loads(),
            sourceEntries,
            superseding,
            successor);
    Stored stored = new Stored(source, alias, end, next.isEmpty() ? now : now.with(next));
    // The first write for a file also lists its fingerprint, under the source and under the alias.
    return switch (kind) {
      case UNCHECKED -> "";
      case NAMED -> bookmarks.save(stored, false);
      case FILE -> bookmarks.save(stored, true);
      case UNLISTED_FILE ->
          bookmarks.save(stored, true)
              + bookmarks.index(source, end)
              + (alias.equals(source) ? "" : bookmarks.index(alias, end));
    };
  }

  /** Records that the lines of {@link #save} were committed. A lost result is an empty object. */
  void saved(Bookmark end, List<Row> rows, List<JsonObject> results, boolean last) {
    kind = kind == Kind.UNLISTED_FILE ? Kind.FILE : kind;
    reached = end;
    wrote = true;
    load.skipped.add(currentBatch);
    if (!input.options().hasIds()) {
      load.last = end.entries();
      load.finished = last;
      written = load.json();
      return;
    }
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      JsonObject result = results.get(i);
      sourceEntries.add(result);
      // An undo voids what the load has added, so that must not include other files' entries. A row
      // that the look-up found NEW is this load's even if the result says duplicate, which then
      // comes from a retry. Without a result, only its id is known. For a row that could not be
      // looked up, the result must show that this request has stored it.
      if (row.standing == Standing.NEW && !result.containsKey("origin")) {
        load.unconfirmed.add(row.event);
      } else if (row.standing == Standing.NEW
          || (result.containsKey("origin") && !result.getBoolean("duplicate", false))) {
        load.added.add(result);
      }
    }
    if (!rows.isEmpty()) {
      // The register lists these rows as unconfirmed, so the load must be saved again with their
      // places.
      written = JsonValue.EMPTY_JSON_OBJECT;
    }
  }

  /** Saves the load as complete. */
  void finish() {
    // An empty load is left as it is, so that loading an unchanged file again causes no write.
    load.finished = !load.isEmpty();
    // A run that found nothing new still writes if it must wait for other nodes, because only a
    // write can confirm that they have the earlier entries.
    if (isUnsaved() || (!wrote && start.lines() > 0 && target.awaitsReplication())) {
      write();
      target.requireReplicated();
    }
  }

  /** Saves what is known of a load that has stopped at a bad line. */
  void pause() {
    if (isUnsaved()) {
      write();
    }
  }

  private boolean isUnsaved() {
    return kind != Kind.UNCHECKED && !load.json().equals(written);
  }

  private void write() {
    String lines = lines(reached, load);
    var _ = target.retrying(() -> target.write(lines));
    wrote = true;
  }

  private Optional<Stored> stored() {
    return bookmarks.read(Bookmarks.id(source));
  }
}
