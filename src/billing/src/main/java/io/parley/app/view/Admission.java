package io.parley.app.view;

import io.parley.json.Pointer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares two {@link Versions} of a view by which entries they count. */
public final class Admission {
  private static final String TERMS = "[\\w.]++(?:\\s*+[-+*/]\\s*+[\\w.]++)*+";

  /** Matches arithmetic on names and numbers, which may be rounded. */
  private static final Pattern ARITHMETIC =
      Pattern.compile("(?i)\\s*(?:" + TERMS + "|round\\(" + TERMS + "(?:,\\s*\\d+)?\\))\\s*");

  /** Matches a number other than zero, which could be a divisor. */
  private static final Pattern NUMBER = Pattern.compile("(?<![\\w.])[0.]*+[1-9][\\d.]*+(?!\\w)");

  private Admission() {}

  /**
   * Whether the later version may count an entry that the earlier one skips or rejects. In doubt it
   * may. A change of the numbers in a value's plain arithmetic, such as a new price, does not.
   *
   * <p>All versions have the same streams and times. A later one may have further fields and
   * values, but those can only reject entries.
   */
  public static boolean mayWiden(ViewDefinition earlier, ViewDefinition later) {
    return !deciding(earlier, earlier).equals(deciding(later, earlier));
  }

  /** All that decides whether an entry counts, with only the earlier one's fields and values. */
  private static List<Object> deciding(ViewDefinition view, ViewDefinition earlier) {
    Formulas formulas = view.formulas();
    List<Object> all = new ArrayList<>(DefinitionChange.selection(view));
    all.add(formulas.sourceOf(view.key()));
    view.fields().stream()
        .limit(earlier.fields().size())
        .forEach(field -> all.add(formulas.sourceOf(field.path())));
    view.values().stream()
        .limit(earlier.values().size())
        .forEach(
            value -> all.add(List.of(withoutPrices(formulas, value.path()), value.optional())));
    return all;
  }

  /** As {@link Formulas#sourceOf}, but without the numbers if all formulas are plain arithmetic. */
  private static Map<String, String> withoutPrices(Formulas formulas, @Nullable Pointer path) {
    Map<String, String> source = new TreeMap<>(formulas.sourceOf(path));
    // The empty name has the path itself.
    if (source.entrySet().stream()
        .allMatch(one -> one.getKey().isEmpty() || ARITHMETIC.matcher(one.getValue()).matches())) {
      source.replaceAll(
          (name, text) -> name.isEmpty() ? text : NUMBER.matcher(text).replaceAll("#"));
    }
    return source;
  }
}
