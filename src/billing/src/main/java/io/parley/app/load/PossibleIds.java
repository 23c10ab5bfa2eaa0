package io.parley.app.load;

import io.parley.app.load.IdColumns.Proposal;
import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.read.HashTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Columns that may identify a row, although nobody has said so. A column drops out once two rows of
 * the input, or two stored rows, share a value. The others decide nothing, but are a reason to ask
 * if a new row has the value of a stored one.
 */
final class PossibleIds {
  private final List<Proposal> remaining;
  private final HashTable own = new HashTable();
  private final HashTable stored = new HashTable();

  /** The stored events with a value that the input had shown by then. */
  private final Map<Long, Event> events = new HashMap<>();

  PossibleIds(List<Proposal> candidates) {
    this.remaining = new ArrayList<>(candidates);
  }

  boolean isEmpty() {
    return remaining.isEmpty();
  }

  void see(Map<?, ?> row) {
    note(own, row);
  }

  void seeStored(Event event) {
    note(stored, event.asLoaded());
    for (Proposal ids : remaining) {
      if (own.get(value(ids, event.asLoaded())) != 0) {
        events.put(value(ids, event.asLoaded()), event);
      }
    }
  }

  private void note(HashTable values, Map<?, ?> row) {
    for (Proposal ids : List.copyOf(remaining)) {
      if (ids.columns().stream().allMatch(row::containsKey)) {
        long value = value(ids, row);
        if (values.get(value) != 0 && !ids.numbered()) {
          remaining.remove(ids);
        }
        values.put(value, 1);
      }
    }
  }

  /** The first columns in which a stored row has this row's values; or null. */
  @Nullable Proposal sharedBy(Map<?, ?> row) {
    return remaining.stream()
        .filter(ids -> stored.get(value(ids, row)) != 0)
        .findFirst()
        .orElse(null);
  }

  /** That stored row, if it was kept. */
  @Nullable Event eventLike(Map<?, ?> row) {
    Proposal ids = sharedBy(row);
    return ids == null ? null : events.get(value(ids, row));
  }

  private static long value(Proposal ids, Map<?, ?> row) {
    return HashTable.hash(ids.columns() + IdColumns.id(row, ids.columns()));
  }
}
