package io.parley.app.view.index;

import io.parley.app.view.Measure;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.Window;
import io.parley.app.view.columns.Distinct;
import io.parley.app.view.columns.Snapshot;
import io.parley.app.view.columns.Subtotals;
import io.parley.app.view.query.Derivation;
import io.parley.app.view.query.DerivedRows;
import io.parley.app.view.query.Extent;
import io.parley.app.view.query.Group;
import io.parley.app.view.query.Label;
import io.parley.app.view.query.PageToken;
import io.parley.app.view.query.Ranking;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Shape;
import io.parley.app.view.query.Subtotal;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.rows.Bytes;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.ErasureCell;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes one page of totals. One pass finds its groups and sums, and another each unique value.
 */
final class Totals {
  /**
   * A query that needs more groups than it shows adds up so many groups in each pass over the rows.
   */
  private static final int GROUPS_IN_A_PASS = 50_000;

  private final ViewReader reader;
  private final ViewReader.ClosedPeriods closed;
  private final ViewDefinition view;
  private final TotalsQuery query;
  private final Selection selection;
  private final Shape shape;
  private final List<Integer> needed;
  private long rowsRead;

  Totals(ViewReader reader, TotalsQuery query, ViewReader.ClosedPeriods closed) {
    this.closed = closed;
    this.reader = reader;
    this.view = reader.view;
    this.query = query;
    this.needed = query.neededValues();
    this.selection = query.selection();
    String key = selection.key();
    this.shape =
        new Shape(
            ViewReader.match(selection),
            query.window(),
            selection.needsKey() || query.by().contains(Selection.KEY),
            Stream.of(query.by(), selection.fields().keySet(), selection.missing())
                .flatMap(Collection::stream)
                .filter(index -> index >= 0)
                .distinct()
                .sorted()
                .toList(),
            reader.masked.stream()
                .filter(one -> key == null || ErasureCell.hashOf(key).equals(one.target()))
                .toList());
  }

  /** Reads the rows from one time up to before another. */
  @FunctionalInterface
  private interface Range {
    void read(long from, long to) throws IOException;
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
        // As for one of another query.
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

  /** For a query without groups. */
  Map<Long, Long> countByWindow() {
    Place first = new Place(selection.from(), null);
    Groups groups = reader.index.read(snapshot -> groups(snapshot, first, Integer.MAX_VALUE));
    Map<Long, Long> counts = new HashMap<>();
    groups.sums.forEach((name, sums) -> counts.put(name.start(), sums.count()));
    return counts;
  }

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
    long start = startOf(place.time());
    Group.Name after = place.after() == null ? null : new Group.Name(start, place.after());
    boolean skips =
        derivation.having().isPresent() || !begin.equals(place) || start < derivation.from();
    List<Group> page = new ArrayList<>();
    Groups groups =
        scan(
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
    Place next =
        page.size() > limit ? between(page.get(limit - 1).name(), page.remove(limit).name()) : null;
    return finish(snapshot, groups, page, next == null ? null : next.token());
  }

  private ResultPage<Total> ranked(Ranking ranking) {
    return reader.index.read(
        snapshot -> {
          Groups groups =
              scan(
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
  private Groups scan(Snapshot snapshot, Place begin, int size, Predicate<Group> action)
      throws IOException {
    DerivedRows derived = new DerivedRows(view, query);
    Place place = begin;
    while (true) {
      Groups groups = groups(snapshot, place, place.equals(begin) ? size : GROUPS_IN_A_PASS);
      List<Group> all = new ArrayList<>();
      groups.sums.forEach((name, sums) -> add(all, name, sums));
      addUnique(snapshot, groups, all, query.decidingValues());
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

  /** The groups do not add up to these if they are an array's elements, or have unique values. */
  private Map<Long, Group> wholes(Snapshot snapshot, Groups groups) throws IOException {
    if (groups.wholes.isEmpty() || groups.sums.isEmpty()) {
      return Map.of();
    }
    List<Group> all = new ArrayList<>();
    groups
        .wholes
        .headMap(groups.sums.lastKey().start(), true)
        .forEach((start, sums) -> add(all, new Group.Name(start, List.of()), sums));
    addUnique(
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

  /** The unique values that are only shown are counted for the page alone. */
  private ResultPage<Total> finish(
      Snapshot snapshot, Groups groups, List<Group> page, @Nullable String next)
      throws IOException {
    List<Integer> rest = new ArrayList<>(needed);
    rest.removeAll(query.decidingValues());
    addUnique(
        snapshot, groups, page.stream().sorted(Comparator.comparing(Group::name)).toList(), rest);
    return new ResultPage<>(totals(page), next);
  }

  private Groups groups(Snapshot snapshot, Place place, int max) throws IOException {
    Groups groups = new Groups(view.values(), query, startOf(place.time()), place.after(), max);
    addSums(snapshot, groups);
    return groups;
  }

  /**
   * Fills in those of some values that are unique.
   *
   * @param some in the order of their names
   */
  private void addUnique(Snapshot snapshot, Groups groups, List<Group> some, List<Integer> values)
      throws IOException {
    for (int index : new TreeSet<>(values)) {
      if (view.values().get(index).kind() == Measure.Kind.UNIQUE && !some.isEmpty()) {
        List<@Nullable String> counts =
            countUnique(snapshot, groups, some.stream().map(Group::name).toList(), index);
        for (int i = 0; i < some.size(); i++) {
          some.get(i).values()[index] = counts.get(i);
        }
      }
    }
  }

  private long startOf(long time) {
    Window window = query.window();
    return window == null ? Label.ALWAYS : view.start(window, time);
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

  private Place between(Group.Name last, Group.Name following) {
    return following.start() == last.start()
        ? new Place(Math.max(last.start(), selection.from()), last.texts())
        : new Place(endOf(last.start()), null);
  }

  /** Passes over the selected times: the closed periods that are wanted, and the rest. */
  private void read(Supplier<Extent> wanted, Range open, LongConsumer period) throws IOException {
    long at = selection.from();
    for (Map.Entry<Long, Long> one : closed.periods().subMap(at, selection.to()).entrySet()) {
      if (at < one.getKey()) {
        open.read(at, one.getKey());
      }
      long start = startOf(one.getKey());
      if (start >= wanted.get().first() && start <= wanted.get().last()) {
        period.accept(one.getKey());
      }
      at = one.getValue();
    }
    if (at < selection.to()) {
      open.read(at, selection.to());
    }
  }

  private void addSums(Snapshot snapshot, Groups groups) throws IOException {
    Subtotals subtotals =
        new Subtotals(
            view,
            shape,
            needed,
            new Subtotals.Target() {
              @Override
              public void add(Subtotal subtotal) {
                groups.add(subtotal.label(), sums -> sums.add(subtotal));
              }

              @Override
              public Extent extent() {
                return groups.extent();
              }

              @Override
              public void count(long rows) {
                Totals.this.count(rows);
              }
            });
    read(
        groups::extent,
        (from, to) -> subtotals.add(snapshot, from, to),
        period -> {
          long start = startOf(period);
          closed
              .source()
              .read(
                  period,
                  cell -> {
                    count(1);
                    Label label =
                        new Label(
                            start,
                            cell.stream(),
                            cell.site(),
                            cell.key(),
                            Reading.padded(cell.fields(), view.fields().size()));
                    if (reader.selects(selection, label, List.of())) {
                      groups.add(label, sums -> sums.add(cell.sums()));
                    }
                  },
                  selected(row -> groups.add(row.label(start), sums -> sums.add(row))));
        });
  }

  /** Applies the filter to rows that no scan has tested. */
  private Consumer<ViewRow> selected(Consumer<ViewRow> action) {
    return row -> {
      if (!reader.isErased(row)
          && reader.selects(selection, row.label(Label.ALWAYS), row.reading().values())) {
        action.accept(row);
      }
    };
  }

  /** Groups that have too many values together are counted in halves. */
  private List<@Nullable String> countUnique(
      Snapshot snapshot, Groups groups, List<Group.Name> names, int index) throws IOException {
    List<@Nullable String> counts = new ArrayList<>();
    try {
      Distinct distinct = distinct(snapshot, groups, names, index);
      for (int group = 0; group < names.size(); group++) {
        OptionalInt count = distinct.count(group);
        counts.add(count.isPresent() ? Integer.toString(count.getAsInt()) : null);
      }
    } catch (Distinct.FullException e) {
      if (names.size() == 1) {
        throw new InvalidInputException(
            ("A group has more than %d unique values, which is the limit. Ask for a shorter window,"
                    + " or leave the value out with the parameter values")
                .formatted(ViewLimits.UNIQUE),
            e);
      }
      int half = names.size() / 2;
      counts.addAll(countUnique(snapshot, groups, names.subList(0, half), index));
      counts.addAll(countUnique(snapshot, groups, names.subList(half, names.size()), index));
    }
    return counts;
  }

  private Distinct distinct(Snapshot snapshot, Groups groups, List<Group.Name> names, int index)
      throws IOException {
    Map<Group.Name, Integer> numbers = new HashMap<>();
    names.forEach(name -> numbers.put(name, numbers.size()));
    Function<Label, int[]> groupsOf =
        label -> {
          IntStream.Builder found = IntStream.builder();
          groups.forEachName(label, name -> found.add(numbers.getOrDefault(name, -1)));
          return found.build().filter(number -> number >= 0).toArray();
        };
    Distinct distinct = new Distinct(view, index, names.size());
    Extent extent = groups.extent(names.get(0), names.get(names.size() - 1));
    read(
        () -> extent,
        (from, to) -> count(distinct.add(snapshot, shape, from, to, extent, groupsOf)),
        period -> {
          long start = startOf(period);
          closed
              .source()
              .read(
                  period,
                  cell -> {},
                  selected(
                      row -> {
                        for (int group : groupsOf.apply(row.label(start))) {
                          distinct.add(group, row.reading().values().get(index));
                        }
                      }));
        });
    return distinct;
  }

  private void count(long rows) {
    rowsRead += rows;
    ViewReader.requireWithinLimit(rowsRead);
  }
}
