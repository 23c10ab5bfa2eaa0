package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.text.TextFile;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives each line of an order as an object that has the order's members and then its own. An order
 * is any record with an array at the path of {@code --lines}.
 *
 * <p>Only the first line gets the order's {@link OrderAmounts}. A line's member whose name the
 * order has too is named by its path, such as {@code lines.id}. An order without lines is given as
 * it is, so that its amounts still count. What a line becomes depends only on its own order, so it
 * is the same in each export. Stored hashes depend on these rules.
 */
final class OrderSplitter implements Splitter {
  private static final int MAX_DEPTH = 3;
  private static final int MAX_CHOICES = 5;
  private static final int MAX_NAMES = 1000;

  private final Splitter orders;
  private final String path;
  private final OrderAmounts amounts;
  private final Consumer<Problem> warnings;

  /**
   * The names that any order has had. They serve only the warning in {@link #nameOf}; renaming
   * depends on the current order alone.
   */
  private final Set<Object> orderNames = new HashSet<>();

  private Map<Object, Object> order = Map.of();

  /** The names of the current order, including those of its amounts. */
  private Set<Object> currentNames = Set.of();

  private List<?> lines = List.of();

  /** The line that was given last, counted from 1; 0 for an order without lines. */
  private int position;

  private boolean hadOrder;
  private boolean hadArray;

  OrderSplitter(Splitter orders, String path, LoadOptions options, Consumer<Problem> warnings) {
    this.orders = orders;
    this.path = path;
    this.amounts = new OrderAmounts(options, warnings);
    this.warnings = warnings;
  }

  /** The paths of a record's arrays of objects with numbers. */
  static List<String> arrays(Map<?, ?> record) {
    List<String> paths = new ArrayList<>();
    collect(record, "", 1, paths);
    return paths;
  }

  private static void collect(Map<?, ?> object, String prefix, int depth, List<String> paths) {
    object.forEach(
        (name, member) -> {
          if (member instanceof Map<?, ?> inner && depth < MAX_DEPTH) {
            collect(inner, prefix + name + ".", depth + 1, paths);
          } else if (paths.size() < MAX_CHOICES
              && member instanceof List<?> items
              && !items.isEmpty()
              && items.get(0) instanceof Map<?, ?> first
              && first.values().stream().anyMatch(OrderAmounts::isNumber)) {
            paths.add(prefix + name);
          }
        });
  }

  /** Returns the advice to add {@code --lines}; null unless the record has {@link #arrays}. */
  static @Nullable Problem offer(Line record) {
    List<String> paths = arrays(record.fields());
    if (paths.isEmpty()) {
      return null;
    }
    Problem offer =
        Problem.at(
            record.place(),
            "the record has lines in %s, and becomes one entry, so a view cannot group its lines one by one. For an entry for each line, add --lines %s"
                .formatted(String.join(" and ", paths), String.join(" or --lines ", paths)));
    for (String path : paths) {
      String which = paths.size() == 1 ? "" : " in " + path;
      offer = offer.or("One entry for each line" + which, Option.LINES, path);
    }
    return offer;
  }

  @Override
  public @Nullable String next() throws IOException {
    if (position < lines.size()) {
      return nextLine();
    }
    position = 0;
    lines = List.of();
    String text = orders.next();
    if (text == null && hadOrder && !hadArray) {
      throw new LoadException(
          Problem.of(
                  "no record has an array %s. Name the array of the lines with --lines"
                      .formatted(JsonText.shown(path)))
              .settledBy(Option.LINES));
    }
    if (text == null || !(JsonValues.parse(TextFile.trim(text)) instanceof Map<?, ?> record)) {
      return text;
    }
    hadOrder = true;
    requireShallow(record, 0);
    order = new LinkedHashMap<>(record);
    Object found = take(order, path);
    hadArray |= found != null;
    currentNames = order.keySet();
    if (orderNames.size() < MAX_NAMES) {
      orderNames.addAll(currentNames);
    }
    if (found instanceof List<?> items) {
      lines = items;
    } else if (found != null && !found.equals(JsonValue.NULL)) {
      // Converters from XML write a single line without its array.
      lines = List.of(found);
    }
    if (lines.isEmpty()) {
      warnings.accept(
          Problem.at(place(), "the record has no lines in %s, and is one entry".formatted(path)));
      return JsonValues.write(order);
    }
    return nextLine();
  }

  @Override
  public boolean isPart() {
    return position > 0;
  }

  /** Removes the value at a path, and returns it. */
  private static @Nullable Object take(Map<Object, Object> object, String path) {
    int dot = path.indexOf('.');
    if (dot < 0 || object.containsKey(path)) {
      return object.remove(path);
    }
    if (!(object.get(path.substring(0, dot)) instanceof Map<?, ?> inner)) {
      return null;
    }
    Map<Object, Object> rest = new LinkedHashMap<>(inner);
    object.put(path.substring(0, dot), rest);
    return take(rest, path.substring(dot + 1));
  }

  private String nextLine() {
    Object line = lines.get(position++);
    // The first line has had the order's amounts. From the second on, the lines go without them.
    if (position == 2) {
      order = amounts.removedFrom(order, place());
    }
    Map<Object, Object> entry = new LinkedHashMap<>(order);
    Map<?, ?> members = line instanceof Map<?, ?> own ? own : Map.of(path, line);
    members.forEach(
        (name, member) -> {
          if (entry.put(nameOf(name), member) != null) {
            throw new BadLineException(
                place(),
                "two members would be named %s. Rename one in the file".formatted(nameOf(name)));
          }
        });
    return JsonValues.write(entry);
  }

  private Object nameOf(Object name) {
    if (orderNames.contains(name)) {
      warnings.accept(
          Problem.at(
                  place(),
                  "%s is a member of both a record and a line. Where the record has it, the line's is named %s.%s"
                      .formatted(name, path, name))
              .in(name.toString()));
    }
    return currentNames.contains(name) ? path + "." + name : name;
  }

  /** Refuses a value that is nested too deeply, because copying and writing it are recursive. */
  private void requireShallow(Object value, int depth) {
    if (depth > JsonColumns.MAX_DEPTH) {
      throw new BadLineException(place(), "a record with lines may have at most 200 levels");
    } else if (value instanceof Map<?, ?> members) {
      members.values().forEach(member -> requireShallow(member, depth + 1));
    } else if (value instanceof List<?> items) {
      items.forEach(item -> requireShallow(item, depth + 1));
    }
  }

  /**
   * Tells apart the lines whose id comes from their order alone: those of order 7 get {@code 7},
   * {@code 7#2} and so on. The first keeps the order's id, so that an order which was loaded as one
   * entry is found. An id with a field of the line stays as it is.
   */
  @Override
  public String id(String id, List<String> fields) {
    boolean own = position > 0 && !fields.stream().allMatch(this::isOfOrder);
    return own ? id : SeenIds.numbered(id, Math.max(1, position));
  }

  /** Whether an id's field is a member of the order, or lies within one, and not in a line. */
  private boolean isOfOrder(String field) {
    return currentNames.contains(field)
        || (currentNames.contains(field.split("\\.", -1)[0]) && !field.startsWith(path + "."));
  }

  @Override
  public String place() {
    return orders.place();
  }

  @Override
  public boolean isUnterminated() {
    return orders.isUnterminated();
  }
}
