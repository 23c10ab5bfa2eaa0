package io.parley.view.rows;

import io.parley.replica.Attachment;
import io.parley.view.rows.SortedRows.Row;
import java.util.List;

/**
 * What one commit changes in the {@link SortedRows}. No key occurs twice.
 *
 * @param erases whether it removes erased data, so that the database's files need a wipe
 */
public record RowChanges(List<Row> inserted, List<Row> updated, List<Key> deleted, boolean erases)
    implements Attachment {

  /** A commit has only one, because each builds on the rows that the last one left. */
  @Override
  public String key() {
    return "views";
  }

  public boolean isEmpty() {
    return inserted.isEmpty() && updated.isEmpty() && deleted.isEmpty();
  }

  /** About what it holds in memory. */
  public int weight() {
    return weight(inserted) + weight(updated) + 96 * deleted.size();
  }

  private static int weight(List<Row> rows) {
    return rows.stream().mapToInt(row -> 128 + row.content().length).sum();
  }
}
