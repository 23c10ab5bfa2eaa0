package io.parley.client.internal.watch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Fits any number of watches into the query of one stream of server-sent events (not a stream of
 * the log), because a user may open only a few of those on a node. If they do not fit as they are,
 * the most similar names are replaced by their common prefix, and the client drops the events that
 * it did not ask for.
 */
public final class StreamQuery {
  /** The most names and prefixes that a node allows in one stream. */
  private static final int MAX_SELECTORS = 64;

  /** Servers refuse long URLs, and their limits differ. */
  private static final int MAX_CHARS = 4000;

  /** A prefix comes right before all that it covers. */
  private static final Comparator<Selector> ORDER =
      Comparator.comparing(Selector::kind)
          .thenComparing(Selector::text)
          .thenComparing(selector -> !selector.isPrefix());

  private StreamQuery() {}

  /** A query that covers all these selectors, of which there is at least one. */
  public static String of(Collection<Selector> wanted) {
    List<Selector> sorted = withoutCovered(wanted);
    // Where to cut the list into groups: between the least similar neighbours first.
    List<Integer> cuts =
        IntStream.range(1, sorted.size())
            .boxed()
            .sorted(Comparator.comparingInt(i -> shared(sorted.get(i - 1), sorted.get(i))))
            .toList();
    // Each try has one group less, and so shorter and wider prefixes. The cuts between kinds come
    // first in the list, and are never given up, because one prefix cannot cover two kinds.
    long kinds = sorted.stream().map(Selector::kind).distinct().count();
    for (int groups = Math.min(MAX_SELECTORS, sorted.size()); ; groups--) {
      String query = query(sorted, cuts.subList(0, groups - 1));
      if (query.length() <= MAX_CHARS || groups == kinds) {
        return query;
      }
    }
  }

  /**
   * Builds the query for the groups between these cuts. The list is sorted, so what a group's first
   * and last selectors have in common is a prefix of all between them.
   */
  private static String query(List<Selector> sorted, List<Integer> cuts) {
    Set<Integer> ends = new TreeSet<>(cuts);
    ends.add(sorted.size());
    List<Selector> groups = new ArrayList<>();
    int start = 0;
    for (int end : ends) {
      Selector first = sorted.get(start);
      String prefix = first.text().substring(0, shared(first, sorted.get(end - 1)));
      groups.add(end - start == 1 ? first : Selector.prefix(first.kind(), prefix));
      start = end;
    }
    return withoutCovered(groups).stream()
        .map(Selector::parameter)
        .collect(Collectors.joining("&"));
  }

  private static List<Selector> withoutCovered(Collection<Selector> selectors) {
    List<Selector> kept = new ArrayList<>();
    for (Selector next : selectors.stream().sorted(ORDER).toList()) {
      if (kept.isEmpty() || !kept.get(kept.size() - 1).covers(next)) {
        kept.add(next);
      }
    }
    return kept;
  }

  /** The length of the common prefix, which splits no surrogate pair; -1 for different kinds. */
  private static int shared(Selector one, Selector other) {
    if (one.kind() != other.kind()) {
      return -1;
    }
    int length = Arrays.mismatch(one.text().toCharArray(), other.text().toCharArray());
    if (length < 0) {
      return one.text().length();
    }
    return length > 0 && Character.isHighSurrogate(one.text().charAt(length - 1))
        ? length - 1
        : length;
  }
}
