package io.parley.app.load;

import io.parley.app.load.Books.Entry;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Judges what counts after a load. A row may differ from the model only under an excuse, which says
 * why the files cannot show the difference. What the load has printed is no excuse.
 *
 * @param ids the options that gave the rows ids
 */
@NullMarked
record Verdict(Books before, Export export, String ids, Consumer<String> excuses) {
  /**
   * Adds to the books the outdated rows that still count.
   *
   * @return whether the books then describe the stream, so that the run can go on
   */
  boolean accepts(Books expected, List<Sale> counted) {
    List<Sale> surplus = Books.minus(counted, expected.counted());
    List<Sale> deficit = Books.minus(expected.counted(), counted);
    if (hasDroppedAnEqualRow(surplus, deficit)) {
      excuses.accept(
          "a file has lost one of several equal rows, of which a person has corrected one");
      return false;
    }
    boolean unchanged = Books.same(before.counted(), counted);
    for (Entry entry : before.where(one -> one.isOutdatedBy(export))) {
      if (entry.counted() != null && surplus.remove(entry.counted())) {
        excuse(
            whyUnnoticed(entry, unchanged), "an outdated row no longer counts", entry.exported());
        expected.entries.add(entry);
      }
    }
    for (Sale row : deficit) {
      excuse(whyTakenForAnother(row), "each row of the file counts", row);
    }
    for (Sale row : surplus) {
      excuse(whyBack(row), "no row counts twice, or after a person has voided it", row);
    }
    return surplus.isEmpty() && deficit.isEmpty();
  }

  private void excuse(@Nullable String reason, String rule, Sale row) {
    Broken.unless(reason != null, rule, row);
    excuses.accept(String.valueOf(reason));
  }

  /** No file tells which of its equal rows has gone, and the loader keeps the corrected one. */
  private boolean hasDroppedAnEqualRow(List<Sale> surplus, List<Sale> deficit) {
    return surplus.size() == 1
        && deficit.size() == 1
        && !before
            .where(
                one ->
                    one.isOutdatedBy(export)
                        && surplus.get(0).equals(one.counted())
                        && deficit.get(0).equals(one.exported()))
            .isEmpty();
  }

  private @Nullable String whyUnnoticed(Entry entry, boolean unchanged) {
    Sale row = entry.exported();
    if (!row.id().isEmpty() && export.rows().containsKey(entry.sale()) && !unchanged) {
      return null;
    }
    if (!export.covers(row)) {
      return export.rows().containsKey(entry.sale())
          ? "a row without a number has moved, and its old time lies outside the file's"
          : "the shop has changed a row that lies outside the file's time";
    }
    if (unchanged
        && before.files.stream().anyMatch(one -> one.export().text().startsWith(export.text()))) {
      return "the file equals a loaded one, or its beginning, so nothing was stored";
    }
    if (before.files.stream().anyMatch(file -> isLeftBehindBy(file, row))) {
      return "an outdated row lies in the part of a grown file that was loaded before";
    }
    boolean touches = row.time().equals(export.from()) || row.time().equals(export.to());
    return touches && !row.id().isEmpty() && hasOnlyNewSales()
        ? "a cancelled row lies at the first or last instant of a file with only new numbers"
        : null;
  }

  /** Whether the export continues the file, and its new rows begin no earlier than this one. */
  private boolean isLeftBehindBy(Books.File file, Sale row) {
    return export.text().startsWith(file.export().text())
        && file.export().covers(row)
        && !file.export().rows().containsValue(row);
  }

  private boolean hasOnlyNewSales() {
    return before.where(one -> export.rows().containsKey(one.sale())).isEmpty();
  }

  private @Nullable String whyTakenForAnother(Sale row) {
    if (!before.lookalikes(export).contains(row)) {
      return null;
    }
    if (ids.equals("rowIds")) {
      return "row ids take equal rows of two files for one";
    }
    if (before.files.stream().anyMatch(one -> one.export().text().startsWith(export.text()))) {
      return "the file equals a loaded one, or its beginning, so nothing was stored";
    }
    boolean hasAll =
        before
            .where(
                one ->
                    one.counted() != null
                        && export.covers(one.exported())
                        && !export.rows().containsValue(one.exported()))
            .isEmpty();
    return hasAll ? "other sales equal all stored rows of their time" : null;
  }

  private @Nullable String whyBack(Sale row) {
    boolean moved =
        before
            .where(one -> one.counted() == null && row.equals(export.rows().get(one.sale())))
            .stream()
            .anyMatch(one -> !one.exported().time().equals(row.time()));
    return moved && row.id().isEmpty()
        ? "a voided row without a number has come back at another time"
        : null;
  }
}
