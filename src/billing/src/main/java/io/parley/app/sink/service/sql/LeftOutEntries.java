package io.parley.app.sink.service.sql;

import io.parley.app.sink.TargetException;
import io.parley.app.view.index.Verdicts;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the entries that a view leaves out with those that were left out of a sink's table. An
 * entry that is in only one of the two sets is stale; see {@link StaleEntries}.
 *
 * <p>If only the view leaves it out, it has ceased to count, and its row must go. If only the table
 * has left it out, it has either begun to count and needs a row, or has left the view, as by
 * expiring. The view is asked for the entry to tell these apart. It changes nothing.
 *
 * @param recorded the entries that {@link Mirror} has left out
 * @param views reads the view
 */
record LeftOutEntries(StoredEntrySet recorded, StaleEntries views) {

  /**
   * The result of a comparison.
   *
   * @param lacksVerdicts whether an entry that may be stale has left the view
   */
  record Differences(EntrySet stale, boolean lacksVerdicts) {}

  /**
   * Compares only the entries whose verdicts have changed since the last comparison.
   *
   * @param changes true for an entry that the view leaves out now
   */
  Differences compareChanges(Map<EntryRef, Boolean> changes) throws SQLException, TargetException {
    EntrySet stored = recorded.around(changes.keySet());
    List<EntryRef> stale =
        changes.entrySet().stream()
            .filter(change -> stored.contains(change.getKey()) != change.getValue())
            .map(Map.Entry::getKey)
            .toList();
    // An entry that has ceased to count is stale even if it has left the view since, because
    // StaleReader must check whether it has kept a row. One that was left out has no row, so if it
    // has left the view, there is nothing to deliver.
    EntrySet differing = EntrySet.of(stale);
    Set<EntryRef> gone = new HashSet<>(stale.stream().filter(stored::contains).toList());
    if (!gone.isEmpty()) {
      views.readView(reader -> reader.rowsAt(gone)).forEach(row -> gone.remove(row.ref()));
      gone.forEach(differing::remove);
    }
    return new Differences(differing, !gone.isEmpty());
  }

  /**
   * Compares the two sets whole, for when the view's changes are unknown. It begins with the view's
   * set, and reads the recorded one a few blocks at a time.
   */
  Differences compareAll() throws SQLException, TargetException {
    boolean lacksVerdicts = false;
    EntrySet differing = new EntrySet();
    VersionVector read =
        views.readView(
            reader -> {
              Verdicts verdicts = new Verdicts(reader);
              VersionVector cursor = verdicts.cursor();
              verdicts.forEachLeftOut(differing::add);
              return cursor;
            });
    long next = 0;
    for (EntrySet stored = recorded.from(next);
        !stored.blocks().isEmpty();
        stored = recorded.from(next)) {
      Set<EntryRef> onlyStored = new HashSet<>();
      for (long block : stored.blocks()) {
        for (EntryRef entry : stored.entriesIn(block)) {
          if (!differing.remove(entry)) {
            onlyStored.add(entry);
          }
        }
        next = block + 1;
      }
      // Those that have left the view stay recorded, because a restore can bring them back.
      for (ViewRow row : views.readView(reader -> reader.rowsAt(onlyStored))) {
        differing.add(row.ref());
        onlyStored.remove(row.ref());
      }
      for (EntryRef entry : onlyStored) {
        // The view lacks this entry. If it has read past it, the verdict is lost. Otherwise the
        // entry has yet to reach the view, and is stale so that it is judged once it has.
        if (entry.isCoveredBy(read)) {
          lacksVerdicts = true;
        } else {
          differing.add(entry);
        }
      }
    }
    return new Differences(differing, lacksVerdicts);
  }
}
