package io.parley.app.load;

import io.parley.app.load.read.HashTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Keeps out the rows that may bring an erased or voided row back. Rows that share an id are
 * numbered by position, so a removed row gets another number if the exporter adds, drops or moves a
 * neighbour.
 *
 * <p>The lower numbers of an id come earlier in the input. The higher ones may come in a later
 * batch or not at all, so the node is asked about them, once for each id with a replaced row.
 */
final class ShiftedRows {
  private final RowCorrections corrections;

  /** The shared ids that have a removed row. */
  private final HashTable removed = new HashTable();

  /** The shared ids whose higher numbers have been looked up. */
  private final HashTable searched = new HashTable();

  ShiftedRows(RowCorrections corrections) {
    this.corrections = corrections;
  }

  /** Takes the batches in the input's order, once their rows have been looked up. */
  void keepOut(List<Row> batch) {
    // A row that an earlier run has read from this very input has not moved.
    List<Row> rows = batch.stream().filter(row -> !row.wasAppended()).toList();
    noteRemoved(rows);
    List<NumberedId> replaced = new ArrayList<>();
    for (NumberedId id :
        rows.stream().filter(corrections::applies).map(row -> NumberedId.of(row.line)).toList()) {
      if (searched.get(id.hash()) == 0) {
        searched.put(id.hash(), 1);
        replaced.add(id);
      }
    }
    searchAbove(replaced);
    for (Row row : rows) {
      if ((row.needsAppending() || corrections.applies(row))
          && removed.get(NumberedId.of(row.line).hash()) != 0) {
        row.skip(Standing.ERASED, Map.of());
        row.doubt =
            "it shares its id with an erased or voided row, and is that row if their order has changed";
      }
    }
  }

  /**
   * Looks for removed rows among the higher numbers of these ids. For each id, it goes on until the
   * stream lacks a number, in steps that double up to the size of a request.
   */
  private void searchAbove(List<NumberedId> ids) {
    for (int step = 1; !ids.isEmpty(); step = Math.min(2 * step, RowCorrections.MAX_LINES)) {
      List<Row> questions = new ArrayList<>();
      List<Row> highest = new ArrayList<>();
      for (NumberedId id : ids) {
        for (int distance = 1; distance <= step; distance++) {
          questions.add(id.with(id.number() + distance).question());
        }
        highest.add(questions.get(questions.size() - 1));
      }
      corrections.lookUp(questions);
      noteRemoved(questions);
      ids =
          highest.stream()
              .filter(row -> !row.needsAppending())
              .map(row -> NumberedId.of(row.line))
              .toList();
    }
  }

  /** Remembers the shared ids of those rows whose entries were erased or voided. */
  void noteRemoved(List<Row> rows) {
    rows.stream()
        .filter(row -> row.standing.isRemoved())
        .forEach(row -> removed.put(NumberedId.of(row.line).hash(), 1));
  }
}
