package io.parley.app.load.table;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The first rows of a sheet, in which the header is sought. A header that spans several rows with
 * merged cells is joined into one row.
 */
final class SheetSample implements Sample {
  private final SheetRows source;
  private final long first;

  /**
   * The first line after the sample. {@link #rows} may hold one row beyond it, which was read
   * ahead.
   */
  private final long end;

  private final List<Row> rows = new ArrayList<>();

  SheetSample(SheetRows source, TableOptions options, int size) {
    this.source = source;
    this.first = Objects.requireNonNullElse(options.headerLine, 1L);
    this.end = first + size;
    long widest = 0;
    Row upper = source.next();
    while (upper != null) {
      Row lower = upper.line() < end ? source.next() : null;
      // Only titles may stand above a header, and they have few cells. So two rows are
      // joined only if together they have over twice as many values as any row above them.
      // The joined row may then be joined with the next one too.
      if (lower != null
          && options.columns.isEmpty()
          && lower.filled().count() + upper.filled().count() > 2 * widest
          && isOneHeader(upper, lower)) {
        upper = joined(upper, lower);
        continue;
      }
      if (upper.line() >= first) {
        rows.add(upper);
        widest = Math.max(widest, upper.filled().count());
      }
      upper = lower;
    }
  }

  /** Whether two rows are one header: a name spans both, and another spans several lower names. */
  private boolean isOneHeader(Row upper, Row lower) {
    return !lower.hasNumberOrDate()
        && upper.filled().anyMatch(lower::isMerged)
        && lower.filled().anyMatch(column -> !upper.has(column) && !above(upper, column).isEmpty());
  }

  private Row joined(Row upper, Row lower) {
    IntStream columns = IntStream.range(0, lower.cells().size());
    return new Row(
        lower.line(),
        columns
            .mapToObj(
                at ->
                    lower.has(at)
                        ? (above(upper, at) + " " + lower.cell(at)).strip()
                        : upper.cell(at))
            .toList(),
        false);
  }

  /** The upper row's text over a column, also if that belongs to a merged cell further left. */
  private String above(Row upper, int column) {
    for (SheetRows.Merge merge : source.survey.merges()) {
      if (merge.bottom() == upper.line() && merge.left() <= column && column <= merge.right()) {
        return upper.cell(merge.left());
      }
    }
    return upper.cell(column);
  }

  @Override
  public long first() {
    return first;
  }

  @Override
  public List<Row> rows(char separator) {
    return rows.stream().filter(row -> row.line() < end && row.width() > 0).toList();
  }

  @Override
  public Rows reader(long line, char separator) {
    Iterator<Row> kept = rows.stream().filter(row -> row.line() >= line).iterator();
    return () -> kept.hasNext() ? kept.next() : source.next();
  }
}
