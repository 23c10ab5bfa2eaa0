package io.parley.app.view.columns;

import io.parley.app.view.ViewLimits;
import io.parley.app.view.rows.Bytes;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.util.BytesRef;

/** The fields of a view's documents. A <b>column</b> is a field with doc values. */
final class Columns {
  /** The stored bytes, from which a row or a trace is decoded. */
  static final String CONTENT = "content";

  /** The stored words of a row, which are needed when the row changes and is written again. */
  static final String WORDS = "storedWords";

  /** The term that no other document has. */
  static final String NAME = "name";

  static final String TERMS = "terms";

  /** A point with the first 64 bits of an identity. */
  static final String IDENTITY = "identity";

  static final String KIND = "kind";
  static final String TIME = "time";
  static final String TIMESTAMP = "timestamp";
  static final String VERSION = "version";
  static final String ORIGIN = "origin";

  /** The stream and the site. */
  static final String SOURCE = "source";

  static final String KEY = "key";

  /** One column for each of a view's fields, with the field's whole list of texts as one value. */
  static final List<String> FIELDS = numbered("field", ViewLimits.FIELDS);

  static final List<String> VALUES = numbered("value", ViewLimits.VALUES);

  /** The numbers that do not fit a long, as text. */
  static final List<String> LARGE_VALUES = numbered("large", ViewLimits.VALUES);

  /** A number's column has its unscaled value above this many bits, which hold its scale. */
  static final int SCALE_BITS = 6;

  /** Stands in place of the scale of a number that is among the {@link #LARGE_VALUES}. */
  static final int LARGE = (1 << SCALE_BITS) - 1;

  /**
   * The most digits of an unscaled value in a column. 10^17 is below 2^57, so it fits a long beside
   * its sign and the {@link #SCALE_BITS}.
   */
  static final int SMALL_DIGITS = 17;

  private Columns() {}

  private static List<String> numbered(String name, int count) {
    return IntStream.range(0, count).mapToObj(i -> name + i).toList();
  }

  /** Decodes the number of a document, from its code or its column of large values. */
  static BigDecimal number(long code, BinaryDocValues large, int doc) throws IOException {
    int scale = (int) (code & LARGE);
    return scale == LARGE && large.advanceExact(doc)
        ? new BigDecimal(large.binaryValue().utf8ToString())
        : BigDecimal.valueOf(code >> SCALE_BITS, scale);
  }

  static Bytes.Reader reader(BytesRef bytes) {
    return new Bytes.Reader(copy(bytes));
  }

  static byte[] copy(BytesRef bytes) {
    return Arrays.copyOfRange(bytes.bytes, bytes.offset, bytes.offset + bytes.length);
  }
}
