package io.parley.app.load;

import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.JsonValues;
import io.parley.app.load.table.ColumnNames;
import io.parley.app.load.table.Placeholders;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes the rows of an input comparable with stored ones. A row's hash depends neither on the order
 * of its cells nor on the columns that are left out.
 */
class RowHashes {
  private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9]\\d{0,30})\\.\\d{1,30}");

  /** Bounds the names that are kept, because each JSON row may bring new ones. */
  static final int MAX_COLUMNS = 1000;

  final Input input;
  final LoadOptions options;
  List<String> idColumns = List.of();

  private final Map<String, String> folded = new HashMap<>();
  private final Set<String> leftOut;

  RowHashes(Input input) {
    this.input = input;
    this.options = input.options();
    this.leftOut = ColumnNames.foldedNames(options.list(Option.LEAVE_OUT));
  }

  /** Takes the input's first row, whose names tell where {@code --id-field} is split. */
  void findIdColumns(Map<?, ?> row) {
    String idField = options.text(Option.ID_FIELD);
    List<String> names = row.keySet().stream().map(Object::toString).toList();
    idColumns = idField == null ? List.of() : ColumnNames.split(idField, names);
  }

  /** Whether somebody has named the id's columns, or has said that there are none. */
  boolean areIdsSettled() {
    return options.has(Option.ID_FIELD) || options.inherits(Option.ID_FIELD);
  }

  /** Whether some columns identify its rows, or seem to. */
  boolean isIdentified() {
    return !idColumns.isEmpty();
  }

  /** A hash of a row's values in the identifying columns; 0 if it has none. */
  long number(Map<?, ?> row) {
    long sum = 0;
    for (String name : idColumns) {
      Object value = row.containsKey(name) ? row.get(name) : input.format().find(row, name);
      if (value == null || (sum == 0 && Placeholders.is(value.toString()))) {
        return 0;
      }
      sum += HashTable.hash("id\n" + name + "\n" + value);
    }
    return sum;
  }

  /**
   * Whether the event's key equals {@code --key}. If only one side has a key, the user may just
   * have added or dropped that option, so the event is still related. The exception is where both
   * sides have ids and the keys do not come from a column: an id from a row's content includes
   * {@code --key}, and so tells the two rows apart.
   */
  boolean hasRelatedKey(StoredRows.Event event) {
    String own = options.text(Option.KEY);
    boolean strict =
        event.id() != null
            && options.hasIds()
            && !options.has(Option.KEY_FIELD)
            && !options.inherits(Option.KEY_FIELD);
    return Objects.equals(own, event.key()) || (!strict && (own == null || event.key() == null));
  }

  /** The folded names of a stored row's columns, without those that are left out now. */
  Set<String> columnsOf(Map<?, ?> row) {
    Set<String> names = new HashSet<>();
    row.keySet().forEach(name -> names.add(fold(name.toString())));
    names.removeAll(leftOut);
    return names;
  }

  /** It is never 0, which a {@link HashTable} cannot store. */
  long hash(Map<?, ?> row) {
    long sum = 0;
    for (var cell : row.entrySet()) {
      sum += cell(cell.getKey().toString(), cell.getValue());
    }
    return sum | 1;
  }

  /** A hash of a row and its key that, unlike {@link #hash}, tells all spellings apart. */
  static long cells(@Nullable String key, Map<?, ?> row) {
    long sum = key == null ? 0 : HashTable.hash(key);
    for (var cell : row.entrySet()) {
      Object value = cell.getValue();
      sum += HashTable.hash(cell.getKey() + "\n" + (value == null ? "" : JsonValues.write(value)));
    }
    return sum | 1;
  }

  /** An empty cell counts as none, and 1.50 as 1.5, because exports differ in both. */
  long cell(String name, @Nullable Object value) {
    if (value == null || leftOut.contains(fold(name))) {
      return 0;
    }
    String text = value instanceof String string ? string : JsonValues.write(value);
    if (DECIMAL.matcher(text).matches()) {
      text = new BigDecimal(text).stripTrailingZeros().toPlainString();
    }
    return text.isBlank() ? 0 : HashTable.hash(fold(name) + "\n" + text);
  }

  String fold(String name) {
    return folded.size() < MAX_COLUMNS
        ? folded.computeIfAbsent(name, ColumnNames::folded)
        : ColumnNames.folded(name);
  }
}
