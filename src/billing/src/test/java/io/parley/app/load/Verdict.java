package io.parley.app.load;

import io.parley.app.load.Books.Entry;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * States exactly which rows must count after a load. The shop knows more than its file tells, so
 * each rule below says what the file and the user's options can show. None of them looks at what
 * the load has stored or printed.
 *
 * @param options those of the run that finished, with the user's answers
 * @param superseded the numbers of the files that the user has replaced, now or earlier
 * @param events is told when the books must differ from the shop's truth, and why
 */
@NullMarked
record Verdict(
    Books before,
    Export export,
    LoadOptions options,
    Set<Integer> superseded,
    Consumer<String> events) {

  /** The books after the load of the file with this number. */
  Books expected(int file) {
    Books next = before.with(asSeen(), file, this::showsOutdated);
    keepCorrections(next);
    return next;
  }

  /**
   * A file speaks for its own sales, and for the time that it covers. Of a sale that the shop has
   * cancelled on another day it says nothing, so that one counts until a file covers its day, or
   * the user has superseded all files that have it.
   */
  private boolean showsOutdated(Entry entry) {
    if (export.rows().containsKey(entry.sale())
        || (!entry.files().isEmpty() && superseded.containsAll(entry.files()))) {
      return true;
    }
    if ("separate".equals(options.text(Option.OVERLAP)) || options.has(Option.NEW_FILE)) {
      // The user has said that the file has other sales, so it tells nothing of the stored ones.
      return false;
    }
    if (!export.covers(entry.exported())) {
      events.accept("a changed sale that the file neither has nor covers");
      return false;
    }
    if (onlyTouches()) {
      events.accept("a changed sale at the instant where a file of new numbers begins or ends");
      return false;
    }
    return true;
  }

  /**
   * An export of the new orders begins within a day, and lacks that day's earlier orders whether or
   * not they still count. So it says nothing of them, unless the user does.
   */
  private boolean onlyTouches() {
    List<String> times =
        before.lacking(export).stream().map(one -> one.exported().time()).distinct().toList();
    return !options.has(Option.MISSING)
        && export.rows().values().stream().noneMatch(row -> row.id().isEmpty())
        && before.where(one -> export.rows().containsKey(one.sale())).isEmpty()
        && (times.equals(List.of(export.from())) || times.equals(List.of(export.to())));
  }

  /** The file, with the stored sale in the place of each row that nobody can tell from it. */
  private Export asSeen() {
    List<Sale> lookalikes = new ArrayList<>(before.lookalikes(export));
    if (lookalikes.isEmpty() || !takesEqualRowsForStoredOnes()) {
      return export;
    }
    List<Entry> others =
        new ArrayList<>(
            before.where(
                one -> one.counted() != null && !one.isIn(export) && !one.isOutdatedBy(export)));
    Map<Integer, Sale> rows = new LinkedHashMap<>();
    export
        .rows()
        .forEach(
            (sale, row) -> {
              Entry other =
                  others.stream()
                      .filter(one -> one.exported().equals(row))
                      .findFirst()
                      .orElse(null);
              boolean isNew = before.where(one -> one.sale() == sale && one.isIn(export)).isEmpty();
              if (isNew && other != null && lookalikes.remove(row)) {
                events.accept("another sale that is, row for row, an export of a stored one");
                others.remove(other);
                rows.put(other.sale(), row);
              } else {
                rows.put(sale, row);
              }
            });
    return new Export(export.name(), export.text(), rows, export.truth(), export.movedFrom());
  }

  /**
   * With row ids, the user has said that equal rows of two files are one event. Without them, a
   * file that has every stored row of its time, at several times, is byte for byte an overlapping
   * export. To ask about it would be to ask about each such export. An answer of the user overrules
   * both.
   */
  private boolean takesEqualRowsForStoredOnes() {
    List<Sale> stored =
        before.where(one -> one.counted() != null && export.covers(one.exported())).stream()
            .map(Entry::exported)
            .toList();
    return !options.has(Option.OVERLAP, Option.NEW_FILE)
        && (options.has(Option.ROW_IDS)
            || (Books.minus(stored, List.copyOf(export.rows().values())).isEmpty()
                && stored.stream().map(Sale::time).distinct().count() > 1));
  }

  /**
   * No file tells which of two equal rows without numbers has gone. If a person has corrected one
   * of them, that one stays.
   */
  private void keepCorrections(Books next) {
    for (Entry gone :
        before.where(one -> one.counted() != null && one.isTouched() && !next.has(one))) {
      next.where(one -> one.isIn(export) && gone.exported().equals(one.counted())).stream()
          .findFirst()
          .ifPresent(
              twin -> {
                events.accept("a cancelled and corrected row that has an equal one");
                next.entries.set(next.entries.indexOf(twin), twin.counting(gone.counted()));
              });
    }
  }
}
