package io.parley.app.load.table;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognises a table's rows that are totals or notes, which a view would count as records.
 *
 * <p>A row is one if it has a formula that sums its own column, a single text, a label such as
 * Total before amounts, or the sums of the rows above. A record may equal such a sum by chance, so
 * that sign also needs a <b>new gap</b>: an empty cell in a column that all records so far have
 * filled.
 *
 * <p>For example, with the columns shop, item and amount, and the records {@code north,tea,2} and
 * {@code south,tea,3}:
 *
 * <ul>
 *   <li>{@code Total,,5} is a total by its label.
 *   <li>{@code All,,5} is one by its sum, and by the new gap in the column item.
 *   <li>{@code east,tea,5} is a record, because it has no gap.
 *   <li>{@code Source: till,,} is a note.
 * </ul>
 */
final class SummaryRows {
  private static final Pattern TOTAL =
      Pattern.compile(
          "(?iU)\\b((grand ?|sub-?)?total[es]?|totaal|sum|sum[am]a?|s[ou]mme|zwischensumme|gesamt(summe|ergebnis)?)\\b[:.]?");
  private static final Pattern AMOUNT =
      Pattern.compile("[-+\u2212(\\p{Sc}\\h]*+[0-9][0-9.,'\u2019\\h]*+[-)%\\p{Sc}]?");
  private static final Pattern SUMMAND = Pattern.compile("-?[0-9]++([.,][0-9]++)?");

  /**
   * A sample with so many records is probably full, so that the table goes on beyond it. It is less
   * than the sample's 50 lines, which also hold titles and the header.
   */
  private static final int LONG_SAMPLE = 40;

  private final Row names;
  private final long columns;

  /** The sum of each column so far; NaN once the column had anything but plain numbers. */
  private final double[] sums;

  /** For each column, whether any record so far has left it empty. */
  private final boolean[] hadGap;

  /**
   * The {@link #sums} as they were at the latest total or note of each <b>shape</b>, which is the
   * list of columns that the row fills. The next subtotal of that shape adds up the rows since
   * then. Shapes keep the subtotals of shops apart from those of regions, if their labels are in
   * different columns.
   */
  private final Map<String, double[]> sumsAtLastTotal = new HashMap<>();

  /** The last row that was taken for a record. */
  private @Nullable Row previous;

  private long records;

  SummaryRows(Row names) {
    this.names = names;
    this.columns = names.filled().count();
    this.sums = new double[names.width()];
    this.hadGap = new boolean[names.width()];
  }

  /** Whether the row is a total or a note. It must be given each row in turn. */
  boolean test(Row row) {
    int[] filled = row.filled().toArray();
    if (hasTotalFormula(row)
        || (columns > 1
            && (isNote(row, filled)
                || isLabelled(row, filled)
                || isSum(row, filled)
                || isSubtotal(row, filled)))) {
      sumsAtLastTotal.put(Arrays.toString(filled), sums.clone());
      return true;
    }
    previous = row;
    records++;
    for (int column = 0; column < sums.length; column++) {
      if (!row.has(column)) {
        hadGap[column] = true;
      } else if (!Double.isNaN(sums[column])) {
        sums[column] += number(row.cell(column));
      }
    }
    return false;
  }

  /**
   * Whether the first row has a label where the others have dates, and then their sums. A long
   * table goes on beyond its sample, so there the amounts need only reach the sums.
   */
  static boolean beginsWithTotal(List<Row> sample) {
    return Stream.of(DecimalMark.values()).anyMatch(mark -> beginsWithTotal(sample, mark));
  }

  private static boolean beginsWithTotal(List<Row> sample, DecimalMark mark) {
    List<Row> dated =
        sample.stream()
            .filter(
                row ->
                    row.cell(0).matches("\\d{4}[-/]\\d\\d\\b.*")
                        || LocalValues.isAnyDate(row.cell(0)))
            .toList();
    // This test is only for tables of dated rows. The suspected total has no date, and one more row
    // without a date is tolerated, such as a closing note.
    if (dated.size() < 2 || dated.size() < sample.size() - 2) {
      return false;
    }
    Row first = sample.get(0);
    boolean partial = sample.size() >= LONG_SAMPLE;
    boolean found = false;
    for (int column : first.filled().filter(at -> at > 0).toArray()) {
      double sum =
          dated.stream()
              .filter(row -> row.has(column))
              .mapToDouble(row -> amount(row.cell(column), mark))
              .sum();
      double excess = Math.abs(amount(first.cell(column), mark)) - Math.abs(sum);
      // The tolerance allows for rounded amounts.
      boolean fits = Math.abs(excess) <= 1e-3 * Math.abs(sum) || (partial && excess > 0);
      if (!fits) {
        return false;
      }
      found |= sum != 0;
    }
    return found && !dated.contains(first) && !Row.isNumberOrDate(first.cell(0));
  }

  private static double amount(String cell, DecimalMark mark) {
    return mark.reads(DecimalMark.unpadded(cell))
        ? Double.parseDouble(mark.plain(cell))
        : Double.NaN;
  }

  /**
   * Whether a formula shows the row to be a total. An average counts only beside a new gap, because
   * in a complete record it may be an estimate for a missing value.
   */
  boolean hasTotalFormula(Row row) {
    return row.hasFormula(Cell.Role.SUM)
        || (row.hasFormula(Cell.Role.ADDITION) && !isRecordDespiteAddition(row))
        || (row.hasFormula(Cell.Role.STATISTIC) && hasNewGap(row));
  }

  /**
   * Whether a row with a formula such as {@code B2+B3} is still a record. It must have no new gap
   * and no label such as Total.
   *
   * <p>In a sheet of tea 2, cake 3 and "both" {@code =B2+B3}, the last row is a bundle, and a
   * record. A grand total that adds two subtotals looks the same: a label and a formula. So once
   * the table has had a total or a note, a record needs a second cell without such a formula.
   */
  private boolean isRecordDespiteAddition(Row row) {
    long plain = row.filled().filter(at -> row.typed().get(at).role() == Cell.Role.VALUE).count();
    return !hasNewGap(row)
        && (sumsAtLastTotal.isEmpty() || plain > 1)
        && row.cells().stream().noneMatch(TOTAL.asMatchPredicate());
  }

  /**
   * Whether the row has the sums of the records since the last total of the same shape. After
   * {@code north,tea,2}, {@code north all,,2} and {@code south,tea,3}, the row {@code south all,,3}
   * is one: the column's sum has risen from 2 to 5.
   *
   * <p>The first subtotal has no earlier one to count from, and equals the sum of all rows above
   * it. {@link #isSum} finds it, but only after two records or more. Here {@code north all} follows
   * a single record, so it needs another sign: its label is that record's text with more words.
   * That sign is used only in a workbook.
   */
  private boolean isSubtotal(Row row, int[] filled) {
    // Before the first total, a row below several records is left to isSum.
    if (previous == null || (sumsAtLastTotal.isEmpty() && records > 1) || !hasNewGap(row)) {
      return false;
    }
    double[] start = sumsAtLastTotal.get(Arrays.toString(filled));
    String label = row.cell(filled[0]);
    // Only the rows of a workbook have typed cells.
    boolean extendsLabelAbove =
        !row.typed().isEmpty() && label.startsWith(previous.cell(filled[0]) + " ");
    int firstAmount = Row.isNumberOrDate(label) ? 0 : 1;
    // Each amount must be what its column has gained since the last total, up to rounding.
    return (start != null || extendsLabelAbove)
        && firstAmount < filled.length
        && Arrays.stream(filled)
            .skip(firstAmount)
            .allMatch(
                at ->
                    at < sums.length
                        && Math.abs(
                                number(row.cell(at)) + (start == null ? 0 : start[at]) - sums[at])
                            <= 1e-11 * Math.abs(sums[at]));
  }

  /**
   * Whether the row has nothing but a text in its first column, such as "Source: till". With two
   * columns, {@code tea,} is a record with an empty value, so a note must lack the separator too. A
   * row with merged cells is no note, because it has further values from the row above.
   */
  private boolean isNote(Row row, int[] filled) {
    return filled.length == 1
        && row.has(0)
        && (columns > 2 || row.cells().size() == 1)
        && !Row.isNumberOrDate(row.cell(0))
        && names.filled().noneMatch(row::isMerged);
  }

  /**
   * Whether the row has a word such as Total, and then only amounts. If the word is just a part of
   * the text, it may belong to a name such as "Total Care", so a new gap is needed too.
   */
  private boolean isLabelled(Row row, int[] filled) {
    for (int i = 1; i < filled.length; i++) {
      if (!AMOUNT.matcher(row.cell(filled[i])).matches()) {
        return false;
      }
    }
    var label = TOTAL.matcher(row.cell(filled[0]));
    return filled.length > 1 && (label.matches() || (hasNewGap(row) && label.find()));
  }

  /** The sums of the rows above, after any label or none. */
  private boolean isSum(Row row, int[] filled) {
    int firstAmount = Row.isNumberOrDate(row.cell(filled[0])) ? 0 : 1;
    // In a column that numbers the records, the third is the sum of the first two. So a row that
    // begins with a number needs three records above it.
    int least = firstAmount == 0 && row.has(0) ? 3 : 2;
    if (records < least || firstAmount == filled.length || !hasNewGap(row)) {
      return false;
    }
    for (int i = firstAmount; i < filled.length; i++) {
      double sum = filled[i] < sums.length ? sums[filled[i]] : Double.NaN;
      // The tolerance covers the rounding of doubles. NaN and a sum of 0 are never equal.
      boolean equal = Math.abs(number(row.cell(filled[i])) - sum) < 1e-9 * Math.abs(sum);
      if (!equal) {
        return false;
      }
    }
    return true;
  }

  /** Whether it lacks a value that all records had. */
  private boolean hasNewGap(Row row) {
    return names
        .filled()
        .anyMatch(column -> !hadGap[column] && !row.has(column) && !row.isMerged(column));
  }

  private static double number(String cell) {
    return SUMMAND.matcher(cell).matches()
        ? Double.parseDouble(cell.replace(',', '.'))
        : Double.NaN;
  }
}
