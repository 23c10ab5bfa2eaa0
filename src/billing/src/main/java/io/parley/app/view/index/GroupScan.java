package io.parley.app.view.index;

import io.parley.app.view.Measure;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.Window;
import io.parley.app.view.columns.Distinct;
import io.parley.app.view.columns.Snapshot;
import io.parley.app.view.columns.Subtotals;
import io.parley.app.view.query.Extent;
import io.parley.app.view.query.Group;
import io.parley.app.view.query.Label;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Shape;
import io.parley.app.view.query.TotalsQuery;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.ErasureCell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the figures of groups for one {@link Totals} query, and enforces its limit on the rows
 * read.
 *
 * <p>The query's range of time has two sorts of parts. A closed period whose rows are no longer
 * complete is read from its statements; see {@link ViewReader.ClosedPeriods}. All other times are
 * read from the index.
 */
final class GroupScan {
  private final ViewReader reader;
  private final ViewReader.ClosedPeriods closed;
  private final ViewDefinition view;
  private final TotalsQuery query;
  private final Selection selection;
  private final Shape shape;
  private final List<Integer> needed;
  private long rowsRead;

  GroupScan(ViewReader reader, TotalsQuery query, ViewReader.ClosedPeriods closed) {
    this.closed = closed;
    this.reader = reader;
    this.view = reader.view;
    this.query = query;
    this.needed = query.neededValues();
    this.selection = query.selection();
    String key = selection.key();
    this.shape =
        new Shape(
            RowSearch.match(selection),
            query.window(),
            selection.needsKey() || query.by().contains(Selection.KEY),
            Stream.of(query.by(), selection.fields().keySet(), selection.missing())
                .flatMap(Collection::stream)
                // Negative numbers stand for the key, stream and site, which are no fields.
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

  /**
   * Fills in some groups' {@code unique} values, among those at the given positions.
   *
   * @param some the groups, in the order of their names
   */
  void addUnique(Snapshot snapshot, Groups groups, List<Group> some, List<Integer> values)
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

  /** The start of the query's window that has this time. */
  long startOf(long time) {
    Window window = query.window();
    return window == null ? Label.ALWAYS : view.start(window, time);
  }

  /**
   * Divides the query's range: {@code period} gets the start of each closed period within the
   * wanted extent, and {@code open} gets the times between closed periods.
   */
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

  /** Adds all selected rows and closed periods to the sums of their groups. */
  void addSums(Snapshot snapshot, Groups groups) throws IOException {
    Subtotals subtotals =
        new Subtotals(
            view,
            shape,
            needed,
            subtotal -> groups.add(subtotal.label(), sums -> sums.add(subtotal)),
            groups::extent);
    read(
        groups::extent,
        (from, to) -> subtotals.add(snapshot, from, to, this::count),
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
                  // A statement's sums do not have the distinct texts, so only rows can add any.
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
    if (rowsRead > ViewLimits.ROWS_READ) {
      throw new InvalidInputException(
          "The query reads more than %s rows, which is the limit. Narrow it with from and to"
              .formatted(ViewLimits.ROWS_READ));
    }
  }
}
