package io.parley.sink.sql;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes rows whose ids may be taken. For one use. */
final class Placing {
  private final Table table;
  private final Rows rows;

  /** The rows that were looked up, as they will be after the write. */
  private final Map<String, Stored> present = new HashMap<>();

  private final Set<String> stored = new HashSet<>();
  private final Map<String, Rows.Source> written = new LinkedHashMap<>();

  Placing(Table table, Rows rows) {
    this.table = table;
    this.rows = rows;
  }

  /** Returns whether an id was taken. */
  boolean write(List<Rows.Source> all) throws SQLException {
    table
        .find(all.stream().map(Rows.Source::id).toList())
        .forEach(row -> present.put(row.id(), row));
    stored.addAll(present.keySet());
    all.forEach(this::place);
    table.update(written.values().stream().filter(row -> stored.contains(row.id())).toList());
    table.insert(written.values().stream().filter(row -> !stored.contains(row.id())).toList());
    return !stored.isEmpty() || written.size() < all.size();
  }

  /** Of two equal entries, the earlier one stays. An entry that is sent again mends its own row. */
  private void place(Rows.Source source) {
    Stored row = present.get(source.id());
    if (row == null
        || row.isDetached()
        || row.number(Rows.APPENDED) >= source.entry().timestamp()) {
      put(source);
    }
  }

  private void put(Rows.Source source) {
    Stored next = Stored.of(source, rows.columns);
    Stored before = present.put(source.id(), next);
    if (before == null || !before.differences(next, rows.names()).isEmpty()) {
      written.put(source.id(), source);
    }
  }
}
