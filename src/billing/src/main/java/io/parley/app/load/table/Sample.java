package io.parley.app.load.table;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The first rows of a text or a sheet, in which the header is sought. */
interface Sample {
  interface Rows {
    /** Null at the end. */
    @Nullable Row next() throws IOException;
  }

  /** The number of its first line. */
  long first();

  /** The separator that the file states in a first line such as {@code sep=;}; otherwise null. */
  default @Nullable Character stated() {
    return null;
  }

  /** Fails if a fault cut it short. */
  default void requireWhole() {}

  /** Its rows, up to the first that this separator cannot parse. */
  List<Row> rows(char separator) throws IOException;

  /** Reads the whole table, from a line of the sample on. */
  Rows reader(long line, char separator) throws IOException;
}
