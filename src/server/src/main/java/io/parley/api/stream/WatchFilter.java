package io.parley.api.stream;

import io.parley.node.CellFeed;
import io.parley.replica.CellKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  static Map<CellKind<?>, WatchFilter> byKind(List<WatchFilter> filters) {
    Map<CellKind<?>, WatchFilter> byKind = new LinkedHashMap<>();
    filters.forEach(one -> byKind.put(one.kind.kind(), one));
    return byKind;
  }

  /** Creates a follower that wants what these filters cover. */
  static CellFeed.Follower follower(CellFeed feed, List<WatchFilter> filters) {
    List<CellFeed.Name> ofTheLog = new ArrayList<>();
    for (WatchFilter one : filters) {
      one.ofTheLog().forEach(name -> ofTheLog.add(new CellFeed.Name(one.kind.kind(), name)));
    }
    Map<CellKind<?>, WatchFilter> byKind = byKind(filters);
    return feed.follower(
        name -> {
          WatchFilter one = byKind.get(name.kind());
          return one != null && one.covers(name.text());
        },
        ofTheLog);
  }

  /** The covered names that change with every log entry. */
  List<String> ofTheLog() {
    return kind.ofTheLog().stream().filter(this::covers).toList();
  }

  boolean covers(String name) {
    // The writer asks this for each cell of each commit, so it must not allocate a stream.
    for (String prefix : prefixes) {
      if (name.startsWith(prefix)) {
        return true;
      }
    }
    return names.contains(name);
  }
}
