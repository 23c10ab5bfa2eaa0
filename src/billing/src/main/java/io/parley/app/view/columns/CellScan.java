package io.parley.app.view.columns;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.query.Extent;
import io.parley.app.view.query.Filter;
import io.parley.app.view.query.Label;
import io.parley.app.view.query.Shape;
import io.parley.app.view.rows.Bytes;
import io.parley.merkle.Hash;
import io.parley.replica.ErasureCell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/**
 * Passes over the counted rows of one Lucene segment, and tells a visitor each row's cell. A
 * <b>cell</b> is a set of rows that share their window, stream, site, and the key and fields of the
 * query's {@link Shape}.
 *
 * <p>To avoid an object for each row, a cell is a tuple of column ordinals, which a {@link
 * CellTable} numbers. Texts are decoded only once for each cell, in {@link #label}.
 */
final class CellScan {
  /** With this many cells, the visitor must take its results, and the numbering starts again. */
  static final int MAX_CELLS = 65_536;

  /**
   * The index of the source, which is the stream and site, in a cell's tuple. The tuple has the
   * high and the low half of its window's start, then the source, the key, and one ordinal for each
   * field.
   */
  private static final int SOURCE = 2;

  /**
   * The sign bit, which is set in the source's ordinal for rows on which the filter has thrown.
   * Those rows thus get a cell of their own.
   */
  private static final int FAILED = Integer.MIN_VALUE;

  private static final int KEY = 3;
  private static final int FIELDS = 4;

  /** Gets the rows in ascending order. */
  interface Visitor {
    /** A new cell has the next number. */
    void visit(int cell, int doc) throws IOException;

    /** The scan is full, and is about to number its cells from 0 again. */
    void full() throws IOException;
  }

  private record Source(String stream, @Nullable String site) {}

  private final Segment segment;
  private final Shape shape;
  private final Windows windows;
  private final TimeRange range;
  private final Dictionary<Source> sources;
  private final Dictionary<String> keys;
  private final List<Dictionary<List<String>>> fields = new ArrayList<>();
  private final List<List<String>> noFields;

  /** By a key's ordinal, the erasures of that key whose rows the index has yet to delete. */
  private final Dictionary<List<ErasureCell>> erasures;

  /** The ordinals of the keys that are known to have no such erasure. */
  private final BitSet unmaskedKeys = new BitSet();

  private final CellTable cells;
  private final @Nullable FilterScan filter;

  /** By cell, the first error of the filter. */
  private final Map<Integer, String> failures = new HashMap<>();

  /**
   * The range of windows and keys that the requested page of totals can use; see {@link #narrow}.
   */
  private Extent extent = Extent.ALL;

  /**
   * The least key ordinal in the extent's first window, as {@link #lastKey} is the greatest in its
   * last. A row without a key has -1.
   */
  private int firstKey = -1;

  private int lastKey = Integer.MAX_VALUE;
  private long rows;

  CellScan(Segment segment, ViewDefinition view, Shape shape, Windows windows, long from, long to)
      throws IOException {
    this.segment = segment;
    this.shape = shape;
    this.windows = windows;
    this.range = new TimeRange(from, to);
    this.sources = new Dictionary<>(segment.sorted(Columns.SOURCE), CellScan::source);
    this.keys = new Dictionary<>(segment.sorted(Columns.KEY), BytesRef::utf8ToString);
    this.erasures = new Dictionary<>(segment.sorted(Columns.KEY), key -> erasuresOf(shape, key));
    for (int index : shape.fields()) {
      fields.add(
          new Dictionary<>(
              segment.sorted(Columns.FIELDS.get(index)), texts -> Columns.reader(texts).texts()));
    }
    this.noFields = Collections.nCopies(view.fields().size(), List.of());
    this.cells = new CellTable(FIELDS + fields.size());
    Filter wanted = shape.match().filter();
    this.filter = wanted == null ? null : new FilterScan(segment, wanted);
  }

  private static Source source(BytesRef bytes) {
    Bytes.Reader in = Columns.reader(bytes);
    return new Source(in.name(), in.text());
  }

  private static List<ErasureCell> erasuresOf(Shape shape, BytesRef key) {
    Hash target = ErasureCell.hashOf(key.utf8ToString());
    return shape.masked().stream().filter(one -> one.target().equals(target)).toList();
  }

  /** Whether the row's key is being erased, although the row has not been deleted yet. */
  private boolean isErased(int doc, NumericDocValues timestamps) throws IOException {
    int key = shape.masked().isEmpty() ? -1 : erasures.ordinal(doc);
    if (key < 0 || unmaskedKeys.get(key) || !timestamps.advanceExact(doc)) {
      return false;
    }
    unmaskedKeys.set(key, erasures.get(key).isEmpty());
    String stream = sources.get(sources.ordinal(doc)).stream();
    long timestamp = timestamps.longValue();
    return erasures.get(key).stream().anyMatch(one -> one.coversKeyAt(stream, timestamp));
  }

  /** Skips all further rows outside an extent, because the page has no use for them. */
  void narrow(Extent wanted) throws IOException {
    extent = wanted;
    range.from = Math.max(range.from, wanted.first());
    range.to = Math.min(range.to, windows.end(wanted.last()));
    String first = wanted.firstKey();
    String last = wanted.lastKey();
    firstKey = first != null && sortsAsBytes(first) ? keys.ceiling(first) : -1;
    lastKey = last != null && sortsAsBytes(last) ? keys.ceiling(last) : Integer.MAX_VALUE;
  }

  /**
   * Whether a key can bound the ordinals. Groups are sorted as Java strings, but ordinals by UTF-8
   * bytes, and the two orders can differ from the surrogates on. Without a bound, the scan merely
   * reads more rows.
   */
  private static boolean sortsAsBytes(String text) {
    return text.chars().allMatch(one -> one < Character.MIN_SURROGATE);
  }

  /** Runs the scan, and returns how many rows it has read. */
  long run(Visitor visitor) throws IOException {
    NumericDocValues kinds = segment.numbers(Columns.KIND);
    NumericDocValues timestamps = segment.numbers(Columns.TIMESTAMP);
    int[] tuple = new int[FIELDS + fields.size()];
    segment.forEach(
        segment.matching(shape.match()),
        0,
        segment.reader.maxDoc(),
        range,
        windows,
        (doc, time) -> {
          rows++;
          if (kinds.advanceExact(doc)
              && kinds.longValue() == Kind.COUNTED.code
              && !isErased(doc, timestamps)) {
            visit(doc, time, tuple, visitor);
          }
        });
    return rows;
  }

  private void visit(int doc, long time, int[] tuple, Visitor visitor) throws IOException {
    FilterScan.Outcome outcome = filter == null ? FilterScan.Outcome.PASSED : filter.test(doc);
    if (outcome == FilterScan.Outcome.SKIPPED || !read(doc, time, tuple)) {
      return;
    }
    if (filter != null && outcome == FilterScan.Outcome.FAILED) {
      // The result is cached for all callers, and an error can quote a row's values. So the error
      // goes into the cell's label, and is thrown only for a caller who may read that cell.
      tuple[SOURCE] |= FAILED;
      failures.putIfAbsent(cells.add(tuple), filter.failure());
    }
    visitor.visit(cells.add(tuple), doc);
    if (cells.size() == MAX_CELLS) {
      visitor.full();
      cells.clear();
      failures.clear();
    }
  }

  /** Fills in the tuple of a row's cell. Returns false if the row is outside the extent. */
  private boolean read(int doc, long time, int[] tuple) throws IOException {
    long start = windows.start(time);
    int key = shape.hasKey() ? keys.ordinal(doc) : -1;
    if ((key < firstKey && start == extent.first()) || (key > lastKey && start == extent.last())) {
      return false;
    }
    tuple[0] = (int) (start >>> Integer.SIZE);
    tuple[1] = (int) start;
    tuple[SOURCE] = sources.ordinal(doc);
    tuple[KEY] = key;
    for (int i = FIELDS; i < tuple.length; i++) {
      tuple[i] = fields.get(i - FIELDS).ordinal(doc);
    }
    return true;
  }

  int cells() {
    return cells.size();
  }

  Label label(int cell) throws IOException {
    Source source = sources.get(cells.get(cell, SOURCE) & ~FAILED);
    int key = cells.get(cell, KEY);
    List<List<String>> texts = fields.isEmpty() ? noFields : new ArrayList<>(noFields);
    for (int i = 0; i < fields.size(); i++) {
      // A row lacks the fields that the view has got since it was written.
      int ordinal = cells.get(cell, FIELDS + i);
      texts.set(shape.fields().get(i), ordinal < 0 ? List.of() : fields.get(i).get(ordinal));
    }
    return new Label(
        ((long) cells.get(cell, 0) << Integer.SIZE) | Integer.toUnsignedLong(cells.get(cell, 1)),
        source.stream(),
        source.site(),
        key < 0 ? null : keys.get(key),
        texts,
        failures.get(cell));
  }
}
