package io.parley.app.load.table;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The lines of a text, including blank ones. */
public interface Lines {
  /** The next line, with its LF unless the text ends in it; null at the end. */
  @Nullable String next() throws IOException;
}
