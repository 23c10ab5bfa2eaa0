package io.parley.app.view.columns;

import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.query.Extent;
import io.parley.app.view.query.Shape;
import io.parley.app.view.query.Subtotal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.lucene.util.ArrayUtil;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the counted rows of each segment by {@linkplain CellScan cell}. A segment's result is
 * cached until the segment loses a row, so a repeated query reads only new segments. A result that
 * is too large for the cache is not kept, and such a segment is scanned only within the page's
 * extent. For one thread.
 */
public final class Subtotals {

  /**
   * The cache key. It has the number of deleted documents, so a deletion makes a result obsolete.
   */
  private record Name(
      Shape shape, int fields, List<Integer> values, long from, long to, int deleted) {}

  /**
   * A cached result.
   *
   * @param all null if the segment has too many cells to cache
   */
  private record Known(@Nullable List<Subtotal> all) {}

  private final ViewDefinition view;
  private final Shape shape;
  private final List<Integer> values;
  private final Windows windows;
  private final Consumer<Subtotal> target;
  private final Supplier<Extent> extent;

  /**
   * @param values the positions of the view's values to compute
   * @param extent gives the windows and keys that can still be on the page. It may shrink as the
   *     target gets subtotals
   */
  public Subtotals(
      ViewDefinition view,
      Shape shape,
      List<Integer> values,
      Consumer<Subtotal> target,
      Supplier<Extent> extent) {
    this.view = view;
    this.shape = shape;
    this.values = values.stream().filter(this::hasFigure).distinct().sorted().toList();
    this.windows = new Windows(view, shape.window());
    this.target = target;
    this.extent = extent;
  }

  /**
   * Whether a value needs a {@link Subtotal.Figure}. A count does not, because each subtotal has
   * one. Unique values get none, because the numbers of distinct values in two cells cannot be
   * added up.
   */
  private boolean hasFigure(int index) {
    Measure.Kind kind = view.values().get(index).kind();
    return kind != Measure.Kind.COUNT && kind != Measure.Kind.UNIQUE;
  }

  /**
   * Adds the rows from one time up to before another, and tells how many it reads in each segment.
   */
  public void add(Snapshot snapshot, long from, long to, LongConsumer rowsRead) throws IOException {
    TimeRange range = new TimeRange(Math.max(from, extent.get().first()), to);
    for (Segment segment :
        Snapshot.overlapping(
            snapshot.segments, range, Comparator.comparingLong(one -> one.first))) {
      TimeBlocks times = segment.times();
      if (times.first < windows.end(extent.get().last())) {
        // The bounds are part of the cache key. Clipping them to the segment's own times lets
        // all queries that cover the whole segment share one cached result.
        add(segment, Math.max(from, times.first), Math.min(to, times.last + 1), rowsRead);
      }
    }
  }

  private void add(Segment segment, long from, long to, LongConsumer rowsRead) throws IOException {
    Name name =
        new Name(shape, view.fields().size(), values, from, to, segment.reader.numDeletedDocs());
    Known known = segment.budget.sums.get(segment.reader, name, Known.class);
    List<Subtotal> all = known == null ? null : known.all();
    if (all == null) {
      Pass pass = new Pass(segment, new CellScan(segment, view, shape, windows, from, to));
      // An earlier scan has found the whole result too large to cache, so only this page's part is
      // computed.
      if (known != null) {
        pass.narrow();
      }
      rowsRead.accept(pass.scan.run(pass));
      all = pass.take();
      long bytes = pass.whole ? all.stream().mapToLong(Subtotal::bytes).sum() : 0;
      boolean kept = pass.whole && segment.budget.sums.isWorthKeeping(bytes);
      segment.budget.sums.put(segment.reader, name, new Known(kept ? all : null), kept ? bytes : 0);
    }
    all.forEach(target);
  }

  /**
   * One scan of a segment, which counts and accumulates each cell's rows. If the scan has no room
   * for more cells, those so far go to the target, and the scan goes on within the page's extent.
   */
  private final class Pass implements CellScan.Visitor {
    final CellScan scan;
    private final Accumulator[] accumulators;
    private int[] counts = new int[0];

    /**
     * Whether the scan still holds all cells of the segment, so that its result may be cached. That
     * ends once it is narrowed to one page, or has handed some cells over.
     */
    boolean whole = true;

    Pass(Segment segment, CellScan scan) throws IOException {
      this.scan = scan;
      this.accumulators = new Accumulator[values.size()];
      for (int i = 0; i < accumulators.length; i++) {
        int index = values.get(i);
        Measure.Kind kind = view.values().get(index).kind();
        accumulators[i] =
            kind.readsNumbers()
                ? new NumberAccumulator(segment, index, kind)
                : new LatestAccumulator(segment, index);
      }
    }

    @Override
    public void visit(int cell, int doc) throws IOException {
      counts = ArrayUtil.grow(counts, cell + 1);
      counts[cell]++;
      for (Accumulator accumulator : accumulators) {
        accumulator.add(cell, doc);
      }
    }

    @Override
    public void full() throws IOException {
      take().forEach(target);
      narrow();
    }

    void narrow() throws IOException {
      whole = false;
      scan.narrow(extent.get());
    }

    List<Subtotal> take() throws IOException {
      List<Subtotal> all = new ArrayList<>(scan.cells());
      List<Subtotal.Figure> figures = new ArrayList<>();
      for (int cell = 0; cell < scan.cells(); cell++) {
        for (Accumulator accumulator : accumulators) {
          Subtotal.Figure figure = accumulator.take(cell);
          if (figure != null) {
            figures.add(figure);
          }
        }
        all.add(new Subtotal(scan.label(cell), counts[cell], List.copyOf(figures)));
        figures.clear();
        counts[cell] = 0;
      }
      return all;
    }
  }
}
