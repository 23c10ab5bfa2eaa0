package io.parley.app.statement;

import io.parley.app.statement.Line.Detail;
import io.parley.app.view.Measure;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.index.Cell;
import io.parley.app.view.index.Sums;
import io.parley.app.view.index.ViewRow;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the rows of one key, such as a customer, into a statement's {@link Line}. It keeps a sum
 * for each <b>group</b>: a combination of stream, site and field values. If the groups are too many
 * or too large, it drops the fields, and at last all groups. The result does not depend on the
 * order of the rows.
 */
final class KeyTally {
  private static final int MAX_GROUPS = 1000;

  /** Leaves room for the rest of the line in an entry. */
  private static final int MAX_BYTES = 512 * 1024;

  /** About the memory of one group. */
  private static final int GROUP_BYTES = 500;

  /** So many characters take the memory of one group. */
  private static final int CHARS_IN_A_GROUP = 256;

  private record Dimensions(
      boolean credit, String stream, @Nullable String site, List<List<String>> fields) {
    /** Estimates the memory, in groups. Each text counts 24 characters more for its objects. */
    int weight() {
      return 1
          + fields.stream().flatMap(List::stream).mapToInt(text -> 24 + text.length()).sum()
              / CHARS_IN_A_GROUP;
    }

    /**
     * Orders the groups of a line, alike at every node. Control characters separate the parts. The
     * order is part of signed lines, so it must not change.
     */
    String sortKey() {
      StringBuilder key = new StringBuilder(stream);
      if (site != null) {
        key.append('\2').append(site);
      }
      for (List<String> field : fields) {
        key.append('\0');
        field.forEach(text -> key.append('\1').append(text).append('\1').append(text.length()));
      }
      return key.toString();
    }
  }

  private final ViewDefinition view;
  private final @Nullable String key;
  private Map<Dimensions, Sums> groups = new HashMap<>();
  private Detail detail = Detail.FIELDS;
  private int groupsWeight;

  /**
   * The texts seen for each {@code unique} value, by the value's position in the view. A value with
   * too many texts is removed, and its count is then unknown.
   */
  private final Map<Integer, TextSet> distinct = new HashMap<>();

  private long earlierRows;

  KeyTally(ViewDefinition view, @Nullable String key, TextSet.Numbers numbers) {
    this.view = view;
    this.key = key;
    for (int i = 0; i < view.values().size(); i++) {
      if (view.values().get(i).kind() == Measure.Kind.UNIQUE) {
        distinct.put(i, new TextSet(numbers));
      }
    }
  }

  /** Its memory, in groups. */
  int weight() {
    long bytes = 0;
    for (TextSet seen : distinct.values()) {
      bytes += seen.bytes();
    }
    return 1 + groupsWeight + (int) (bytes / GROUP_BYTES);
  }

  /** Adds a row that the statement credits. */
  void credit(ViewRow row) {
    addToGroup(true, row);
  }

  private void addToGroup(boolean credit, ViewRow row) {
    group(credit, row.stream(), row.site(), row.reading().fields().subList(0, view.fields().size()))
        .add(row);
    if (detail == Detail.FIELDS && groups.size() > MAX_GROUPS) {
      dropFields();
    }
  }

  void add(ViewRow row) {
    addToGroup(false, row);
    distinct.forEach((index, seen) -> row.reading().values().get(index).forEach(seen::add));
    distinct.values().removeIf(seen -> seen.size() > ViewLimits.DISTINCT);
  }

  private Sums group(
      boolean credit, String stream, @Nullable String site, List<List<String>> fields) {
    return groups.computeIfAbsent(
        new Dimensions(credit, stream, site, detail == Detail.FIELDS ? fields : List.of()),
        first -> {
          groupsWeight += first.weight();
          return new Sums(view.values());
        });
  }

  private void dropFields() {
    Map<Dimensions, Sums> before = groups;
    groups = new HashMap<>();
    groupsWeight = 0;
    detail = Detail.STREAMS;
    before.forEach(
        (dimensions, sums) ->
            group(dimensions.credit(), dimensions.stream(), dimensions.site(), List.of())
                .add(sums));
  }

  /** Adds a row that an earlier statement has billed, so that its texts do not count as new. */
  void addEarlier(ViewRow row) {
    earlierRows++;
    distinct.forEach((index, seen) -> row.reading().values().get(index).forEach(seen::exclude));
  }

  /**
   * Builds the line, with as much detail as fits into an entry.
   *
   * @param billed how many entries of this key the period's earlier statements have
   */
  Line line(long billed) {
    Sums all = new Sums(view.values());
    Sums credits = new Sums(view.values());
    addTo(all, credits);
    List<@Nullable String> values = Sums.net(view.values(), all, credits);
    // If rows of earlier statements are gone, nobody can tell which texts are new.
    if (earlierRows >= billed) {
      distinct.forEach((index, seen) -> values.set(index, Integer.toString(seen.remaining())));
    }
    Line line =
        new Line(key, all.count(), values, detail, cells(false), credits.count(), cells(true));
    if (detail == Detail.FIELDS && isTooLarge(line)) {
      dropFields();
      line = new Line(key, all.count(), values, detail, cells(false), credits.count(), cells(true));
    }
    return detail == Detail.STREAMS && isTooLarge(line)
        ? new Line(key, all.count(), values, Detail.NONE, List.of(), credits.count(), List.of())
        : line;
  }

  void addTo(Sums billed, Sums credited) {
    groups.forEach((dimensions, sums) -> (dimensions.credit() ? credited : billed).add(sums));
  }

  private List<Cell> cells(boolean credit) {
    return groups.entrySet().stream()
        .filter(group -> group.getKey().credit() == credit)
        .sorted(Comparator.comparing(group -> group.getKey().sortKey()))
        .map(
            one ->
                new Cell(
                    one.getKey().stream(),
                    one.getKey().site(),
                    key,
                    one.getKey().fields(),
                    one.getValue()))
        .toList();
  }

  private boolean isTooLarge(Line line) {
    return Records.bytes(line.json(view)).length > MAX_BYTES;
  }
}
