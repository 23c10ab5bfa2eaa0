package io.parley.persistence.query;

import io.parley.replica.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of entries, in the order in which they were asked for.
 *
 * @param more whether further entries follow in the state that was read
 * @param passed the last entry that a {@link LogSieve} examined, if it gave up before the page was
 *     full. The next page continues after this position. Null if the next page continues after the
 *     last of {@code entries}
 */
public record LogPage(List<Entry> entries, boolean more, @Nullable LogPosition passed) {
  /** Copies the list. */
  public LogPage {
    entries = List.copyOf(entries);
  }

  /** A page that ends with its last entry. */
  public LogPage(List<Entry> entries, boolean more) {
    this(entries, more, null);
  }
}
