package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.read.JsonValues.Numeral;
import io.parley.app.load.read.Line;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds the kind of values in each column or JSON member, such as numbers or dates, for the report
 * of a dry run.
 */
final class ColumnKinds {
  private static final int MAX_COLUMNS = 1000;

  /** A leading zero marks a code, such as a postcode. */
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(0|[1-9]\\d*+)(\\.\\d++)?([eE][-+]?\\d++)?");

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
  private static final Pattern TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d.{0,32}");

  private static final class Column {
    final Map<String, Long> kinds = new TreeMap<>();
    String example = "";
  }

  private final Map<String, Column> columns = new LinkedHashMap<>();
  private long rows;

  void add(Line line) {
    rows++;
    line.fields()
        .forEach(
            (name, value) -> {
              if (columns.size() < MAX_COLUMNS) {
                columns.computeIfAbsent(name.toString(), none -> new Column());
              }
              Column column = columns.get(name.toString());
              String kind = kindOf(value);
              if (column != null && !kind.equals("empty")) {
                column.kinds.merge(kind, 1L, Long::sum);
                if (column.example.isEmpty() && !(value instanceof Map || value instanceof List)) {
                  column.example = JsonText.cut(value.toString());
                }
              }
            });
  }

  private static String kindOf(Object value) {
    return switch (value) {
      case String text -> {
        if (text.isBlank() || text.equals("NULL")) {
          yield "empty";
        } else if (NUMBER.matcher(text).matches()) {
          yield "number";
        } else if (DATE.matcher(text).matches()) {
          yield "date";
        }
        yield TIME.matcher(text).matches() ? "time" : "text";
      }
      case Numeral _ -> "number";
      case Boolean _ -> "boolean";
      case Map<?, ?> _ -> "object";
      case List<?> _ -> "array";
      case null, default -> "empty";
    };
  }

  List<JsonObject> json() {
    List<JsonObject> all = new ArrayList<>();
    columns.forEach(
        (name, column) -> {
          Set<String> kinds = column.kinds.keySet();
          String kind = kinds.size() > 1 ? "mixed" : kinds.stream().findFirst().orElse("empty");
          long filled = column.kinds.values().stream().mapToLong(Long::longValue).sum();
          all.add(
              JsonText.object(
                  "name",
                  name,
                  "kind",
                  kinds.equals(Set.of("date", "time")) ? "time" : kind,
                  "empty",
                  rows - filled,
                  "example",
                  column.example));
        });
    return all;
  }
}
