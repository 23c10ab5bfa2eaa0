package io.parley.app.sink.sql;

import io.parley.app.sink.NodeLog;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.Stamp;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the entries that a view counts in place of erased rivals. The table's cursor has passed
 * them as conflicts, so it goes back to them. For one transaction.
 */
final class Successors {
  private static final int AT_ONCE = 1000;

  private final NodeLog log;
  private final List<Stamp> erased = new ArrayList<>();

  /** For each origin, the version from which its entries must come again. */
  private final Map<Origin, Long> again = new HashMap<>();

  Successors(NodeLog log) {
    this.log = log;
  }

  /** Takes an entry that is erased, whether or not the table had its row. */
  void add(Stamp entry) {
    erased.add(entry);
    if (erased.size() == AT_ONCE) {
      search();
    }
  }

  private void search() {
    try {
      List<Entry> headers =
          erased.stream()
              .flatMap(one -> log.anyHeader(new EntryRef(one.origin(), one.version())).stream())
              .filter(one -> one.header().identity() != null)
              .toList();
      if (!headers.isEmpty()) {
        log.read(reader -> reader.copies(headers)).values().stream()
            .flatMap(List::stream)
            .filter(row -> row.status() == ViewRow.Status.COUNTED)
            .forEach(row -> again.merge(row.stamp().origin(), row.stamp().version(), Math::min));
      }
    } catch (RuntimeException e) {
      // An erasure must not wait for the view or the archive, so all later entries come again.
      long time = erased.stream().mapToLong(Stamp::timestamp).min().orElseThrow();
      log.state()
          .version()
          .asMap()
          .forEach(
              (origin, end) ->
                  log.firstAfter(origin, time, end)
                      .ifPresent(first -> again.merge(origin, first.version(), Math::min)));
    }
    erased.clear();
  }

  /** Sets the cursors back to before the successors. */
  void rewind(Positions positions) throws SQLException {
    search();
    if (!again.isEmpty()) {
      positions.rewind(again);
    }
  }
}
