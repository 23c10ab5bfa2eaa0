package io.parley.api.stream;

import java.util.Set;

/**
 * The items of one kind that a stream watches.
 *
 * @param names exact names
 * @param prefixes name prefixes
 */
public record WatchFilter(Watchable kind, Set<String> names, Set<String> prefixes) {
  /** Copies the sets. */
  public WatchFilter {
    names = Set.copyOf(names);
    prefixes = Set.copyOf(prefixes);
  }

  boolean covers(String name) {
    return names.contains(name) || prefixes.stream().anyMatch(name::startsWith);
  }
}
