package io.parley.cli.view.column;

import io.parley.cli.remote.Fields;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Shows a value with the unit and the decimals that its definition gives.
 *
 * @param measure the value's member of the definition, or a stored formula
 */
public record ValueColumn(String name, Fields measure) {
  /** A latest value may be any text. */
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?");

  /** The columns of these values of a view. */
  public static List<ValueColumn> of(Fields definition, Collection<String> names) {
    Fields measures = definition.object("values");
    return names.stream().map(name -> new ValueColumn(name, measures.object(name))).toList();
  }

  /** The columns of all values of a view. */
  public static List<ValueColumn> all(Fields definition) {
    return of(definition, definition.object("values").json().keySet());
  }

  /** The columns of the values that a single entry has. */
  public static List<ValueColumn> ofEntries(Fields definition) {
    // The unit and the decimals of a unique value describe its count, not the texts that it counts.
    return all(definition).stream()
        .filter(column -> !column.measure.has("count"))
        .map(one -> one.measure.has("unique") ? new ValueColumn(one.name, Fields.of()) : one)
        .toList();
  }

  /** It aligns the column to the right. */
  public String heading() {
    String heading =
        ">" + (measure.has("label") ? measure.text("label") : name).toUpperCase(Locale.ROOT);
    return measure.has("unit") ? heading + " (" + measure.text("unit") + ")" : heading;
  }

  /** Rounds a number half away from zero, and leaves any other text as it is. */
  public String cell(String exact) {
    if (!measure.has("decimals") || !NUMBER.matcher(exact).matches()) {
      return exact;
    }
    return new BigDecimal(exact)
        .setScale(Math.toIntExact(measure.number("decimals")), RoundingMode.HALF_UP)
        .toPlainString();
  }
}
