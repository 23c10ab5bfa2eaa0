package io.parley.app.load.table;

import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives empty cells the value above them, for exports that have it only in an order's first row.
 */
final class FillDown {
  private final List<String> columns = new ArrayList<>();

  /**
   * The column of {@code --fill-within}, if any. No value is carried past a change in that column.
   */
  private final @Nullable String within;

  /** The previous record's values in the filled columns and in {@link #within}. */
  private Map<String, String> above = Map.of();

  FillDown(LoadOptions options, List<String> all, Consumer<Problem> warnings) {
    for (String names : options.list(Option.FILL_DOWN)) {
      columns.addAll(ColumnNames.select(Option.FILL_DOWN, names, all, warnings));
    }
    String named = options.text(Option.FILL_WITHIN);
    this.within = named == null ? null : ColumnNames.find(named, all);
    if (named != null && within == null) {
      throw new LoadException(ColumnNames.noSuchColumn(Option.FILL_WITHIN, named, all));
    }
  }

  /** Must be given each record in turn. */
  void apply(Map<String, String> record) {
    if (columns.isEmpty()) {
      return;
    }
    Map<String, String> kept = new HashMap<>();
    if (within != null) {
      // A row that does not name its group belongs to the one above.
      String group = record.getOrDefault(within, "");
      if (!group.isBlank() && !group.equals(above.get(within))) {
        above = Map.of(within, group);
      }
      kept.put(within, above.getOrDefault(within, ""));
    }
    for (String column : columns) {
      if (record.getOrDefault(column, "").isBlank() && above.containsKey(column)) {
        record.put(column, above.get(column));
      }
      kept.put(column, record.getOrDefault(column, ""));
    }
    above = kept;
  }

  boolean isUsed() {
    return !columns.isEmpty();
  }

  boolean fills(String column) {
    return columns.contains(column);
  }
}
