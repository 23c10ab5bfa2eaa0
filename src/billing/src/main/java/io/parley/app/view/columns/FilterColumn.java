package io.parley.app.view.columns;

import io.parley.app.view.query.Filter;
import io.parley.app.view.rows.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.SortedDocValues;
import org.apache.lucene.index.SortedSetDocValues;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/**
 * Reads the column behind one name of a query's filter from a segment. For each document it gives a
 * cheap <b>code</b>, such as an ordinal, and decodes the value only on demand. Equal codes mean
 * equal values, so {@link FilterScan} can cache the filter's result by them.
 */
abstract class FilterColumn {
  /** Stands for a value that fits no code, such as several texts. Its result is not cached. */
  static final long NO_CODE = Long.MAX_VALUE;

  private static final long ABSENT = Long.MIN_VALUE;

  int doc = -1;
  long code;

  /**
   * Opens the column of a name.
   *
   * @param root the name's number in a {@link Filter}. The view's fields come first, then its
   *     values, and then the key, the stream and the site
   */
  static FilterColumn of(Segment segment, Filter filter, int root) throws IOException {
    if (root < Filter.VALUES) {
      return new Sorted(segment, Columns.FIELDS.get(root), bytes -> Columns.reader(bytes).texts());
    }
    if (root >= Filter.KEY) {
      return root == Filter.KEY
          ? new Sorted(segment, Columns.KEY, FilterColumn::text)
          : new Sorted(segment, Columns.SOURCE, bytes -> source(bytes, root));
    }
    int index = root - Filter.VALUES;
    return switch (filter.kinds().get(index)) {
      case SUM, MIN, MAX, AVG -> new Numbers(segment, index);
      case UNIQUE -> new Sets(segment, Columns.VALUES.get(index));
      case COUNT, LATEST -> new Sorted(segment, Columns.VALUES.get(index), FilterColumn::text);
    };
  }

  private static List<String> text(BytesRef bytes) {
    return List.of(bytes.utf8ToString());
  }

  private static List<String> source(BytesRef bytes, int root) {
    Bytes.Reader in = Columns.reader(bytes);
    String stream = in.name();
    return Stream.ofNullable(root == Filter.STREAM ? stream : in.text()).toList();
  }

  /** Starts the column again. Call it before the first document, and before going backwards. */
  final void rewind() throws IOException {
    doc = -1;
    open();
  }

  /** Returns the document's code. */
  final long moveTo(int next) throws IOException {
    if (next != doc) {
      doc = next;
      code = read();
    }
    return code;
  }

  /** The value of the current document, as a formula takes it. */
  final @Nullable Object value() throws IOException {
    return code == ABSENT ? null : decode();
  }

  /** Gets new iterators, because Lucene's doc values only move forwards. */
  abstract void open() throws IOException;

  /** Advances to {@link #doc}, and returns its code, {@link #ABSENT} or {@link #NO_CODE}. */
  abstract long read() throws IOException;

  abstract @Nullable Object decode() throws IOException;

  private static final class Sorted extends FilterColumn {
    private final Segment segment;
    private final String name;
    private final Dictionary<List<String>> texts;
    private SortedDocValues column = DocValues.emptySorted();

    Sorted(Segment segment, String name, Function<BytesRef, List<String>> decoder)
        throws IOException {
      this.segment = segment;
      this.name = name;
      this.texts = new Dictionary<>(segment.sorted(name), decoder);
    }

    @Override
    void open() throws IOException {
      column = segment.sorted(name);
    }

    @Override
    long read() throws IOException {
      return column.advanceExact(doc) ? column.ordValue() : ABSENT;
    }

    @Override
    @Nullable Object decode() throws IOException {
      return Filter.valueOf(texts.get((int) code));
    }
  }

  private static final class Sets extends FilterColumn {
    private final Segment segment;
    private final String name;
    private SortedSetDocValues column = DocValues.emptySortedSet();
    private long[] ordinals = new long[0];

    Sets(Segment segment, String name) {
      this.segment = segment;
      this.name = name;
    }

    @Override
    void open() throws IOException {
      column = DocValues.getSortedSet(segment.reader, name);
    }

    @Override
    long read() throws IOException {
      if (!column.advanceExact(doc)) {
        return ABSENT;
      }
      ordinals = new long[column.docValueCount()];
      for (int i = 0; i < ordinals.length; i++) {
        ordinals[i] = column.nextOrd();
      }
      return ordinals.length == 1 ? ordinals[0] : NO_CODE;
    }

    @Override
    @Nullable Object decode() throws IOException {
      List<String> texts = new ArrayList<>();
      for (long ordinal : ordinals) {
        texts.add(column.lookupOrd(ordinal).utf8ToString());
      }
      return Filter.valueOf(texts);
    }
  }

  private static final class Numbers extends FilterColumn {
    private final Segment segment;
    private final int index;
    private NumericDocValues column = DocValues.emptyNumeric();
    private BinaryDocValues large = DocValues.emptyBinary();

    Numbers(Segment segment, int index) {
      this.segment = segment;
      this.index = index;
    }

    @Override
    void open() throws IOException {
      column = segment.numbers(Columns.VALUES.get(index));
      large = DocValues.getBinary(segment.reader, Columns.LARGE_VALUES.get(index));
    }

    @Override
    long read() throws IOException {
      if (!column.advanceExact(doc)) {
        return ABSENT;
      }
      long stored = column.longValue();
      return stored == Columns.LARGE ? NO_CODE : stored;
    }

    @Override
    Object decode() throws IOException {
      return Columns.number(column.longValue(), large, doc);
    }
  }
}
