package io.parley.app.statement.http;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.app.statement.Line;
import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.http.ViewQuery;
import io.parley.app.view.index.Cell;
import io.parley.app.view.index.Sums;
import io.parley.app.view.query.Columns;
import io.parley.app.view.query.QueryParser;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.app.view.query.TotalsQuery;
import io.parley.node.state.EventLog;
import io.parley.replica.EntryFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Splits the line of a key into the items that a request asks for.
 *
 * @param by as in {@link TotalsQuery#by}, without the key
 * @param sites selects by site only
 * @param values those that an item has, which are the ones in {@code shown}
 */
record Breakdown(
    ViewDefinition view, List<Integer> by, Selection sites, Columns shown, List<Measure> values) {

  /** Null comes first. */
  private static final Comparator<List<@Nullable String>> GROUPS =
      (one, other) -> Arrays.compare(one.toArray(String[]::new), other.toArray(String[]::new));

  /** What an item takes in a page besides its texts. */
  private static final int ITEM_BYTES = 128;

  /**
   * The totals of a key, or of a part of its entries.
   *
   * @param group for each of {@link Breakdown#by}; null where the entries have no such value
   */
  record Item(
      @Nullable String key,
      List<@Nullable String> group,
      long entries,
      long credited,
      List<@Nullable String> values) {
    long bytes() {
      return ITEM_BYTES
          + Objects.toString(key, "").length()
          + ViewQuery.chars(group)
          + ViewQuery.chars(values);
    }
  }

  /** The items of so many lines. */
  record Part(List<Item> items, int lines) {}

  /** Reads the parameters {@code by}, {@code site} and {@code missing}. */
  static Breakdown of(ViewDefinition view, Columns shown, Map<String, List<String>> parameters) {
    for (String name : parameters.getOrDefault("missing", List.of())) {
      if (!name.isEmpty() && !name.equals("site")) {
        throw RequestException.invalid("missing: got %s, want site".formatted(Quoted.of(name)));
      }
    }
    Map<String, List<String>> known = new HashMap<>(parameters);
    known.keySet().retainAll(List.of("by", "site", "missing"));
    TotalsQuery query =
        new QueryParser(view, known, new Slice(Set.of(), Set.of(), shown)).totals(EntryFilter.ALL);
    return new Breakdown(
        view,
        query.by().stream().filter(one -> one != Selection.KEY).toList(),
        query.selection(),
        shown,
        shown.values(view));
  }

  /** The items of as many of the first lines as fit a page. The line that fills it is included. */
  Part first(List<Line> lines) {
    List<Item> items = new ArrayList<>();
    int count = 0;
    for (long left = EventLog.PAGE_BYTES; left > 0 && count < lines.size(); count++) {
      for (Item item : items(lines.get(count))) {
        items.add(item);
        left -= item.bytes();
      }
    }
    return new Part(items, count);
  }

  private List<Item> items(Line line) {
    if (by.isEmpty() && !sites.needsSite()) {
      return List.of(
          new Item(
              line.key(),
              List.of(),
              line.entries(),
              line.credited(),
              shown.ofValues(view, line.values())));
    }
    if (line.detail() == Line.Detail.NONE) {
      throw tooDetailed(line, "its line has only the totals; want by=key, and no site");
    }
    // A dimension of 0 or more is a field. The stream and the site have negative numbers.
    if (line.detail() == Line.Detail.STREAMS && by.stream().anyMatch(one -> one >= 0)) {
      throw tooDetailed(line, "its line has no fields; want by=key, or by=key,stream,site");
    }
    Map<List<@Nullable String>, Sums> billed = sums(line, line.groups());
    Map<List<@Nullable String>, Sums> credited = sums(line, line.credits());
    Sums none = new Sums(view.values());
    // A group that has only credits gets an item too.
    credited.keySet().forEach(group -> billed.putIfAbsent(group, none));
    List<Item> items = new ArrayList<>();
    billed.forEach(
        (group, sums) -> {
          Sums credits = credited.getOrDefault(group, none);
          items.add(
              new Item(
                  line.key(),
                  group,
                  sums.count(),
                  credits.count(),
                  shown.ofValues(view, Sums.net(view.values(), sums, credits))));
        });
    return Collections.unmodifiableList(items);
  }

  private Map<List<@Nullable String>, Sums> sums(Line line, List<Cell> cells) {
    Map<List<@Nullable String>, Sums> groups = new TreeMap<>(GROUPS);
    for (Cell cell : cells) {
      if (!sites.matchesSite(cell.site())) {
        continue;
      }
      for (List<@Nullable String> group : groupsOf(cell)) {
        groups.computeIfAbsent(group, first -> new Sums(view.values())).add(cell.sums());
      }
      if (groups.size() > ViewLimits.GROUPS) {
        throw tooDetailed(
            line, "they exceed the %d of a page; want fewer fields".formatted(ViewLimits.GROUPS));
      }
    }
    return groups;
  }

  /** As in totals, entries are in a group for each element of an array. */
  private List<List<@Nullable String>> groupsOf(Cell cell) {
    List<List<@Nullable String>> groups = new ArrayList<>();
    groups.add(new ArrayList<>());
    for (int dimension : by) {
      List<String> texts =
          switch (dimension) {
            case Selection.STREAM -> List.of(cell.stream());
            case Selection.SITE -> Stream.ofNullable(cell.site()).toList();
            default -> cell.fields().get(dimension);
          };
      List<List<@Nullable String>> longer = new ArrayList<>();
      for (List<@Nullable String> group : groups) {
        // Entries without a value still form one group, under null.
        for (int i = 0; i < Math.max(1, texts.size()); i++) {
          List<@Nullable String> next = new ArrayList<>(group);
          next.add(texts.isEmpty() ? null : texts.get(i));
          longer.add(next);
        }
      }
      groups = longer;
    }
    return groups;
  }

  private static RequestException tooDetailed(Line line, String consequence) {
    String key = line.key();
    return RequestException.invalid(
        "by: %s has so many groups that %s"
            .formatted(key == null ? "the empty key" : "key " + Quoted.of(key), consequence));
  }
}
