package io.parley.view.index;

import io.parley.crdt.InvalidInputException;
import io.parley.view.Measure;
import io.parley.view.ViewLimits;
import io.parley.view.query.Selection;
import io.parley.view.query.Total;
import io.parley.view.query.TotalsQuery;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The first groups of one window. It drops later ones, so its memory is that of one page. */
final class Groups {
  private static final Comparator<@Nullable String> TEXTS =
      Comparator.nullsFirst(Comparator.naturalOrder());

  private static final class Group {
    final Sums sums;
    final Map<Integer, Set<Key>> distinct = new HashMap<>();

    Group(List<Measure> measures) {
      sums = new Sums(measures);
    }
  }

  private final List<Measure> measures;
  private final TotalsQuery query;
  private final List<Integer> unique;
  private final @Nullable List<@Nullable String> after;
  private final int max;
  private final TreeMap<List<@Nullable String>, Group> groups = new TreeMap<>(Groups::compare);
  private int distinct;

  /** The least group that was dropped. */
  private @Nullable List<@Nullable String> dropped;

  /**
   * @param after the last group of the page before
   */
  Groups(
      List<Measure> measures, TotalsQuery query, @Nullable List<@Nullable String> after, int max) {
    this.measures = measures;
    this.query = query;
    this.unique =
        query.values().stream().filter(i -> measures.get(i).kind() == Measure.Kind.UNIQUE).toList();
    this.after = after;
    this.max = max;
  }

  private static int compare(List<@Nullable String> one, List<@Nullable String> other) {
    for (int i = 0; i < one.size(); i++) {
      int order = TEXTS.compare(one.get(i), other.get(i));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  void add(Cell cell) {
    forEach(
        cell.stream(),
        cell.site(),
        cell.key(),
        cell.fields(),
        group -> group.sums.add(cell.sums()));
  }

  void add(ViewRow row) {
    forEach(
        row.stream(),
        row.site(),
        row.reading().key(),
        row.reading().fields(),
        group -> add(group, row));
    while (distinct > ViewLimits.DISTINCT) {
      if (groups.size() == 1) {
        throw new InvalidInputException(
            ("A group has more than %d unique values, which is the limit. Ask for a shorter window,"
                    + " or leave the value out with the parameter values")
                .formatted(ViewLimits.DISTINCT));
      }
      dropLast();
    }
  }

  private void add(Group group, ViewRow row) {
    group.sums.add(row);
    for (int index : unique) {
      Set<Key> seen = group.distinct.computeIfAbsent(index, first -> new HashSet<>());
      for (String value : row.reading().values().get(index)) {
        distinct += seen.add(new Bytes.Writer().text(value).toHash(Keys.LONG_HASH)) ? 1 : 0;
      }
    }
  }

  /** An entry is in a group for each element of an array, unless the query names one. */
  private void forEach(
      String stream,
      @Nullable String site,
      @Nullable String key,
      List<List<String>> fields,
      Consumer<Group> action) {
    List<List<String>> choices = new ArrayList<>();
    int combinations = 1;
    for (int index : query.by()) {
      String fixed =
          switch (index) {
            case Selection.STREAM -> stream;
            case Selection.SITE -> site;
            case Selection.KEY -> key;
            default -> query.selection().fields().get(index);
          };
      List<String> choice =
          fixed != null ? List.of(fixed) : index < 0 ? List.of() : fields.get(index);
      choices.add(choice);
      combinations *= Math.max(1, choice.size());
    }
    for (int combination = 0; combination < combinations; combination++) {
      @Nullable String[] texts = new String[choices.size()];
      for (int i = 0, rest = combination; i < texts.length; i++) {
        List<String> choice = choices.get(i);
        if (!choice.isEmpty()) {
          texts[i] = choice.get(rest % choice.size());
          rest /= choice.size();
        }
      }
      offer(Arrays.asList(texts), action);
    }
  }

  private void offer(List<@Nullable String> texts, Consumer<Group> action) {
    if ((after == null || compare(texts, after) > 0)
        && (dropped == null || compare(texts, dropped) < 0)) {
      action.accept(groups.computeIfAbsent(texts, first -> new Group(measures)));
      if (groups.size() > max) {
        dropLast();
      }
    }
  }

  private void dropLast() {
    Map.Entry<List<@Nullable String>, Group> last = groups.pollLastEntry();
    dropped = last.getKey();
    last.getValue().distinct.values().forEach(seen -> distinct -= seen.size());
  }

  /** Whether the window has groups after these. */
  boolean hasMore() {
    return dropped != null;
  }

  List<Total> totals(long start, long end) {
    List<Total> totals = new ArrayList<>();
    groups.forEach(
        (texts, group) -> {
          List<@Nullable String> values = new ArrayList<>();
          for (int index : query.values()) {
            Set<Key> seen = group.distinct.get(index);
            values.add(seen == null ? group.sums.text(index) : Integer.toString(seen.size()));
          }
          totals.add(new Total(start, end, texts, values));
        });
    return totals;
  }
}
