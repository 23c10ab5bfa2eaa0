package io.parley.app.load;

import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Line;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recognises changed rows by the number of their transaction, where no id does. It is first given
 * the stored rows that the file lacks in its time, and then the file's rows that the stream lacks.
 */
final class ChangedSales {
  /** Whether a row differs from a stored one only in its time. */
  boolean anyMoved;

  /** The place of the first new row with the number of one that a person has voided. */
  @Nullable String firstReturned;

  private final FileRows file;
  private final HashTable timeless = new HashTable();
  private final HashTable voided = new HashTable();
  private boolean any;

  ChangedSales(FileRows file) {
    this.file = file;
  }

  void seeMissing(Map<?, ?> row) {
    // Numbers may begin anew each day, so the ends are left out, where consecutive files touch.
    long time = file.time.of(row).orElse(Long.MIN_VALUE);
    if (file.identifier != null && time > file.time.from() && time < file.time.to()) {
      timeless.put(file.hashWithoutTime(row), 1);
      any = true;
    }
  }

  void seeVoided(Map<?, ?> row) {
    if (file.identifier != null && row.get(file.identifier) != null) {
      voided.put(number(row), 1);
      any = true;
    }
  }

  void seeUnmatched(Line line, boolean isNew) {
    if (!any) {
      return;
    }
    anyMoved |= timeless.get(file.hashWithoutTime(line.fields())) != 0;
    if (isNew && firstReturned == null && voided.get(number(line.fields())) != 0) {
      firstReturned = line.place();
    }
  }

  private long number(Map<?, ?> row) {
    return HashTable.hash(String.valueOf(row.get(file.identifier)));
  }
}
