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

  /** Whether that piece is one line of a record. */
  default boolean isPart() {
    return false;
  }

  /** The id of that piece, given the one that these fields of it make. */
  default String id(String id, List<String> fields) {
    return id;
  }
}
