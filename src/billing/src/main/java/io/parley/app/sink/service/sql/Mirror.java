package io.parley.app.sink.service.sql;

import io.parley.app.sink.Message;
import io.parley.app.view.Correction;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.Verdicts;
import io.parley.app.view.index.ViewRow;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes a batch of events to a sink's table, so that the table's rows equal the rows that its view
 * counts (invariant I28 of the design). The view alone decides what counts, and with which values,
 * after it has followed its final statements.
 *
 * <p>The <b>versions</b> of an event are the view's rows of its copies and corrections, and have
 * nothing to do with the version numbers in a cursor. Each of the event's rows in the table is one
 * of these:
 *
 * <ul>
 *   <li><b>current</b>, if the view counts its entry;
 *   <li><b>obsolete</b>, if the view has read its entry and does not count it;
 *   <li><b>retained</b>, if the view lacks its entry, which has expired, was lost in a restore, or
 *       has yet to reach this node.
 * </ul>
 *
 * <p>Each delivered entry that counts gets its row, and obsolete rows are deleted. A new row takes
 * over an obsolete one where it can, because the user's own columns and foreign keys depend on that
 * row. The versions that are left out are recorded in the same transaction, so that {@link
 * StaleEntries} can notice when a verdict changes, and have the entry delivered again. Mirroring an
 * event twice does no harm, so a rewind needs nothing else.
 *
 * <p>For example, n1 and n2 each store the sale 17 during a split, and n2's entry gets a row. After
 * the split, the view counts n1's entry instead. When that is delivered, the row is obsolete. It is
 * updated to name n1's entry, and n2's is recorded as left out.
 *
 * <p>These are the hard cases:
 *
 * <ul>
 *   <li>A view can count a repeat once the first entry has expired. The table keeps only one of the
 *       two rows; see {@link RetainedRow#beats}.
 *   <li>A correction deletes a retained row, unless that was billed and can no longer be credited.
 *       The totals then keep it too, and list the correction as a conflict.
 *   <li>The view is ahead of the sink. An obsolete row waits for a successor that is about to be
 *       delivered, and is marked as stale in case that never comes.
 * </ul>
 *
 * <p>For one transaction.
 */
final class Mirror {
  private final Table table;
  private final Rows rows;
  private final NodeLog log;
  private final RemovalSet removals;
  private final VersionVector cursor;
  private final long start;

  private final List<String> deleted = new ArrayList<>();
  private final List<Rows.Source> updated = new ArrayList<>();
  private final List<Rows.Source> inserted = new ArrayList<>();

  // The changes to the two stored sets (see StoredEntrySet): true adds an entry, false removes it.
  private final Map<EntryRef, Boolean> leftOut = new HashMap<>();
  private final Map<EntryRef, Boolean> stale = new HashMap<>();

  private EntrySet staleBefore = new EntrySet();
  private boolean metRetainedRival;
  private boolean metAmbiguousRow;

  /**
   * @param removals as of after the view was read
   * @param cursor the table's position after the write
   * @param start a stale entry before this timestamp gets no new row, because nobody has asked for
   *     it
   */
  Mirror(
      Table table, Rows rows, NodeLog log, RemovalSet removals, VersionVector cursor, long start) {
    this.table = table;
    this.rows = rows;
    this.log = log;
    this.removals = removals;
    this.cursor = cursor;
    this.start = start;
  }

  /** Call it under the lock. */
  void write(List<ViewEvent> events, EventLookup lookup, Positions positions) throws SQLException {
    List<EntryRef> entries = new ArrayList<>();
    for (ViewEvent event : events) {
      entries.addAll(event.delivered().keySet());
      entries.addAll(event.versions().keySet());
    }
    staleBefore = StoredEntrySet.stale(positions).around(entries);
    List<Map<String, Stored>> found = lookup.find(table, events, staleBefore);
    for (int i = 0; i < events.size(); i++) {
      new EventRows(events.get(i), found.get(i)).mirror();
    }
    table.delete(deleted);
    table.update(updated);
    table.insert(inserted);
    StoredEntrySet.leftOut(positions).change(leftOut);
    StoredEntrySet.stale(positions).change(stale);
  }

  /**
   * Whether a new entry has competed with a retained row. An erasure may delete that row, and so
   * change the outcome.
   */
  boolean hasMetRetainedRival() {
    return metRetainedRival;
  }

  /** Whether it has kept a retained row that a correction may have voided. */
  boolean hasMetAmbiguousRow() {
    return metAmbiguousRow;
  }

  /** The table's rows of one event. */
  private final class EventRows {
    private final ViewEvent event;
    private final Map<String, Stored> found;

    /** The id of the row of each entry that counts. */
    private final Map<EntryRef, String> current = new HashMap<>();

    private final Map<String, Stored> obsolete = new TreeMap<>();
    private final List<RetainedRow> retained = new ArrayList<>();
    private boolean hasNewRow;

    EventRows(ViewEvent event, Map<String, Stored> found) {
      this.event = event;
      this.found = found;
    }

    void mirror() {
      found.values().forEach(this::classify);
      event.versions().values().stream()
          .filter(Verdicts::isLeftOut)
          .forEach(version -> leftOut.put(version.ref(), true));
      event.delivered().forEach(this::deliver);
      obsolete.values().forEach(this::deleteOrDefer);
    }

    /** Sorts a row into current, obsolete or retained. */
    private void classify(Stored row) {
      EntryRef ref = row.ref().orElse(null);
      ViewRow version = event.versions().get(ref);
      boolean delivered = event.delivered().containsKey(ref);
      if (version != null && version.status() == ViewRow.Status.COUNTED) {
        // A new definition can change a further id, and a later repeat must find the row under it.
        if (delivered && Rows.hasOtherFurtherId(row, version)) {
          obsolete.put(row.id(), row);
        } else {
          current.put(version.ref(), row.id());
        }
      } else if (isObsolete(row, version, delivered)) {
        obsolete.put(row.id(), row);
      } else {
        retained.add(new RetainedRow(rows, row));
      }
    }

    /**
     * Whether the row of an entry that does not count must go. It must if the view has read an
     * event from the entry, and left it out. If the view has no event for it, expiry may be the
     * cause, and then the row stays. So it goes only if the entry is known here and has not
     * expired, as when a new filter skips it.
     *
     * @param version the view's row of the entry
     * @param delivered whether the entry is in this batch
     */
    private boolean isObsolete(Stored row, @Nullable ViewRow version, boolean delivered) {
      return (version != null && version.hasEvent())
          || ((version != null || delivered) && !row.hasExpired(removals));
    }

    /**
     * Handles one entry of the batch. A correction first makes the retained rows that it voids
     * obsolete. Then the entry gets its row, if the view counts it.
     */
    private void deliver(EntryRef ref, Message message) {
      if (staleBefore.contains(ref)) {
        stale.put(ref, false);
      }
      if (message.isCorrection() && !retained.isEmpty()) {
        Map<ViewRow, Entry> voided = event.voidedBy(ref, log);
        retained.stream()
            .filter(kept -> !event.staysBilled(kept.row(), ref))
            .filter(
                kept ->
                    kept.isVoidedBy(message.entry(), voided)
                        || kept.isRivalReplacementBefore(message.entry(), log)
                        || event.isOvertaken(kept.row()))
            .toList()
            .forEach(this::giveUp);
        // An event has only one row. If the corrected event's row was found, the remaining ones
        // belong to other events. Otherwise one of them may be meant.
        metAmbiguousRow |=
            obsolete.isEmpty()
                && !current.containsKey(ref)
                && retained.stream()
                    .filter(kept -> !event.staysBilled(kept.row(), ref))
                    .anyMatch(kept -> kept.mayBeVoidedBy(message.entry()));
      }
      ViewRow version = event.versions().get(ref);
      if (version != null && version.isVoidedAt(cursor)) {
        // A restore has lost this event's first entry, whose row is still here, and the event was
        // appended again and then corrected. A rewind may have skipped that correction, so it
        // cannot be relied on to delete the old row.
        retained.stream().filter(kept -> kept.isLostCopyOf(message)).toList().forEach(this::giveUp);
      }
      if (version != null && !Verdicts.isLeftOut(version)) {
        leftOut.put(ref, false);
        if (version.status() == ViewRow.Status.COUNTED && !message.voidsOnly()) {
          place(message, version);
        }
      }
    }

    /** Makes a retained row obsolete, so that it is taken over or deleted. */
    private void giveUp(RetainedRow kept) {
      retained.remove(kept);
      obsolete.put(kept.row().id(), kept.row());
      // A restore can bring the row's entry back and lose its successor. As a left-out entry, it is
      // then found to be stale, and gets its row again.
      kept.row().ref().ifPresent(ref -> leftOut.put(ref, true));
    }

    /**
     * Inserts or updates the row of an entry that counts. It gets none if a retained rival wins, or
     * if it is only stale, is from before the sink's start, and its event has no row to replace.
     */
    private void place(Message message, ViewRow version) {
      EntryRef ref = version.ref();
      String id = current.get(ref);
      if (id == null) {
        boolean unwanted =
            found.isEmpty() && staleBefore.contains(ref) && version.stamp().timestamp() < start;
        if (unwanted || !displaceRivals(message, version)) {
          return;
        }
        id = newId(message, version);
        obsolete.remove(id);
        current.put(ref, id);
        hasNewRow = true;
      }
      Rows.Source source = Rows.Source.ofView(id, message.entry(), version.reading());
      Stored before = found.get(id);
      if (before == null) {
        inserted.add(source);
      } else if (table.differs(before, source)) {
        updated.add(source);
      }
    }

    /** Returns false if a retained row stays in the entry's place. */
    private boolean displaceRivals(Message message, ViewRow version) {
      List<RetainedRow> rivals =
          retained.stream().filter(kept -> kept.isRivalOf(message, version)).toList();
      metRetainedRival |= !rivals.isEmpty();
      for (RetainedRow rival : rivals) {
        if (rival.beats(message, version)) {
          leftOut.put(version.ref(), true);
          // If the rival's entry has not expired, it will either reach this node or turn out to be
          // lost. Both can change the outcome, so this entry stays stale until then.
          stale.put(version.ref(), !rival.row().hasExpired(removals));
          return false;
        }
      }
      rivals.forEach(this::giveUp);
      return true;
    }

    /**
     * Chooses the primary key of a new row; see {@link EventLookup} for its forms. An obsolete
     * row's id is reused, so that the row is updated in place.
     */
    private String newId(Message message, ViewRow version) {
      String first = message.idInView();
      Correction correction = version.correction();
      if (correction != null) {
        return Rows.replacementId(first, correction);
      }
      if (version.identified() == null) {
        return first;
      }
      // The identity's own id is free unless another event with that identity holds it. If this
      // event has an obsolete row under its further id, that row is reused even so.
      String further = Rows.furtherId(first, version);
      boolean taken =
          current.containsValue(first)
              || (found.containsKey(first) && !obsolete.containsKey(first));
      return taken || obsolete.containsKey(further) ? further : first;
    }

    /**
     * Deletes an obsolete row that no new row has taken over. If another entry of its event counts
     * and is still to come, the row stays for that entry, and is marked as stale so that it is
     * looked at again. A row whose correction has been delivered never waits.
     */
    private void deleteOrDefer(Stored row) {
      ViewRow version = row.ref().map(event.versions()::get).orElse(null);
      if (version != null && version.status() == ViewRow.Status.DUPLICATE && !hasNewRow) {
        // This row's entry has become the duplicate of an equal entry, which counts now but has no
        // row. A rewind may have skipped that entry, so it is marked as stale to have it delivered.
        event.versions().values().stream()
            .filter(
                other ->
                    lacksRow(other)
                        && other.identified() != null
                        && other.sighting().content() == version.sighting().content())
            .forEach(other -> stale.put(other.ref(), true));
      }
      if (version != null
          && version.hasEvent()
          && !hasNewRow
          && !version.isVoidedAt(cursor)
          && event.versions().values().stream().anyMatch(this::isAwaited)) {
        stale.put(version.ref(), true);
      } else {
        deleted.add(row.id());
      }
    }

    /**
     * Whether a counted entry without a row will still be delivered, by the feed or as a stale one.
     */
    private boolean isAwaited(ViewRow version) {
      EntryRef ref = version.ref();
      return lacksRow(version)
          && (!ref.isCoveredBy(cursor)
              || staleBefore.contains(ref)
              || stale.getOrDefault(ref, false));
    }

    private boolean lacksRow(ViewRow version) {
      return version.status() == ViewRow.Status.COUNTED
          && !current.containsKey(version.ref())
          && !event.delivered().containsKey(version.ref());
    }
  }
}
