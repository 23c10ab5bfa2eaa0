package io.parley.app.sink.sql;

import io.parley.app.sink.Message;
import io.parley.app.view.Correction;
import io.parley.app.view.EventTime;
import io.parley.app.view.Sighting;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.Stamp;
import io.parley.replica.internal.MovedRanges;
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
 * Makes a table follow corrections. The rows of a corrected event go, and its last replacement gets
 * a row with an id of its own. For one transaction.
 */
final class Correcting {
  private final Table table;
  private final Rows rows;
  private final Revisions revisions;
  private final MovedRanges moved;

  private final Set<String> deleted = new TreeSet<>();

  /** The rows of replacements that were looked up, as they will be after the write. */
  private final Map<String, Stored> replacements = new HashMap<>();

  private final Map<String, Rows.Source> written = new LinkedHashMap<>();

  Correcting(Table table, Rows rows, Revisions revisions, MovedRanges moved) {
    this.table = table;
    this.rows = rows;
    this.revisions = revisions;
    this.moved = moved;
  }

  /**
   * Leaves out the events that are voided, or whose replacement has a row. It deletes that row if
   * the log has lost the correction.
   */
  List<Rows.Source> admit(List<Rows.Source> events) throws SQLException {
    List<List<String>> ids =
        events.stream().map(one -> Revisions.replacementIds(one.entry())).toList();
    Map<String, Stored> found = byId(table.find(ids.stream().flatMap(List::stream).toList()));
    List<Rows.Source> admitted = new ArrayList<>();
    for (int i = 0; i < events.size(); i++) {
      Rows.Source event = events.get(i);
      List<Stored> replaced = ids.get(i).stream().map(found::get).filter(Objects::nonNull).toList();
      boolean voided = revisions.isVoided(event.entry());
      if (voided && rows.hasRivals(event)) {
        // It gets no row, but it may beat an entry that has one.
        admitted.add(event);
      } else if (voided) {
        table.delete(event.id());
      } else if (replaced.stream().allMatch(Stored::isDetached)) {
        for (Stored row : replaced) {
          table.delete(row.id());
        }
        admitted.add(event);
      }
    }
    return admitted;
  }

  /**
   * Call it after the events of the same write have their rows.
   *
   * @param cursor the table's position after the write
   */
  void apply(List<Message> corrections, VersionVector cursor) throws SQLException {
    List<Entry> entries = corrections.stream().map(Message::entry).toList();
    replacements.putAll(
        byId(
            table.find(
                entries.stream().flatMap(one -> Revisions.replacementIds(one).stream()).toList())));
    Set<String> stored = Set.copyOf(replacements.keySet());
    Map<Stamp, List<Stored>> unknown = unknownRows(entries);
    for (Message correction : corrections) {
      List<Stored> covered = unknown.getOrDefault(correction.entry().stamp(), List.of());
      covered.forEach(row -> deleted.add(row.id()));
      replace(correction, covered);
    }
    List<Revisions.Known> due = revisions.voided().filter(one -> one.isVoidedAt(cursor)).toList();
    rowsOf(due.stream().map(Revisions.Known::ref).toList())
        .values()
        .forEach(row -> deleted.add(row.id()));
    // The row of a whole entry may have been written for an equal one that has expired.
    due.stream()
        .flatMap(one -> Stream.ofNullable(one.entry()))
        .forEach(entry -> deleted.add(new Message(entry, false).id()));
    stored.stream().filter(id -> !replacements.containsKey(id)).forEach(deleted::add);
    deleted.removeAll(written.keySet());
    for (String id : deleted) {
      table.delete(id);
    }
    table.update(written.values().stream().filter(row -> stored.contains(row.id())).toList());
    table.insert(written.values().stream().filter(row -> !stored.contains(row.id())).toList());
  }

  /** Puts a correction's replacement, if it has one, in the place of earlier replacements. */
  private void replace(Message correction, List<Stored> covered) {
    Entry entry = correction.entry();
    List<Stored> others =
        Revisions.replacementIds(entry).stream()
            .map(replacements::get)
            .filter(Objects::nonNull)
            .toList();
    // A correction that comes again after it has expired must not delete its own row.
    if (others.stream()
        .flatMap(row -> row.stamp().stream())
        .map(stamp -> Revisions.LOG_ORDER.compare(stamp, entry.stamp()))
        .anyMatch(order -> order > 0 || (order == 0 && correction.voidsOnly()))) {
      return;
    }
    for (Stored row : others) {
      replacements.remove(row.id());
      written.remove(row.id());
    }
    Rows.Source source = rows.of(correction).filter(Rows.Source::isReadable).orElse(null);
    if (source != null && !revisions.isVoided(entry)) {
      Optional<Identity> identity =
          Stream.concat(
                  revisions.voidedBy(entry).stream()
                      .flatMap(one -> Stream.ofNullable(one.entry()))
                      .flatMap(one -> Stream.ofNullable(one.attributes().identity())),
                  Stream.concat(covered.stream(), others.stream())
                      .filter(row -> !rows.areOfView())
                      .flatMap(row -> row.identity().stream()))
              .findFirst();
      Rows.Source row = source.withIdentity(identity.orElse(null));
      written.put(row.id(), row);
      replacements.put(row.id(), Stored.of(row, table.columns()));
    }
  }

  /** By correction, the rows that it covers although the view or the log lacks their entries. */
  private Map<Stamp, List<Stored>> unknownRows(List<Entry> corrections) throws SQLException {
    Map<EntryRef, Stored> originals =
        rowsOf(
            corrections.stream()
                .flatMap(one -> Stream.ofNullable(eventOf(one).original()))
                .filter(ref -> !revisions.has(ref))
                .toList());
    Map<Stamp, List<Stored>> all = new HashMap<>();
    List<Entry> unmatched = new ArrayList<>();
    for (Entry entry : corrections) {
      List<Stored> covered = new ArrayList<>();
      all.put(entry.stamp(), covered);
      EntryRef original = eventOf(entry).original();
      if (original != null && originals.containsKey(original) && !isMoved(original)) {
        covered.add(originals.get(original));
      }
      covered.addAll(table.find(Message.idOfPlainEvent(entry).stream().toList()));
      if (rows.areOfView()) {
        table.withIdBeginning(Message.idInView(eventOf(entry).subject(), entry.stream())).stream()
            .filter(row -> row.ref().filter(revisions::has).isEmpty() && covers(entry, row))
            .forEach(covered::add);
      } else if (covered.isEmpty()
          && revisions.voidedBy(entry).stream().allMatch(one -> one.entry() == null)) {
        unmatched.add(entry);
      }
    }
    // No index finds a whole entry by its identity, so this is the last resort.
    for (Stored row : table.atTimes(unmatched.stream().map(Correcting::timeOf).toList())) {
      unmatched.stream()
          .filter(entry -> isOriginal(row, entry))
          .forEach(entry -> Objects.requireNonNull(all.get(entry.stamp())).add(row));
    }
    return all;
  }

  /** After a fork, the place may be that of another entry. */
  private boolean isMoved(EntryRef place) {
    return moved.all().stream()
        .map(MovedRanges.Recorded::range)
        .anyMatch(
            range -> range.origin().equals(place.origin()) && range.includes(place.version()));
  }

  /** Whether a view's row with the event's identity is of that event. A row lacks the content. */
  private boolean covers(Entry correction, Stored row) {
    Correction event = eventOf(correction);
    if (revisions.voidedBy(correction).stream()
        .flatMap(one -> Stream.ofNullable(one.reading()))
        .anyMatch(reading -> reading.rejection() == null && rows.isSameEvent(row, reading))) {
      return true;
    }
    long written = row.number(row.number(Rows.WRITTEN) > 0 ? Rows.WRITTEN : Rows.APPENDED);
    if (row.text(Rows.SITE) != null) {
      // The times are by two clocks, but a site uses an id again only after its retention.
      return Math.abs(written - event.appended()) <= event.retention() / 2;
    }
    return row.stamp()
        .map(stamp -> new Sighting(0, ~event.content(), stamp.origin().node().hashCode(), written))
        .map(event::covers)
        .orElse(written == event.appended());
  }

  private static boolean isOriginal(Stored row, Entry correction) {
    String stream = correction.stream();
    return row.values().get(Rows.TIME) instanceof OffsetDateTime time
        && time.isEqual(timeOf(correction))
        && stream.equals(row.text(Rows.STREAM))
        && !Rows.isReplacement(row)
        && row.identity()
            .filter(identity -> identity.hash(stream).equals(eventOf(correction).subject()))
            .isPresent();
  }

  private static OffsetDateTime timeOf(Entry correction) {
    return EventTime.instant(eventOf(correction).appended()).atOffset(ZoneOffset.UTC);
  }

  private static Correction eventOf(Entry correction) {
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
