package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.option.Questions;
import io.parley.app.load.table.ColumnNames;
import io.parley.app.load.table.LocalValues;
import io.parley.app.load.table.TableOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Applies the options for columns to JSON. A member's path has dots between the names, and passes
 * through arrays, so {@code items.price} is the price of each item.
 */
final class JsonColumns {
  static final int MAX_DEPTH = 200;

  /**
   * Limits {@link #seen}. A path that is left out is always added, since it must be found there.
   */
  private static final int MAX_LISTED = 1000;

  private final LoadOptions options;
  private final TableOptions formats;
  private final Set<String> leftOut;

  /** The paths that were met. Members may be optional, so only the end shows a misspelt name. */
  final Set<String> seen = new LinkedHashSet<>();

  JsonColumns(LoadOptions options) {
    this.options = options;
    this.formats = new TableOptions(options);
    this.leftOut = ColumnNames.foldedNames(options.list(Option.LEAVE_OUT));
  }

  /** Copies the value without what is left out, and with each scalar as the function gives it. */
  private Object copy(
      Object value, String path, int depth, BiFunction<String, Object, Object> scalar) {
    if (depth > MAX_DEPTH) {
      if (options.namesValues() || !leftOut.isEmpty()) {
        throw new LoadException("options for columns need JSON of at most 200 levels");
      }
      return value;
    } else if (value instanceof List<?> items) {
      List<Object> copies = new ArrayList<>();
      items.forEach(item -> copies.add(copy(item, path, depth + 1, scalar)));
      return copies;
    } else if (value instanceof Map<?, ?> members) {
      Map<Object, Object> kept = new LinkedHashMap<>();
      members.forEach(
          (name, member) -> {
            String inner = path.isEmpty() ? name.toString() : path + "." + name;
            boolean dropped = !leftOut.isEmpty() && leftOut.contains(ColumnNames.folded(inner));
            if (dropped || seen.size() < MAX_LISTED) {
              seen.add(inner);
            }
            Object copy = copy(member, inner, depth + 1, scalar);
            if (!dropped) {
              kept.put(name, copy);
            }
          });
      return kept;
    }
    return value instanceof String || value instanceof JsonValues.Numeral
        ? scalar.apply(path, value)
        : value;
  }

  /** Returns a copy without the members that {@code --leave-out} names. */
  Object kept(Object value) {
    return copy(value, "", 0, (path, scalar) -> scalar);
  }

  /** Binds the options to its paths, and returns the first value at each path that none names. */
  private Map<String, String> bind(Object value) {
    Map<String, String> scalars = new LinkedHashMap<>();
    var _ =
        copy(
            value,
            "",
            0,
            (path, scalar) -> scalars.computeIfAbsent(path, none -> scalar.toString()));
    scalars.keySet().removeAll(formats.bind(scalars.keySet(), Set.of(), missing -> {}));
    return scalars;
  }

  /**
   * Returns a copy in which the numbers and dates that the options name are converted. A JSON
   * number needs no decimal mark converted, so only {@code --date} applies to it, as for 20260302.
   */
  Object converted(Object value, String place) {
    var _ = bind(value);
    return copy(
        value,
        "",
        0,
        (path, scalar) -> {
          Option option = formats.optionFor(path);
          if (option == null || (option != Option.DATE && !(scalar instanceof String))) {
            return scalar;
          }
          Map<String, String> cell = new HashMap<>(Map.of(path, scalar.toString()));
          List<Problem> problems = formats.convert(cell, Set.of(), place);
          if (!problems.isEmpty()) {
            throw new BadLineException(problems);
          }
          return cell.getOrDefault(path, "");
        });
  }

  /** Points out local dates and amounts whose format no option names. */
  List<Problem> hints(Line line) {
    return Questions.grouped(LocalValues.hints(line.number(), bind(line.fields())));
  }

  /** Refuses a name to leave out that no record has had so far, and warns of other such names. */
  void requireNames(Consumer<Problem> warnings) {
    for (String names : options.list(Option.LEAVE_OUT)) {
      for (String name : ColumnNames.split(names, seen)) {
        if (ColumnNames.alike(name, seen).isEmpty() && !options.mayLack(names)) {
          throw new LoadException(ColumnNames.noSuchColumn(Option.LEAVE_OUT, name, seen));
        }
      }
    }
    // Binding is done here only for its warnings about the names that no record has had.
    var _ = formats.bind(seen, Set.of(), warnings);
  }
}
