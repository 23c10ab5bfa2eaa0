package io.parley.app.load.table;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognises totals and notes, which a view would count as records. */
final class SummaryRows {
  private static final Pattern TOTAL =
      Pattern.compile(
          "(?iU)\\b((grand ?|sub-?)?total[es]?|totaal|sum|sum[am]a?|s[ou]mme|zwischensumme|gesamt(summe|ergebnis)?)\\b[:.]?");
  private static final Pattern AMOUNT =
      Pattern.compile("[-+\u2212(\\p{Sc}\\h]*+[0-9][0-9.,'\u2019\\h]*+[-)%\\p{Sc}]?");
  private static final Pattern SUMMAND = Pattern.compile("-?[0-9]++([.,][0-9]++)?");

  private final Row names;
  private final long columns;

  /** Of each column so far; NaN once it had anything but plain numbers. */
  private final double[] sums;

  private final boolean[] hadGap;
  private final boolean legacy;

  /** The sums at the latest total that had values in these columns, where its next group begins. */
  private final Map<String, double[]> groups = new HashMap<>();

  private @Nullable Row previous;
  private long records;

  SummaryRows(Row names, boolean legacy) {
    this.legacy = legacy;
    this.names = names;
    this.columns = names.filled().count();
    this.sums = new double[names.width()];
    this.hadGap = new boolean[names.width()];
  }

  /** Must be given each row in turn. */
  boolean test(Row row) {
    int[] filled = row.filled().toArray();
    if (hasTotalFormula(row)
        || (columns > 1
            && (isNote(row, filled)
                || isLabelled(row, filled)
                || isSum(row, filled)
                || isSubtotal(row, filled)))) {
      groups.put(Arrays.toString(filled), sums.clone());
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

  /** An average in a complete record may be an estimate for a missing value. */
  boolean hasTotalFormula(Row row) {
    return !legacy
        && (row.hasFormula(Cell.Role.SUM)
            || (row.hasFormula(Cell.Role.ADDITION) && !isRecord(row))
            || (row.hasFormula(Cell.Role.STATISTIC) && hasNewGap(row)));
  }

  /** A bundle's price adds cells as a grand total does, but that has only a label beside it. */
  private boolean isRecord(Row row) {
    long plain = row.filled().filter(at -> row.typed().get(at).role() == Cell.Role.VALUE).count();
    return !hasNewGap(row)
        && (groups.isEmpty() || plain > 1)
        && row.cells().stream().noneMatch(TOTAL.asMatchPredicate());
  }

  /** The sums since the last total of the same shape. */
  private boolean isSubtotal(Row row, int[] filled) {
    if (legacy || previous == null || (groups.isEmpty() && records > 1) || !hasNewGap(row)) {
      return false;
    }
    double[] start = groups.get(Arrays.toString(filled));
    String label = row.cell(filled[0]);
    // A sheet's first group may have one record. Its total has the group's name and one more word.
    boolean namesGroup = !row.typed().isEmpty() && label.startsWith(previous.cell(filled[0]) + " ");
    int first = Row.isNumberOrDate(label) ? 0 : 1;
    return (start != null || namesGroup)
        && first < filled.length
        && Arrays.stream(filled)
            .skip(first)
            .allMatch(
                at ->
                    at < sums.length
                        && Math.abs(
                                number(row.cell(at)) + (start == null ? 0 : start[at]) - sums[at])
                            <= 1e-11 * Math.abs(sums[at]));
  }

  /** A single text at the start, unless the row is a whole record of two columns. */
  private boolean isNote(Row row, int[] filled) {
    return filled.length == 1
        && row.has(0)
        && (columns > 2 || row.cells().size() == 1)
        && !Row.isNumberOrDate(row.cell(0))
        && names.filled().noneMatch(row::isMerged);
  }

  /** A word such as Total, and then only amounts. */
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
    int first = Row.isNumberOrDate(row.cell(filled[0])) ? 0 : 1;
    // In a column that numbers the records, the third is the sum of the first two.
    int least = first == 0 && row.has(0) ? 3 : 2;
    if (records < least || first == filled.length || !hasNewGap(row)) {
      return false;
    }
    for (int i = first; i < filled.length; i++) {
      double sum = filled[i] < sums.length ? sums[filled[i]] : Double.NaN;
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
