package io.parley.app.view.index;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.Window;
import io.parley.app.view.columns.Snapshot;
import io.parley.app.view.query.Derivation;
import io.parley.app.view.query.DerivedRows;
import io.parley.app.view.query.Group;
import io.parley.app.view.query.PageToken;
import io.parley.app.view.query.Ranking;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.rows.Bytes;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes one page of a query's totals: it orders and pages the groups, and derives their
 * formulas. {@link GroupScan} reads the figures.
 *
 * <p>A query can have more groups than fit in memory. So each <b>pass</b> over the rows adds up
 * only the next {@link Groups} in order. A simple page needs one pass. A sorted page needs as many
 * as there are groups to rank. Each {@code unique} value takes a further pass of its own.
 */
final class Totals {
  /**
   * A query that needs more groups than it shows adds up so many groups in each pass over the rows.
   */
  private static final int GROUPS_IN_A_PASS = 50_000;

  private final ViewReader reader;
  private final ViewDefinition view;
  private final TotalsQuery query;
  private final Selection selection;
  private final GroupScan scan;
  private final List<Integer> needed;

  Totals(ViewReader reader, TotalsQuery query, ViewReader.ClosedPeriods closed) {
    this.reader = reader;
    this.view = reader.view;
    this.query = query;
    this.needed = query.neededValues();
    this.selection = query.selection();
    this.scan = new GroupScan(reader, query, closed);
  }

  /** Where a page begins: at a time, and perhaps after a group of that time's window. */
  private record Place(long time, @Nullable List<@Nullable String> after) {
    String token() {
      Bytes.Writer out = new Bytes.Writer().fixed(time).natural(after == null ? 0 : 1);
      if (after != null) {
        after.forEach(out::text);
      }
      return PageToken.of(out.toBytes());
    }

    static Place parse(String token, TotalsQuery query) {
      Bytes.Reader in = new Bytes.Reader(PageToken.bytesOf(token));
      try {
        long time = in.fixed();
        List<@Nullable String> after = in.natural() == 0 ? null : new ArrayList<>();
        for (int i = 0; after != null && i < query.by().size(); i++) {
          after.add(in.text());
        }
        if (!in.hasMore() && time >= query.selection().from() && time <= query.selection().to()) {
          return new Place(time, after);
        }
      } catch (BufferUnderflowException | IllegalArgumentException | ArithmeticException e) {
        // A malformed token gets the same error as the token of another query.
      }
      throw PageToken.wrong();
    }
  }

  ResultPage<Total> page(@Nullable String after, int limit) {
    if (!query.sort().isEmpty()) {
      return ranked(new Ranking(query, after, limit));
    }
    Place place = after == null ? new Place(selection.from(), null) : Place.parse(after, query);
    if (place.time() >= selection.to()) {
      return new ResultPage<>(List.of(), null);
    }
    return reader.index.read(snapshot -> inOrder(snapshot, place, limit));
  }

  /** The number of entries by the start of their window. The query must have no {@code by}. */
  Map<Long, Long> countByWindow() {
    Place first = new Place(selection.from(), null);
    Groups groups = reader.index.read(snapshot -> groups(snapshot, first, Integer.MAX_VALUE));
    Map<Long, Long> counts = new HashMap<>();
    groups.sums.forEach((name, sums) -> counts.put(name.start(), sums.count()));
    return counts;
  }

  /**
   * A page in the order of windows and groups. For {@code previous} and {@code running}, the scan
   * begins before the page, and the groups before the page are computed but not shown.
   */
  private ResultPage<Total> inOrder(Snapshot snapshot, Place place, int limit) throws IOException {
    Derivation derivation = query.derivation();
    Window window = query.window();
    Place begin = place;
    if (window != null && derivation.needsWindow()) {
      long earliest =
          derivation.isRunning()
              ? selection.from()
              : derivation.lookBack(view, window, place.time());
      begin = new Place(Math.max(selection.from(), earliest), null);
    }
    long start = scan.startOf(place.time());
    Group.Name after = place.after() == null ? null : new Group.Name(start, place.after());
    // If some groups are computed but not shown, it is unknown how many fill the page. Otherwise
    // one more than the limit is enough, and tells whether there is a next page.
    boolean skips =
        derivation.having().isPresent() || !begin.equals(place) || start < derivation.from();
    List<Group> page = new ArrayList<>();
    Groups groups =
        forEachGroup(
            snapshot,
            begin,
            skips ? GROUPS_IN_A_PASS : limit + 1,
            group -> {
              if (after == null
                  ? group.name().start() >= start
                  : group.name().compareTo(after) > 0) {
                page.add(group);
              }
              return page.size() <= limit;
            });
    // The extra group is removed from the page here. It only tells where the next page begins.
    Place next =
        page.size() > limit ? between(page.get(limit - 1).name(), page.remove(limit).name()) : null;
    return finish(snapshot, groups, page, next == null ? null : next.token());
  }

  private ResultPage<Total> ranked(Ranking ranking) {
    return reader.index.read(
        snapshot -> {
          Groups groups =
              forEachGroup(
                  snapshot,
                  new Place(selection.from(), null),
                  GROUPS_IN_A_PASS,
                  group -> {
                    ranking.offer(group);
                    return true;
                  });
          return finish(snapshot, groups, ranking.page(), ranking.next());
        });
  }

  /**
   * Gives the result's groups to an action until it returns false. It adds up only some at a time,
   * so that its memory does not grow with their number.
   *
   * @return the groups of the last pass
   */
  private Groups forEachGroup(Snapshot snapshot, Place begin, int size, Predicate<Group> action)
      throws IOException {
    DerivedRows derived = new DerivedRows(view, query);
    Place place = begin;
    while (true) {
      Groups groups = groups(snapshot, place, place.equals(begin) ? size : GROUPS_IN_A_PASS);
      List<Group> all = new ArrayList<>();
      groups.sums.forEach((name, sums) -> add(all, name, sums));
      scan.addUnique(snapshot, groups, all, query.decidingValues());
      Map<Long, Group> wholes = wholes(snapshot, groups);
      for (Group group : all) {
        if (derived.complete(group, wholes) && !action.test(group)) {
          return groups;
        }
      }
      Group.Name following = groups.next();
      if (following == null) {
        return groups;
      }
      place = between(groups.sums.lastKey(), following);
    }
  }

  /**
   * The totals of all groups together, by window, for the function {@code total}. Adding up the
   * groups would be wrong, because an entry can be in several, and unique values do not add up.
   */
  private Map<Long, Group> wholes(Snapshot snapshot, Groups groups) throws IOException {
    if (groups.wholes.isEmpty() || groups.sums.isEmpty()) {
      return Map.of();
    }
    List<Group> all = new ArrayList<>();
    groups
        .wholes
        .headMap(groups.sums.lastKey().start(), true)
        .forEach((start, sums) -> add(all, new Group.Name(start, List.of()), sums));
    scan.addUnique(
        snapshot,
        groups.ungrouped(),
        all,
        needed.stream().filter(query.derivation().totalled()::contains).toList());
    return all.stream().collect(Collectors.toMap(one -> one.name().start(), one -> one));
  }

  private void add(List<Group> all, Group.Name name, Sums sums) {
    // Credits can cancel all entries of a group.
    if (sums.count() != 0) {
      Group group = new Group(name, new String[query.derivation().slots()]);
      needed.forEach(index -> group.values()[index] = sums.text(index));
      all.add(group);
    }
  }

  /** Completes a page with the unique values that no order or formula has needed yet. */
  private ResultPage<Total> finish(
      Snapshot snapshot, Groups groups, List<Group> page, @Nullable String next)
      throws IOException {
    List<Integer> rest = new ArrayList<>(needed);
    rest.removeAll(query.decidingValues());
    scan.addUnique(
        snapshot, groups, page.stream().sorted(Comparator.comparing(Group::name)).toList(), rest);
    return new ResultPage<>(totals(page), next);
  }

  private Groups groups(Snapshot snapshot, Place place, int max) throws IOException {
    Groups groups =
        new Groups(view.values(), query, scan.startOf(place.time()), place.after(), max);
    scan.addSums(snapshot, groups);
    return groups;
  }

  private long endOf(long start) {
    Window window = query.window();
    return window == null ? selection.to() : view.end(window, start);
  }

  private List<Total> totals(List<Group> groups) {
    List<Total> totals = new ArrayList<>();
    for (Group group : groups) {
      List<@Nullable String> values = new ArrayList<>();
      query.values().forEach(index -> values.add(group.values()[index]));
      long start = query.window() == null ? selection.from() : group.name().start();
      totals.add(new Total(start, endOf(group.name().start()), group.name().texts(), values));
    }
    return totals;
  }

  /** The place just after a group, given the group that follows it. */
  private Place between(Group.Name last, Group.Name following) {
    // Within a window, the place names the last group. Its time must not precede the query's range,
    // although the first window may, because Place.parse would refuse that.
    return following.start() == last.start()
        ? new Place(Math.max(last.start(), selection.from()), last.texts())
        : new Place(endOf(last.start()), null);
  }
}
