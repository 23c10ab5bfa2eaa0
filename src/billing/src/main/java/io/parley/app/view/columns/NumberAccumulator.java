package io.parley.app.view.columns;

import io.parley.app.view.Measure;
import io.parley.app.view.aggregate.NumberAggregate;
import io.parley.app.view.query.Subtotal;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.NumericDocValues;
import org.jspecify.annotations.Nullable;

/**
 * Computes a {@link NumberAggregate} for each cell. Numbers with the same scale as their cell's
 * first number are combined as unscaled longs, without allocation. All others go into a {@link
 * BigDecimal}, and the two parts are combined at the end.
 */
final class NumberAccumulator implements Accumulator {
  /** A small number can be added to a sum below this without an overflow. */
  private static final long MAX_SUM = 1L << 62;

  private final int index;
  private final Measure.Kind kind;
  private final NumberAggregate operation;
  private final NumericDocValues column;
  private final BinaryDocValues largeColumn;
  private long[] unscaled = new long[0];
  private int[] counts = new int[0];

  /** For each cell, the scale plus one, or 0 while the cell has no small number. */
  private byte[] scales = new byte[0];

  /** For each cell, the result of the numbers that did not fit {@link #unscaled}. */
  private @Nullable BigDecimal[] rest = new BigDecimal[0];

  NumberAccumulator(Segment segment, int index, Measure.Kind kind) throws IOException {
    this.index = index;
    this.kind = kind;
    this.operation = (NumberAggregate) kind.aggregate();
    this.column = segment.numbers(Columns.VALUES.get(index));
    this.largeColumn = DocValues.getBinary(segment.reader, Columns.LARGE_VALUES.get(index));
  }

  @Override
  public void add(int cell, int doc) throws IOException {
    if (!column.advanceExact(doc)) {
      return;
    }
    if (cell >= scales.length) {
      scales = Arrays.copyOf(scales, 2 * (cell + 1));
      unscaled = Arrays.copyOf(unscaled, scales.length);
      rest = Arrays.copyOf(rest, scales.length);
      counts = Arrays.copyOf(counts, scales.length);
    }
    counts[cell]++;
    long code = column.longValue();
    int scale = (int) (code & Columns.LARGE);
    long value = code >> Columns.SCALE_BITS;
    if (scale == Columns.LARGE) {
      addToRest(cell, Columns.number(code, largeColumn, doc));
    } else if (scales[cell] == 0) {
      scales[cell] = (byte) (scale + 1);
      unscaled[cell] = value;
    } else if (scales[cell] == scale + 1 && Math.abs(unscaled[cell]) < MAX_SUM) {
      unscaled[cell] = operation.apply(unscaled[cell], value);
    } else {
      addToRest(cell, BigDecimal.valueOf(value, scale));
    }
  }

  private void addToRest(int cell, BigDecimal number) {
    BigDecimal before = rest[cell];
    rest[cell] = before == null ? number : operation.apply(before, number);
  }

  @Override
  public Subtotal.@Nullable Figure take(int cell) {
    if (cell >= scales.length) {
      return null;
    }
    if (scales[cell] != 0) {
      addToRest(cell, BigDecimal.valueOf(unscaled[cell], scales[cell] - 1));
    }
    BigDecimal number = rest[cell];
    scales[cell] = 0;
    rest[cell] = null;
    if (number == null) {
      return null;
    }
    NumberAggregate all = (NumberAggregate) kind.aggregate();
    all.add(number, counts[cell]);
    counts[cell] = 0;
    return new Subtotal.Figure(index, all);
  }
}
