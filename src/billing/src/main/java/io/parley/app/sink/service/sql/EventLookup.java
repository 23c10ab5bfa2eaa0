package io.parley.app.sink.service.sql;

import io.parley.app.sink.Message;
import io.parley.app.view.Correction;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.ViewRow;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.history.MovedRanges;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows that a sink's table already has for a batch of events, with a few queries for the
 * whole batch.
 *
 * <p>Rows are found by their primary key, which has three forms. The first row of an identity has
 * {@link Message#idInView}. Another event that reuses the identity has a {@link Rows#furtherId},
 * which begins with that id. The replacement from a correction has a {@link Rows#replacementId}.
 * Each instance serves one batch.
 */
final class EventLookup {
  private final MovedRanges moved;
  private final boolean corrected;
  private final boolean mayHaveOutdatedIds;
  private final long lastExpiredTime;

  // The values of these maps are the index of the event that needs the row.
  private final Map<String, Integer> ids = new HashMap<>();
  private final Map<String, Integer> prefixes = new HashMap<>();
  private final Map<EntryRef, Integer> entries = new HashMap<>();

  /**
   * @param corrected whether the table can have rows of replacements
   * @param hasLostRows whether it has rows of entries that a restore has taken from the log
   */
  EventLookup(
      Rows rows, RemovalSet removals, MovedRanges moved, boolean corrected, boolean hasLostRows) {
    this.moved = moved;
    this.corrected = corrected;
    // A further id depends on how the view reads the entry, and a view with periods can be
    // redefined. The rows of lost entries are not written again then, and keep their old ids.
    this.mayHaveOutdatedIds = hasLostRows && Objects.requireNonNull(rows.view).period() != null;
    this.lastExpiredTime =
        removals.expiries().latestOf(Objects.requireNonNull(rows.view), stream -> true);
  }

  /** For each event, its rows by their ids. */
  List<Map<String, Stored>> find(Table table, List<ViewEvent> events, EntrySet stale)
      throws SQLException {
    List<Map<String, Stored>> found = new ArrayList<>();
    for (ViewEvent event : events) {
      add(found.size(), event, stale);
      found.add(new TreeMap<>());
    }
    BiConsumer<Stored, @Nullable Integer> take =
        (row, position) -> found.get(Objects.requireNonNull(position)).put(row.id(), row);
    table.find(ids.keySet()).forEach(row -> take.accept(row, ids.get(row.id())));
    table
        .withIdsBeginning(prefixes.keySet())
        .forEach(row -> take.accept(row, prefixes.get(row.id().substring(0, Rows.ID_CHARS))));
    table
        .rowsOf(List.copyOf(entries.keySet()))
        .forEach((ref, own) -> own.forEach(row -> take.accept(row, entries.get(ref))));
    return found;
  }

  /**
   * Notes which rows to fetch for the event at this position of the batch. An entry that the view
   * lacks needs none, unless it is stale. The search by prefix is used only where a row may have an
   * id that cannot be computed from the view's present versions.
   */
  private void add(int position, ViewEvent event, EntrySet stale) {
    event
        .delivered()
        .forEach(
            (ref, message) -> {
              ViewRow version = event.versions().get(ref);
              if (version == null && !stale.contains(ref)) {
                return;
              }
              if (corrected) {
                Rows.replacementIds(message.entry()).forEach(id -> ids.put(id, position));
              }
              if (message.isCorrection()) {
                addOriginals(position, message.entry());
              } else if (version == null
                  || stale.contains(ref)
                  || mayHaveOutdatedIds
                  || mayHaveExpiredRival(version)) {
                prefixes.put(message.idInView(), position);
              } else {
                addCopies(position, message.idInView(), event);
              }
            });
    for (ViewRow version : event.versions().values()) {
      // An entry without an id that takes part in a correction is also looked up by its place.
      if (version.identity() == null && version.revision() != null) {
        entries.put(version.ref(), position);
      }
    }
  }

  /**
   * Looks an event's rows up by their exact ids. A prefix would also find all expired rows of an id
   * that is reused every day.
   */
  private void addCopies(int position, String id, ViewEvent event) {
    if (ids.put(id, position) == null) {
      for (ViewRow version : event.versions().values()) {
        if (version.identified() != null) {
          ids.put(Rows.furtherId(id, version), position);
        }
      }
    }
  }

  /**
   * Looks for the row of a correction's event in three ways: by identity, by plain id and by place.
   */
  private void addOriginals(int position, Entry entry) {
    Correction correction = Correction.in(entry).orElseThrow();
    prefixes.put(Message.idInView(correction.subject(), entry.stream()), position);
    Message.idOfPlainEvent(entry).ifPresent(id -> ids.put(id, position));
    Rows.originalOf(correction, moved).ifPresent(ref -> entries.putIfAbsent(ref, position));
  }

  /**
   * Whether an entry was written so soon after the last expired one that it may repeat an expired
   * entry, whose row the view no longer knows of; see {@link RetainedRow}.
   */
  private boolean mayHaveExpiredRival(ViewRow version) {
    ViewRow.Identified identified = version.identified();
    return identified != null
        && lastExpiredTime > 0
        && version.stamp().timestamp() - lastExpiredTime <= identified.window().retention();
  }
}
