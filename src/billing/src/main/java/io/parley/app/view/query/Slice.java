package io.parley.app.view.query;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The entries and columns of a view that a caller may see, whatever a query asks for.
 *
 * @param keys empty for all entries, also those without a key
 * @param sites empty for all entries, also the cluster's own
 */
public record Slice(Set<String> keys, Set<String> sites, Columns columns) {
  public static final Slice ALL = new Slice(Set.of(), Set.of());

  /** With all columns. */
  public Slice(Set<String> keys, Set<String> sites) {
    this(keys, sites, Columns.ALL);
  }

  /** Whether it has all entries. */
  public boolean isAll() {
    return keys.isEmpty() && sites.isEmpty();
  }

  public boolean has(@Nullable String key, @Nullable String site) {
    return hasKey(key) && hasSite(site);
  }

  public boolean hasKey(@Nullable String key) {
    return keys.isEmpty() || (key != null && keys.contains(key));
  }

  public boolean hasSite(@Nullable String site) {
    return sites.isEmpty() || (site != null && sites.contains(site));
  }
}
