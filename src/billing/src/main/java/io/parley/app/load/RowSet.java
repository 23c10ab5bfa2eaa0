package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.JsonValues;
import io.parley.app.load.read.Line;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Some rows of a file, by their numbers. The first are kept for a question to show. */
final class RowSet {
  private static final int SHOWN_COLUMNS = 40;

  final BitSet numbers = new BitSet();
  final List<JsonObject> shown = new ArrayList<>();

  /** The place of the first row, such as "line 3". */
  String first = "";

  void add(long number, Line line, Map<?, ?> stored) {
    first = isEmpty() ? line.place() : first;
    numbers.set(Math.toIntExact(number));
    if (shown.size() < Problem.MAX_ROWS) {
      shown.add(shown(line, stored));
    }
  }

  boolean isEmpty() {
    return numbers.isEmpty();
  }

  int size() {
    return numbers.cardinality();
  }

  /** One of the {@link Problem#rows}: a row of the file, a stored row, or both. */
  static JsonObject shown(@Nullable Line line, Map<?, ?> stored) {
    return JsonText.object(
        "line",
        line == null ? null : line.number(),
        "stored",
        cells(stored),
        "file",
        line == null ? null : cells(line.fields()));
  }

  private static @Nullable JsonObject cells(Map<?, ?> row) {
    JsonObjectBuilder cells = JsonText.builder();
    for (var cell : row.entrySet().stream().limit(SHOWN_COLUMNS).toList()) {
      Object value = cell.getValue();
      String text = value instanceof String string ? string : JsonValues.write(value);
      cells.add(cell.getKey().toString(), JsonText.cut(text));
    }
    return row.isEmpty() ? null : cells.build();
  }
}
