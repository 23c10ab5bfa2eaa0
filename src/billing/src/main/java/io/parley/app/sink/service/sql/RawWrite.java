package io.parley.app.sink.service.sql;

import io.parley.app.sink.Message;
import io.parley.app.view.Correction;
import io.parley.app.view.EventTime;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.Stamp;
import io.parley.replica.internal.history.MovedRanges;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies a batch with corrections to a table of whole entries, which has no view to decide what
 * counts. For one transaction.
 *
 * <p>For example, a sale of 1 is corrected to 10 and then to 11. The table must end with one row,
 * of 11, whether the three entries come in one batch, in several, or again after a rewind. {@link
 * #admit} keeps the sale out if it is known to be corrected. {@link #apply} deletes the row that it
 * may have got earlier, and writes the last replacement under a {@link Rows#replacementId}.
 *
 * <p>The log says which entries are voided (see {@link LoggedCorrections}). If the sale has
 * expired, the log no longer knows it, and its row is searched for by what the correction says
 * about it.
 */
final class RawWrite {
  private final Table table;

  private final LoggedCorrections logged;
  private final MovedRanges moved;

  private final Set<String> deleted = new TreeSet<>();

  /** The rows of replacements that were looked up, as they will be after the write. */
  private final Map<String, Stored> replacements = new HashMap<>();

  private final Map<String, Rows.Source> written = new LinkedHashMap<>();

  RawWrite(Table table, LoggedCorrections logged, MovedRanges moved) {
    this.table = table;

    this.logged = logged;
    this.moved = moved;
  }

  /**
   * Returns the events that should get a row. An event gets none if the log has a correction that
   * voids it, or if the table has the row of its replacement. If that row is detached, the log has
   * lost the correction, so the row is deleted and the event counts again.
   */
  List<Rows.Source> admit(List<Rows.Source> events) throws SQLException {
    List<List<String>> ids = events.stream().map(one -> Rows.replacementIds(one.entry())).toList();
    Map<String, Stored> found = byId(table.find(ids.stream().flatMap(List::stream).toList()));
    List<Rows.Source> admitted = new ArrayList<>();
    for (int i = 0; i < events.size(); i++) {
      Rows.Source event = events.get(i);
      List<Stored> replaced = ids.get(i).stream().map(found::get).filter(Objects::nonNull).toList();
      if (logged.isVoided(event.entry())) {
        table.delete(List.of(event.id()));
      } else if (replaced.stream().allMatch(Stored::isDetached)) {
        table.delete(replaced.stream().map(Stored::id).toList());
        admitted.add(event);
      }
    }
    return admitted;
  }

  /**
   * Writes rows whose ids may be taken, and returns whether one was. Of two equal entries the
   * earlier one stays, and an entry that is sent again mends its own row.
   */
  static boolean upsert(Table table, List<Rows.Source> events) throws SQLException {
    Map<String, Rows.Source> earliest = new LinkedHashMap<>();
    events.forEach(
        event ->
            earliest.merge(
                event.id(),
                event,
                (one, other) -> one.entry().timestamp() < other.entry().timestamp() ? one : other));
    List<Rows.Source> updated = new ArrayList<>();
    for (Stored row : table.find(earliest.keySet())) {
      Rows.Source event = earliest.remove(row.id());
      if (event != null
          && (row.isDetached() || row.number(Rows.APPENDED) >= event.entry().timestamp())
          && table.differs(row, event)) {
        updated.add(event);
      }
    }
    table.update(updated);
    table.insert(earliest.values());
    return earliest.size() < events.size();
  }

  /**
   * Deletes the rows that corrections have voided, and writes their replacements. Call it after the
   * events of the same write have their rows. The changes are collected first, so that a
   * replacement which follows another updates its row, and the user's own columns survive.
   *
   * @param cursor the table's position after the write
   */
  void apply(List<Message> corrections, VersionVector cursor) throws SQLException {
    List<Entry> entries = corrections.stream().map(Message::entry).toList();
    replacements.putAll(
        byId(
            table.find(
                entries.stream().flatMap(one -> Rows.replacementIds(one).stream()).toList())));
    Set<String> existingIds = Set.copyOf(replacements.keySet());
    Map<Stamp, List<Stored>> unknown = rowsWithoutEntries(entries);
    for (Message correction : corrections) {
      List<Stored> covered = unknown.getOrDefault(correction.entry().stamp(), List.of());
      covered.forEach(row -> deleted.add(row.id()));
      replace(correction, covered);
    }
    collectVoidedRows(cursor);
    // These replacements were displaced by a later correction.
    existingIds.stream().filter(id -> !replacements.containsKey(id)).forEach(deleted::add);
    // A voided replacement whose id its successor takes is updated instead.
    deleted.removeAll(written.keySet());
    table.delete(deleted);
    table.update(written.values().stream().filter(row -> existingIds.contains(row.id())).toList());
    table.insert(written.values().stream().filter(row -> !existingIds.contains(row.id())).toList());
  }

  /**
   * Adds the rows of the voided entries that the log still has to {@link #deleted}. A correction
   * beyond the cursor does not count yet, because it deletes the row when it is delivered.
   */
  private void collectVoidedRows(VersionVector cursor) throws SQLException {
    List<LoggedCorrections.Known> voided =
        logged.voided().filter(one -> one.isVoidedAt(cursor)).toList();
    rowsOf(voided.stream().map(LoggedCorrections.Known::ref).toList())
        .values()
        .forEach(row -> deleted.add(row.id()));
    // Equal entries share a row, which names the earliest. If that one has expired and its retry is
    // voided, the search by origin and version above misses the row, but the id is the same.
    voided.stream()
        .flatMap(one -> Stream.ofNullable(one.entry()))
        .forEach(entry -> deleted.add(new Message(entry, false).id()));
  }

  /**
   * Puts a correction's replacement, if it has one, in the place of earlier replacements.
   *
   * @param covered the event's rows whose entries the log lacks; see {@link #rowsWithoutEntries}
   */
  private void replace(Message correction, List<Stored> covered) {
    Entry entry = correction.entry();
    List<Stored> rivals =
        Rows.replacementIds(entry).stream()
            .map(replacements::get)
            .filter(Objects::nonNull)
            .toList();
    // The row of a later replacement stays. So does this correction's own row, if the correction
    // comes again without its body, as after it has expired.
    if (rivals.stream()
        .flatMap(row -> row.stamp().stream())
        .map(stamp -> Rows.LOG_ORDER.compare(stamp, entry.stamp()))
        .anyMatch(order -> order > 0 || (order == 0 && correction.voidsOnly()))) {
      return;
    }
    for (Stored row : rivals) {
      replacements.remove(row.id());
      written.remove(row.id());
    }
    Rows.Source source = Rows.of(correction).orElse(null);
    if (source != null && !logged.isVoided(entry)) {
      // The replacement's row shows the identity of the corrected event. That is taken from a
      // voided entry, or else from a row that it replaces.
      Optional<Identity> identity =
          Stream.concat(
                  logged.voidedBy(entry).stream()
                      .flatMap(one -> Stream.ofNullable(one.entry()))
                      .flatMap(one -> Stream.ofNullable(one.attributes().identity())),
                  Stream.concat(covered.stream(), rivals.stream())
                      .flatMap(row -> row.identity().stream()))
              .findFirst();
      Rows.Source row = source.withIdentity(identity.orElse(null));
      written.put(row.id(), row);
      replacements.put(row.id(), Stored.of(row, table.columns()));
    }
  }

  /**
   * By correction, the rows that it covers although the log may lack their entries, as after they
   * have expired. A row is looked for at the origin and version that the correction names, and
   * under the id that its event has if it is without an identity. If neither the table nor the log
   * has the event then, the table is searched by the event's time.
   */
  private Map<Stamp, List<Stored>> rowsWithoutEntries(List<Entry> corrections) throws SQLException {
    Map<EntryRef, Stored> originals =
        rowsOf(
            corrections.stream()
                .flatMap(one -> Stream.ofNullable(correctionIn(one).original()))
                .filter(ref -> !logged.has(ref))
                .toList());
    Map<Stamp, List<Stored>> all = new HashMap<>();
    List<Entry> unmatched = new ArrayList<>();
    for (Entry entry : corrections) {
      List<Stored> covered = new ArrayList<>();
      all.put(entry.stamp(), covered);
      Rows.originalOf(correctionIn(entry), moved).map(originals::get).ifPresent(covered::add);
      covered.addAll(table.find(Message.idOfPlainEvent(entry).stream().toList()));
      if (covered.isEmpty() && !logHasEventOf(entry)) {
        unmatched.add(entry);
      }
    }
    // No index finds a whole entry by its identity, so this is the last resort.
    for (Stored row : table.atTimes(unmatched.stream().map(RawWrite::timeOf).toList())) {
      unmatched.stream()
          .filter(entry -> isOriginal(row, entry))
          .forEach(entry -> Objects.requireNonNull(all.get(entry.stamp())).add(row));
    }
    return all;
  }

  /**
   * Whether the log has an original that this correction voids, and not just earlier corrections.
   */
  private boolean logHasEventOf(Entry correction) {
    return logged.voidedBy(correction).stream().anyMatch(one -> one.entry() != null);
  }

  /** Whether a row has the time, stream and identity of the event that a correction names. */
  private static boolean isOriginal(Stored row, Entry correction) {
    String stream = correction.stream();
    return row.values().get(Rows.TIME) instanceof OffsetDateTime time
        && time.isEqual(timeOf(correction))
        && stream.equals(row.text(Rows.STREAM))
        && !Rows.isReplacement(row)
        && row.identity()
            .filter(identity -> identity.hash(stream).equals(correctionIn(correction).subject()))
            .isPresent();
  }

  private static OffsetDateTime timeOf(Entry correction) {
    return EventTime.instant(correctionIn(correction).appended()).atOffset(ZoneOffset.UTC);
  }

  private static Correction correctionIn(Entry correction) {
    return Correction.in(correction).orElseThrow();
  }

  private Map<EntryRef, Stored> rowsOf(List<EntryRef> entries) throws SQLException {
    Map<EntryRef, Stored> found = new HashMap<>();
    table.rowsOf(entries).forEach((ref, own) -> found.put(ref, own.get(0)));
    return found;
  }

  private static Map<String, Stored> byId(Collection<Stored> some) {
    return some.stream().collect(Collectors.toMap(Stored::id, row -> row, (one, other) -> one));
  }
}
