package io.parley.app.sink.service.sql;

import io.parley.app.sink.Message;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.Revision;
import io.parley.app.view.index.Verdicts;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * All that a view knows about one event of a batch, as input for {@link Mirror}.
 *
 * <p>Say that sale 1001 is appended, appended again by a retry, and then replaced by a correction.
 * The view has three rows with the same {@link ViewRow#event}. These are the event's
 * <b>versions</b>, which have nothing to do with the version number in an {@link EntryRef}. A batch
 * may deliver only the correction, but the sale's row in the table came from the first entry, so
 * all three are loaded. Several versions count only if an id was reused for different events.
 *
 * <p>Once the first entry has expired, the view forgets it, while its row in the table is
 * <b>retained</b>. {@link #voidedBy}, {@link #staysBilled} and {@link #isOvertaken} help to decide
 * whether a correction deletes such a row.
 *
 * @param delivered its entries in the batch that is being written
 * @param versions the view's rows of its first entry, its duplicates and its corrections
 * @param uncredited the delivered corrections that cannot take back what was billed
 */
record ViewEvent(
    Verdicts verdicts,
    Map<EntryRef, Message> delivered,
    Map<EntryRef, ViewRow> versions,
    Set<EntryRef> uncredited) {

  /** Groups a batch by event, in the batch's order. */
  static List<ViewEvent> read(ViewReader reader, NodeLog log, List<Message> messages) {
    Verdicts verdicts = new Verdicts(reader);
    Map<EntryRef, ViewRow> rows = new HashMap<>();
    reader
        .rowsAt(messages.stream().map(message -> EntryRef.of(message.entry())).toList())
        .forEach(row -> rows.put(row.ref(), row));
    Map<Key, ViewEvent> events = new LinkedHashMap<>();
    Set<Key> withOtherRows = new HashSet<>();
    List<ViewRow> corrections = new ArrayList<>();
    for (Message message : messages) {
      EntryRef ref = EntryRef.of(message.entry());
      ViewRow row = rows.get(ref);
      if (message.isCorrection()) {
        // An expired correction has left the view, but its header still voids.
        row = row == null ? ViewRow.ofCorrection(message.entry()) : row;
        corrections.add(row);
      }
      Key key = row == null ? ViewRow.eventOf(message.entry()) : row.event();
      ViewEvent event =
          events.computeIfAbsent(
              key,
              first ->
                  new ViewEvent(
                      verdicts, new LinkedHashMap<>(2), new LinkedHashMap<>(2), new HashSet<>()));
      event.delivered.put(ref, message);
      if (row != null) {
        event.versions.put(ref, row);
        // Only a row with duplicates or corrections has other rows that are worth a query.
        if (row.copied() || row.revision() != null) {
          withOtherRows.add(key);
        }
      }
    }
    Function<ViewRow, ViewEvent> eventOf = row -> Objects.requireNonNull(events.get(row.event()));
    if (!withOtherRows.isEmpty()) {
      reader.events(withOtherRows).values().stream()
          .flatMap(List::stream)
          .forEach(row -> eventOf.apply(row).versions.put(row.ref(), row));
    }
    // A credit is impossible only for an event that was billed and is gone. So the statements are
    // asked only if the view has billing periods, and some of its entries have expired.
    ViewDefinition view = verdicts.definition();
    if (!corrections.isEmpty()
        && view.period() != null
        && log.removals().expiries().latestOf(view, stream -> true) > 0) {
      log.lackingCredit(reader, corrections)
          .forEach(row -> eventOf.apply(row).uncredited.add(row.ref()));
    }
    return List.copyOf(events.values());
  }

  /**
   * The event's first entry and duplicates, as far as a correction voids them, with their entries
   * from the log. The correction's own position serves as the cursor, so later corrections are
   * ignored. It reads the log once for each.
   */
  Map<ViewRow, Entry> voidedBy(EntryRef correction, NodeLog log) {
    VersionVector upTo = VersionVector.EMPTY.with(correction.origin(), correction.version());
    Map<ViewRow, Entry> voided = new HashMap<>();
    versions.forEach(
        (ref, version) -> {
          if (version.correction() == null && version.isVoidedAt(upTo)) {
            log.entries(ref.origin(), ref.version() - 1, ref.version())
                .forEach(entry -> voided.put(version, entry));
          }
        });
    return voided;
  }

  /**
   * Whether a retained row must stay in spite of a delivered correction. Say that March's final
   * statement has billed a sale, the sale expires, and is then voided. If no statement can credit
   * it any more, the totals keep it, and so must the table.
   */
  boolean staysBilled(Stored row, EntryRef correction) {
    return uncredited.contains(correction) && isInFinalStatement(row);
  }

  /**
   * Whether a retained row is a replacement that a later correction has voided before any final
   * statement has read it. Say that n1 replaces a sale during a split, and n2 then corrects it too.
   * Both sides can write to the table, so n2's correction may have been delivered before n1's row
   * existed. That row must go although the correction at hand is not the one that voids it.
   */
  boolean isOvertaken(Stored row) {
    return row.ref()
        .map(versions::get)
        .filter(own -> own.correction() != null && !isInFinalStatement(row))
        .filter(own -> versions.values().stream().anyMatch(other -> Revision.voids(other, own)))
        .isPresent();
  }

  /** Whether a final statement has read the entry of a row in the table. */
  private boolean isInFinalStatement(Stored row) {
    return row.position()
        .filter(at -> verdicts.isSettled(row.ref().orElseThrow(), at.getValue()))
        .isPresent();
  }

  /** Whether a delivered entry has expired between these two moments. */
  boolean hasExpiredBetween(RemovalSet.Expiries before, RemovalSet.Expiries after) {
    return delivered.values().stream()
        .map(Message::entry)
        .anyMatch(
            entry ->
                after.covers(EntryRef.of(entry), entry.stream())
                    && !before.covers(EntryRef.of(entry), entry.stream()));
  }
}
