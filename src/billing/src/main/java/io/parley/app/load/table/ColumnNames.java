package io.parley.app.load.table;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the columns that an option names. Case matters only where it tells two columns apart. */
public final class ColumnNames {
  private ColumnNames() {}

  /** Null if there is no such column, or if several differ from the name only in case. */
  public static @Nullable String find(String name, Collection<String> all) {
    if (all.contains(name)) {
      return name;
    }
    List<String> alike = alike(name, all);
    return alike.size() == 1 ? alike.get(0) : null;
  }

  /** Splits a list of names at its commas, unless the whole text is the name of a column. */
  public static List<String> split(String names, Collection<String> all) {
    return find(names, all) != null ? List.of(names) : List.of(names.split(" *, *", -1));
  }

  /** The columns with this name, in any case. */
  public static List<String> alike(String name, Collection<String> all) {
    return all.stream().filter(one -> folded(one).equals(folded(name))).toList();
  }

  /** Equal for names that differ only in case, or in how Unicode composes their letters. */
  public static String folded(String name) {
    // Going through upper case first also makes ß equal to ss.
    return Normalizer.normalize(name, Normalizer.Form.NFC)
        .toUpperCase(Locale.ROOT)
        .toLowerCase(Locale.ROOT);
  }

  /** Folds each item, both as one name and as several with commas between them. */
  public static Set<String> foldedNames(List<String> items) {
    Set<String> names = new HashSet<>();
    for (String item : items) {
      names.add(folded(item));
      names.addAll(split(folded(item), List.of()));
    }
    return names;
  }

  /**
   * The columns for one name, or for several with commas between them.
   *
   * @param missing is told of each name that no column has
   */
  static List<String> select(
      Option option, String names, Collection<String> all, Consumer<Problem> missing) {
    List<String> found = new ArrayList<>();
    for (String name : split(names, all)) {
      String column = find(name, all);
      if (column != null) {
        found.add(column);
      } else if (alike(name, all).isEmpty()) {
        missing.accept(
            Problem.of(
                    "%s: the file has no column %s, so the option does not apply to it. Its columns are %s"
                        .formatted(
                            option.flag(), JsonText.shown(name), JsonText.listed(all.stream())))
                .in(name));
      } else {
        throw new LoadException(noSuchColumn(option, name, all));
      }
    }
    return found;
  }

  /** For an option that needs a column which the table lacks. */
  public static Problem noSuchColumn(Option option, String name, Collection<String> all) {
    return Problem.of(
            "%s: got %s, want one of the columns %s"
                .formatted(option.flag(), JsonText.shown(name), JsonText.listed(all.stream())))
        .settledBy(option);
  }

  /** For each name that differs from a known one only in case, that one. */
  static Map<String, String> respelled(
      Collection<String> names, Collection<String> known, Consumer<Problem> warnings) {
    Map<String, String> spelled = new HashMap<>();
    List<String> changes = new ArrayList<>();
    for (String name : names) {
      String earlier = alike(name, names).size() == 1 ? find(name, known) : null;
      if (earlier != null && !earlier.equals(name)) {
        spelled.put(name, earlier);
        changes.add(JsonText.shown(name) + " as " + JsonText.shown(earlier));
      }
    }
    if (!changes.isEmpty()) {
      warnings.accept(
          Problem.of(
              "columns are named as in the stream's earlier files, so that views find them: %s. For other names, give --columns and --header-line"
                  .formatted(String.join(", ", changes))));
    }
    return spelled;
  }
}
