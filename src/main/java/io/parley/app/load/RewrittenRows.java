package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.read.HashTable;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the columns in which an exporter has changed the rows of an earlier file. That file's
 * summary has some rows under a hash of their proposed id, with one byte of a hash for each cell.
 */
final class RewrittenRows {
  private static final int MAX_CHARS = 1500;
  private static final int MAX_COLUMNS = 50;

  private final List<String> idColumns;
  private final List<String> columns;
  private final JsonObject rows;

  /** For each sampled row, the columns in which the most similar row with its id differs. */
  private final Map<String, List<String>> differences = new HashMap<>();

  RewrittenRows(JsonObject summary) {
    this.idColumns = JsonText.texts(summary, "ids");
    this.columns = JsonText.texts(summary, "columns");
    this.rows = JsonText.member(summary, "rows");
  }

  static JsonObject summary(List<Map<?, ?>> sample, List<String> idColumns) {
    List<String> columns =
        sample.get(0).keySet().stream().limit(MAX_COLUMNS).map(Object::toString).toList();
    JsonObjectBuilder rows = JsonText.builder();
    int step = sample.size() * (2 * columns.size() + 18) / MAX_CHARS + 1;
    for (int i = 0; i < sample.size(); i += step) {
      Map<?, ?> row = sample.get(i);
      rows.add(
          id(row, idColumns),
          columns.stream().map(name -> cell(row, name)).collect(Collectors.joining()));
    }
    return JsonText.object("ids", idColumns, "columns", columns, "rows", rows.build());
  }

  private static String id(Map<?, ?> row, List<String> idColumns) {
    return HexFormat.of().toHexDigits(HashTable.hash(IdColumns.id(row, idColumns)), 12);
  }

  private static String cell(Map<?, ?> row, String name) {
    return HexFormat.of().toHexDigits(HashTable.hash(String.valueOf(row.get(name))), 2);
  }

  void see(Map<?, ?> row) {
    String id = rows.isEmpty() ? "" : id(row, idColumns);
    if (rows.containsKey(id)) {
      List<String> changed = new ArrayList<>(columns);
      changed.removeIf(
          name -> rows.getString(id).startsWith(cell(row, name), 2 * columns.indexOf(name)));
      differences.merge(id, changed, (one, other) -> one.size() <= other.size() ? one : other);
    }
  }

  /** Those that are the only difference of some row. */
  Set<String> columns() {
    return differences.values().stream()
        .filter(names -> names.size() == 1)
        .map(names -> names.get(0))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
