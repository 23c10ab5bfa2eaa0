package io.parley.app.load;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A simulated file, and what was true when it was made.
 *
 * @param rows by the number of the sale, in the file's order
 * @param truth all sales that the exporter had, by their number
 * @param movedFrom the earlier number of each sale without an id whose time the shop has changed
 */
@NullMarked
record Export(
    String name,
    String text,
    Map<Integer, Sale> rows,
    Map<Integer, Sale> truth,
    Map<Integer, Integer> movedFrom) {
  Export named(String other) {
    return new Export(other, text, rows, truth, movedFrom);
  }

  Export withText(String other) {
    return new Export(name, other, rows, truth, movedFrom);
  }

  String from() {
    return rows.values().stream().map(Sale::time).min(String::compareTo).orElseThrow();
  }

  String to() {
    return rows.values().stream().map(Sale::time).max(String::compareTo).orElseThrow();
  }

  /** Whether the sale lies between the file's earliest row and its latest. */
  boolean covers(Sale sale) {
    return sale.time().compareTo(from()) >= 0 && sale.time().compareTo(to()) <= 0;
  }
}
