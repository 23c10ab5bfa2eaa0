package io.parley.app.view.columns;

import io.parley.app.view.Measure;
import io.parley.app.view.aggregate.Aggregate;
import io.parley.app.view.query.Subtotal;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Position;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.util.ArrayUtil;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** The text of each cell's newest row. */
final class LatestAccumulator implements Accumulator {

  /**
   * The longs for each cell in {@link #newest}: its newest row's event time, timestamp and origin's
   * ordinal, which are compared in that order, and at {@link #TEXT} its text's ordinal plus one. A
   * 0 there means that the cell has no row yet.
   */
  private static final int WIDTH = 4;

  private static final int TEXT = 3;

  private final int index;
  private final Dictionary<String> texts;
  private final Dictionary<byte[]> origins;
  private final NumericDocValues times;
  private final NumericDocValues timestamps;
  private final long[] row = new long[WIDTH];
  private long[] newest = new long[0];

  LatestAccumulator(Segment segment, int index) throws IOException {
    this.index = index;
    this.texts =
        new Dictionary<>(segment.sorted(Columns.VALUES.get(index)), BytesRef::utf8ToString);
    this.origins = new Dictionary<>(segment.sorted(Columns.ORIGIN), Columns::copy);
    this.times = segment.numbers(Columns.TIME);
    this.timestamps = segment.numbers(Columns.TIMESTAMP);
  }

  @Override
  public void add(int cell, int doc) throws IOException {
    int text = texts.ordinal(doc);
    if (text >= 0 && times.advanceExact(doc) && timestamps.advanceExact(doc)) {
      int at = cell * WIDTH;
      newest = ArrayUtil.grow(newest, at + WIDTH);
      row[0] = times.longValue();
      row[1] = timestamps.longValue();
      row[2] = origins.ordinal(doc);
      row[TEXT] = text + 1L;
      if (newest[at + TEXT] == 0 || Arrays.compare(row, 0, TEXT, newest, at, at + TEXT) > 0) {
        System.arraycopy(row, 0, newest, at, WIDTH);
      }
    }
  }

  @Override
  public Subtotal.@Nullable Figure take(int cell) throws IOException {
    int at = cell * WIDTH;
    if (at + TEXT >= newest.length || newest[at + TEXT] == 0) {
      return null;
    }
    String text = texts.get((int) newest[at + TEXT] - 1);
    newest[at + TEXT] = 0;
    Key position = Position.of(newest[at], newest[at + 1], origins.get((int) newest[at + 2]));
    Aggregate latest = Measure.Kind.LATEST.aggregate();
    latest.add(List.of(text), () -> position);
    return new Subtotal.Figure(index, latest);
  }
}
