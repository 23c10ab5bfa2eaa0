package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.OtherReading;
import io.parley.app.load.read.Sniffer;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Refuses a file whose rows the stream already has in another <b>reading</b>, which is a way to
 * turn the same file into entries. The readings differ in the columns that are left out, in whether
 * formulas were calculated, or in an option that decides what a row is.
 *
 * <p>For example, jan.csv was loaded with its hidden rows, and now comes without them. Bookmarks
 * are hashes of the rows, so nothing matches. This class therefore also reads the file in the other
 * way, and looks for a source that has it so.
 */
record EarlierReadings(Bookmarks bookmarks, Input input) {
  /**
   * Tries every reading that fits the file. {@code leftOut} has each list of columns that a load of
   * the stream has left out.
   */
  void requireNone(Set<List<String>> leftOut) throws IOException {
    // A row with an id from its columns then replaces its entry.
    if (bookmarks.list().isEmpty() || replacesById()) {
      return;
    }
    List<String> now = input.options().list(Option.LEAVE_OUT);
    for (List<String> then : leftOut.isEmpty() ? Set.of(List.<String>of()) : leftOut) {
      if (!Set.copyOf(then).equals(Set.copyOf(now)) && !input.options().has(Option.ID_FIELD)) {
        refuseIfStored(input.reopen(then), "it was loaded with other columns left out");
      }
    }
    for (OtherReading reading : OtherReading.of(input)) {
      refuseIfStored(input.reopen(reading.options()), reading.cause());
    }
    // Libraries save a formula with 0 or without a result, and a load may have stored that.
    for (String result : input.hasCalculatedFormulas() ? List.of("0", "") : List.<String>of()) {
      refuseIfStored(
          input.reopenUncalculated(result), "it was loaded before its formulas were calculated");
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
    if (!input.isWorkbook() || replacesById()) {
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
    TimeCoverage time = new TimeCoverage();
    var _ = FileRows.read(input, (line, _) -> time.see(line.fields()));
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

  private boolean replacesById() {
    return input.options().has(Option.ID_FIELD) && input.options().has(Option.REPLACE);
  }

  /**
   * Refuses the file if it begins with a current source in the other reading, but not in this. It
   * closes the other reading.
   */
  private void refuseIfStored(Input other, String cause) throws IOException {
    Stored stored;
    try (other) {
      String own = Bookmark.fingerprintOf(other);
      List<Stored> similar =
          bookmarks.list().entrySet().stream()
              .filter(
                  one -> one.getValue().map(text -> Bookmark.areRelated(text, own)).orElse(true))
              .flatMap(one -> bookmarks.cached(one.getKey()).stream())
              .filter(one -> one.history().successor() == null)
              .toList();
      stored = new Comparison(other, similar).continued().orElse(null);
    } catch (LoadException e) {
      // A file that cannot be read in that way was not loaded so.
      return;
    }
    if (stored != null && new Comparison(input, List.of(stored)).continued().isEmpty()) {
      throw LoadException.refusal(
          Problem.question(
                  "file-changed",
                  "",
                  "the stream has this file in another form: %s, so its rows would count twice. Nothing was appended"
                      .formatted(cause),
                  "Add --supersede %s, or undo that load first"
                      .formatted(JsonText.quote(stored.alias())))
              .or("Replace the earlier load", Option.SUPERSEDE, stored.alias()));
    }
  }
}
