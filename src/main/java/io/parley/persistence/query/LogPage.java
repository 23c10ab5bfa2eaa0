package io.parley.persistence.query;

import io.parley.replica.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Entries in log order.
 *
 * @param more whether others follow the last one now
 * @param passed where a long search has stopped; null if the page ends with its last entry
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
