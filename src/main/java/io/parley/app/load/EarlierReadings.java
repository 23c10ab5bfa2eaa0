package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import io.parley.app.load.read.OtherReading;
import io.parley.app.load.read.Sniffer;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a file whose rows the stream already has in another <b>reading</b>, which is a way to
 * turn the same file into entries. The readings differ in the columns that are left out, in whether
 * formulas were calculated, or in an option that decides what a row is.
 *
 * <p>For example, jan.csv has the columns {@code n} and {@code mail}, and was loaded whole. Now it
 * comes again with {@code --leave-out mail}. Bookmarks and row ids are hashes of the values, so
 * nothing matches, and each row would count twice. This class therefore reads the file both ways,
 * and asks whether the stream has a row as the <i>other</i> reading gives it.
 *
 * <p>Call {@link #requireNone} before an ordinary load. {@link #sourcesWithSameRows} finds what
 * {@code --reload} replaces.
 */
record EarlierReadings(Target target, Bookmarks bookmarks, Input input) {
  /**
   * Tries every reading that fits the file. {@code leftOut} has each list of columns that a load of
   * the stream has left out.
   */
  void requireNone(Set<List<String>> leftOut) throws IOException {
    List<String> now = input.options().list(Option.LEAVE_OUT);
    for (List<String> then : leftOut.isEmpty() ? Set.of(List.<String>of()) : leftOut) {
      if (!Set.copyOf(then).equals(Set.copyOf(now))) {
        try (Input other = input.reopen(then)) {
          refuseIfStored(other, "this row was loaded with other columns left out");
        }
      }
    }
    for (OtherReading reading :
        bookmarks.list().isEmpty() ? List.<OtherReading>of() : OtherReading.of(input)) {
      try (Input other = input.reopen(reading)) {
        refuseIfStored(other, reading.cause());
      }
    }
    // Libraries save a formula with 0 or without a result, and a load may have stored that.
    for (String result : input.hasCalculatedFormulas() ? List.of("0", "") : List.<String>of()) {
      try (Input other = input.reopenUncalculated(result)) {
        refuseIfStored(other, "this row was loaded before its formulas were calculated");
      }
    }
  }

  /** The sources that have exactly this file's rows, whichever columns their loads left out. */
  Set<String> sourcesWithSameRows() throws IOException {
    Set<List<String>> readings = new LinkedHashSet<>();
    readings.add(input.options().list(Option.LEAVE_OUT));
    if (!input.options().has(Option.TEXT, Option.CLOUDEVENTS)) {
      readings.add(List.of());
      JsonText.objects(bookmarks.recent(), "readings")
          .forEach(one -> readings.add(JsonText.texts(one, "leftOut")));
    }
    List<Stored> all = bookmarks.all().toList();
    Set<String> sources = new HashSet<>();
    for (List<String> leftOut : readings) {
      try (Input other = input.reopen(leftOut)) {
        Comparison comparison = new Comparison(other, all);
        all.stream()
            .filter(
                one ->
                    comparison
                        .changeOf(one.bookmark())
                        .orElse("")
                        .equals(Comparison.OPTION_DIFFERS))
            .forEach(one -> sources.add(one.source()));
      } catch (LoadException e) {
        // A file that cannot be read with another file's options was not loaded with them.
        if (leftOut.equals(input.options().list(Option.LEAVE_OUT))) {
          throw e;
        }
      }
    }
    return sources;
  }

  /**
   * Refuses a workbook that begins a source, if the stream has a workbook whose record names no
   * columns. The cells of such a load may be spelled in ways that no reading gives, so no hash can
   * recognise its rows. Only their times can show that it is another file.
   */
  void requireNoUncomparableWorkbook(RecentFiles recent) throws IOException {
    // A row with an id from its columns then replaces its entry.
    if (!input.isWorkbook()
        || (input.options().has(Option.ID_FIELD) && input.options().has(Option.REPLACE))) {
      return;
    }
    List<Stored> doubtful =
        bookmarks
            .all()
            .filter(one -> one.history().isCurrent() && !Sniffer.isText(one.history().path()))
            .filter(one -> one.history().latest().filter(load -> !load.comparable).isPresent())
            .toList();
    if (doubtful.isEmpty()) {
      return;
    }
    TimeCoverage time = TimeCoverage.read(input);
    long rows = Bookmark.readWhile(input, read -> true).lines();
    for (Stored old : doubtful) {
      JsonObject covered = recent.coverageOf(old.source());
      long loaded = Instant.parse(old.history().latest().orElseThrow().time).getEpochSecond();
      // Rows may be dated ahead of their load, so the number of rows must differ too.
      boolean isLater = !time.isEmpty() && time.from() > loaded && rows != old.bookmark().lines();
      if (!time.isApartFrom(covered).orElse(isLater)) {
        throw LoadException.refusal(
            Problem.of(
                    "the workbook %s was loaded in a form that cannot be compared with this file, so rows that both have may count twice. Nothing was appended. If it is the same file or an earlier version, add --supersede %s. If it is another file, add --new-file"
                        .formatted(old.history().path(), JsonText.quote(old.alias())))
                .or("It replaces the earlier file", Option.SUPERSEDE, old.alias())
                .or("It is another file, and both count", Option.NEW_FILE, true));
      }
    }
  }

  private void refuseIfStored(Input other, String cause) throws IOException {
    Line stored = bookmarks.list().isEmpty() ? null : firstStored(other);
    if (stored != null) {
      throw LoadException.refusal(
          Problem.at(
                  stored.place(),
                  "%s, so the file's rows would count twice. Nothing was appended. Name the earlier file with --supersede, or undo its load first. If that load must stay, or some of its rows were erased or voided, delete those rows from the file"
                      .formatted(cause))
              .settledBy(Option.SUPERSEDE));
    }
  }

  /**
   * Returns a row that the stream has as {@code other} reads it, and that this load would store
   * again; or null. It walks through both readings side by side, where {@code then} is a row of the
   * other reading and {@code now} the same row of this load.
   *
   * <p>A row that the readings do not agree on is a <b>suspect</b>. Two things can show that the
   * stream has one: an entry with its old id, or the bookmark of a file that was read in the other
   * way up to the first row whose identity differs.
   */
  private @Nullable Line firstStored(Input other) throws IOException {
    input.rewind(Input.Listener.NONE, false);
    other.rewind(Input.Listener.NONE, false);
    List<Row> suspects = new ArrayList<>();
    Row firstWithOtherIdentity = null;
    // The position in the other reading. It stops at firstWithOtherIdentity.
    Bookmark read = Bookmark.START;
    Counterparts counterparts = new Counterparts(input);
    for (Line then = next(other); then != null; then = next(other)) {
      read = firstWithOtherIdentity == null ? read.after(then) : read;
      Line now = counterparts.of(then);
      String id = then.id();
      boolean equal = now != null && now.hashed().equals(then.hashed());
      boolean keepsId = now != null && id != null && id.equals(now.id());
      // A row that keeps its id with other content is still a suspect: once the node has forgotten
      // the id, it would store the right value beside the wrong one. A row without an id is known
      // by its position, which shifts if only one reading skips a line, such as a total.
      if (keepsId ? equal || leavesChangesToTheLoad() : equal && counterparts.row == read.lines()) {
        continue;
      }
      Row suspect = question(keepsId ? then : withoutContent(then), read);
      if (firstWithOtherIdentity == null && !keepsId) {
        firstWithOtherIdentity = suspect;
      }
      // A row without an id cannot be looked up, so only the bookmarks can tell.
      if (id == null) {
        break;
      }
      suspects.add(suspect);
      Line known = suspects.size() < RowCorrections.MAX_LINES ? null : firstKnown(suspects);
      if (known != null) {
        return known;
      }
    }
    return firstWithOtherIdentity != null && isBookmarked(firstWithOtherIdentity.end, other)
        ? firstWithOtherIdentity.line
        : firstKnown(suspects);
  }

  /**
   * Whether a row that keeps its id, but has other content, is not checked here. With {@code
   * --replace}, it corrects its entry. With {@code --leave-out}, the check would send the old
   * content, and with it the columns that must not reach the node. The load then treats it like any
   * changed row: it stops.
   */
  private boolean leavesChangesToTheLoad() {
    return input.options().has(Option.REPLACE, Option.LEAVE_OUT);
  }

  /** The line with only its place and id, because a left-out value must not reach the node. */
  private static Line withoutContent(Line line) {
    return new Line(line.place(), "", line.id(), null, "\"json\":{}", null, "", false, null);
  }

  /** Like {@link Row#question}, but the row also carries the position for {@link #isBookmarked}. */
  private static Row question(Line line, Bookmark position) {
    String event = BatchSender.OWN + "\"id\":" + JsonText.quote(String.valueOf(line.id()));
    // The request "?" is never sent. An empty one would mean that the row is appended already.
    return new Row(line, event, "?", position, Standing.UNCERTAIN);
  }

  /**
   * Reads this load's rows in step with those of another reading. Either may skip lines, so rows
   * are paired by the number of their line in the file.
   */
  private static final class Counterparts {
    private final Input input;
    private @Nullable Line current;

    /** The position of {@link #current} among this load's rows, from 1. */
    private long row = 1;

    /** The line number in the previous call of {@link #of}. */
    private long previous;

    Counterparts(Input input) throws IOException {
      this.input = input;
      this.current = input.next();
    }

    /** This load's row for the other reading's next one; null if this load has none. */
    @Nullable Line of(Line then) throws IOException {
      // With --lines, one JSON record gives a row for each of its items, all with one line number.
      // If the other reading moves to the record's next item, so must this one.
      if (current != null && current.number() == previous && then.number() == previous) {
        advance();
      }
      previous = then.number();
      while (current != null && current.number() < then.number()) {
        advance();
      }
      return current != null && current.number() == then.number() ? current : null;
    }

    private void advance() throws IOException {
      current = input.next();
      row++;
    }
  }

  /**
   * Returns the next line; null at the end or at a fault, beyond which no load has stored anything.
   */
  private static @Nullable Line next(Input other) throws IOException {
    try {
      return other.next();
    } catch (LoadException e) {
      return null;
    }
  }

  /**
   * Whether a source that is not superseded has the other reading's lines up to this position.
   * Fingerprints narrow down the bookmarks to fetch. A bookmark can confirm a position only at some
   * lines, so failing that, the file is read again to see whether it begins with a whole source.
   */
  private boolean isBookmarked(Bookmark read, Input other) throws IOException {
    String own = read.fingerprint();
    List<Stored> reaching =
        bookmarks.list().entrySet().stream()
            .filter(
                source ->
                    source
                        .getValue()
                        .map(text -> text.startsWith(own) || own.startsWith(text))
                        .orElse(true))
            .flatMap(source -> bookmarks.cached(source.getKey()).stream())
            .filter(stored -> stored.history().successor() == null)
            .filter(stored -> stored.bookmark().lines() >= read.lines())
            .toList();
    return reaching.stream().anyMatch(stored -> stored.bookmark().includes(read))
        || new Comparison(other, reaching).continued().isPresent();
  }

  /**
   * Looks the rows up, empties the list, and returns the first row that the stream has; or null.
   *
   * <p>A row that keeps its id was looked up with its old payload, and is stored only if its entry
   * still has that payload. Any other row was looked up by its old id alone, and is stored unless
   * that id is unknown or its load was undone. An erased or voided row is returned too, because it
   * would come back under its new id, unless {@code --removed-rows restore} asks for just that.
   */
  private @Nullable Line firstKnown(List<Row> rows) {
    new RowCorrections(target, input).lookUp(rows);
    rows.removeIf(
        row ->
            row.needsAppending()
                || (wasAskedWithContent(row) && row.standing != Standing.KNOWN)
                || row.standing == Standing.UNDONE
                || (row.standing.isRemoved() && input.options().restores()));
    Line known = rows.isEmpty() ? null : rows.get(0).line;
    rows.clear();
    return known;
  }

  private static boolean wasAskedWithContent(Row row) {
    return row.line.value() != null;
  }
}
