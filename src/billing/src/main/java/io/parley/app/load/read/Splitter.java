package io.parley.app.load.read;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Cuts a text into the pieces that become entries. */
interface Splitter {
  /** The next piece; null at the end. */
  @Nullable String next() throws IOException;

  /** Names the piece that was returned or rejected last, such as "line 3". */
  String place();

  /** Whether the text ended within that piece. */
  boolean isUnterminated();

  /** The columns of that piece that are numbers or dates already, and need no conversion. */
  default Set<String> typed() {
    return Set.of();
  }

  /**
   * Whether that piece is only a part of a record, as is each line of an order with {@code
   * --lines}.
   */
  default boolean isPart() {
    return false;
  }

  /**
   * Returns the id of that piece. A splitter whose pieces may share an id tells them apart here.
   *
   * @param id the id that the values of {@code fields} give the piece
   */
  default String id(String id, List<String> fields) {
    return id;
  }
}
