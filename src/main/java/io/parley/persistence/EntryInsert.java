package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import jakarta.persistence.EntityManager;
import java.util.Collections;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Inserts log entries, several in one statement. Native, because JPQL has no insert, and an entity
 * for each costs a third of the rows per second; the statement is standard SQL.
 */
final class EntryInsert {
  /** Rows in one statement, largest first. Any batch needs only these few prepared statements. */
  private static final int[] ROWS = {64, 32, 16, 8, 4, 2, 1};

  private static final int COLUMNS = 8;

  private static final List<String> STATEMENTS =
      IntStream.of(ROWS).mapToObj(EntryInsert::statement).toList();

  private final EntityManager em;

  EntryInsert(EntityManager em) {
    this.em = em;
  }

  private static String statement(int rows) {
    String values =
        String.join(", ", Collections.nCopies(rows, "(?" + ", ?".repeat(COLUMNS - 1) + ")"));
    return "insert into parley_entry"
        + " (id, version, stamp, media_type, size_bytes, salt, digest, payload) values "
        + values;
  }

  void insert(List<Entry> entries, ToIntFunction<Origin> numbers) {
    int next = 0;
    for (int i = 0; i < ROWS.length; i++) {
      while (entries.size() - next >= ROWS[i]) {
        insert(STATEMENTS.get(i), entries.subList(next, next + ROWS[i]), numbers);
        next += ROWS[i];
      }
    }
  }

  private void insert(String statement, List<Entry> entries, ToIntFunction<Origin> numbers) {
    Object[] values = new Object[entries.size() * COLUMNS];
    int at = 0;
    for (Entry entry : entries) {
      values[at++] = OriginKey.of(numbers.applyAsInt(entry.origin()), entry.sequence());
      values[at++] = entry.version();
      values[at++] = entry.timestamp();
      values[at++] = entry.mediaType();
      values[at++] = entry.payload().length;
      values[at++] = entry.salt();
      values[at++] = entry.digest().bytes();
      values[at++] = entry.payload();
    }
    Statements.update(em, statement, values);
  }
}
