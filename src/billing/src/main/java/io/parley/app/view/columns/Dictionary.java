package io.parley.app.view.columns;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.lucene.index.SortedDocValues;
import org.apache.lucene.util.BytesRef;

/** Decodes the values of a sorted column by their ordinals, each only once. */
final class Dictionary<T> {
  /** After this many single lookups, it is cheaper to read a small dictionary in order. */
  private static final int LOOKUPS = 64;

  /**
   * The most decoded values in memory. A column with more is never read whole, and its cache is
   * emptied when it is full.
   */
  private static final int MAX_KEPT = 16_384;

  private final SortedDocValues column;
  private final Function<BytesRef, T> decoder;
  private final Map<Integer, T> decoded = new HashMap<>();

  Dictionary(SortedDocValues column, Function<BytesRef, T> decoder) {
    this.column = column;
    this.decoder = decoder;
  }

  /** The ordinal of a document's value, or -1 if it has none. The documents must ascend. */
  int ordinal(int doc) throws IOException {
    return column.advanceExact(doc) ? column.ordValue() : -1;
  }

  T get(int ordinal) throws IOException {
    T value = decoded.get(ordinal);
    if (value != null) {
      return value;
    }
    if (decoded.size() == LOOKUPS && column.getValueCount() <= MAX_KEPT) {
      for (int each = 0; each < column.getValueCount(); each++) {
        decoded.put(each, decoder.apply(column.lookupOrd(each)));
      }
    } else if (decoded.size() > MAX_KEPT) {
      decoded.clear();
    }
    value = decoder.apply(column.lookupOrd(ordinal));
    decoded.put(ordinal, value);
    return value;
  }

  /** The ordinal of a text, or else that of the first value after it. */
  int ceiling(String text) throws IOException {
    int at = column.lookupTerm(new BytesRef(text));
    return at < 0 ? -at - 1 : at;
  }
}
