package io.parley.app.load.read;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Cuts a text into the pieces that become entries. */
interface Splitter {
  /** The next piece; null at the end. */
  @Nullable String next() throws IOException;

  /** Names the piece that was returned or rejected last, such as "line 3". */
  String place();

  /** Whether the text ended within that piece. */
  boolean isUnterminated();
}
