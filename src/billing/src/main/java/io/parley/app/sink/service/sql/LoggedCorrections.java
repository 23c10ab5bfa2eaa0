package io.parley.app.sink.service.sql;

import io.parley.app.sink.Message;
import io.parley.app.view.Correction;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out from the log which entries of a batch's events are voided by corrections. A table that
 * is filled from a view gets that from the view, but a table of whole entries needs this class. An
 * entry is voided by a correction of its event, and a correction by any later one.
 */
final class LoggedCorrections {

  /**
   * An entry of an event, or one of its corrections.
   *
   * @param voidedBy the corrections that take its place
   * @param entry null for a correction
   */
  record Known(EntryRef ref, List<Stamp> voidedBy, @Nullable Entry entry) {
    boolean isVoidedAt(VersionVector cursor) {
      return voidedBy.stream().anyMatch(one -> one.version() <= cursor.get(one.origin()));
    }
  }

  private final Map<Key, List<Known>> events = new HashMap<>();
  private final Map<EntryRef, Known> entries = new HashMap<>();

  private LoggedCorrections() {}

  /**
   * Collects the entries that bear on a batch in two steps: first the events that its corrections
   * name, and then all corrections of those events and of the batch's own.
   */
  static LoggedCorrections read(NodeLog log, List<Message> messages) {
    Map<Stamp, Entry> all = new HashMap<>();
    Set<Hash> subjects = new HashSet<>();
    for (Message message : messages) {
      all.put(message.entry().stamp(), message.entry());
      Correction correction = Correction.in(message.entry()).orElse(null);
      if (correction != null) {
        subjects.add(correction.subject());
        Stream.ofNullable(correction.original())
            .flatMap(ref -> log.entry(ref).stream())
            .forEach(one -> all.putIfAbsent(one.stamp(), one));
      }
    }
    log.withIdentities(subjects).forEach(one -> all.putIfAbsent(one.stamp(), one));
    Set<Hash> ofCorrections =
        all.values().stream()
            .flatMap(one -> Rows.correctionIdentities(one).stream())
            .collect(Collectors.toSet());
    log.withIdentities(ofCorrections).forEach(one -> all.putIfAbsent(one.stamp(), one));
    LoggedCorrections found = new LoggedCorrections();
    all.values().stream().collect(Collectors.groupingBy(ViewRow::eventOf)).forEach(found::addEvent);
    return found;
  }

  /**
   * Records which corrections void each entry of one event. An entry without a body is left out,
   * unless it is a correction, whose header says enough.
   */
  private void addEvent(Key event, List<Entry> all) {
    Map<Stamp, Correction> corrections = new HashMap<>();
    all.forEach(
        entry -> Correction.in(entry).ifPresent(its -> corrections.put(entry.stamp(), its)));
    if (corrections.isEmpty()) {
      return;
    }
    for (Entry entry : all) {
      Correction own = corrections.get(entry.stamp());
      List<Stamp> voidedBy = new ArrayList<>();
      corrections.forEach(
          (stamp, correction) -> {
            if (own == null
                ? entry.hasBody() && correction.covers(entry)
                : Rows.LOG_ORDER.compare(entry.stamp(), stamp) < 0
                    && (correction.isOfEventOf(own) || own.isOfEventOf(correction))) {
              voidedBy.add(stamp);
            }
          });
      if (own != null || entry.hasBody()) {
        add(event, new Known(EntryRef.of(entry), voidedBy, own == null ? entry : null));
      }
    }
  }

  private void add(Key event, Known known) {
    events.computeIfAbsent(event, first -> new ArrayList<>()).add(known);
    entries.put(known.ref(), known);
  }

  boolean has(EntryRef entry) {
    return entries.containsKey(entry);
  }

  boolean isVoided(Entry entry) {
    Known known = entries.get(EntryRef.of(entry));
    return known != null && !known.voidedBy().isEmpty();
  }

  Stream<Known> voided() {
    return entries.values().stream().filter(one -> !one.voidedBy().isEmpty());
  }

  /** The entries that a correction, or an earlier one of its origin, has voided. */
  List<Known> voidedBy(Entry correction) {
    VersionVector upTo = VersionVector.EMPTY.with(correction.origin(), correction.version());
    return events.getOrDefault(ViewRow.eventOf(correction), List.of()).stream()
        .filter(one -> one.isVoidedAt(upTo))
        .toList();
  }

  /** The last versions of the corrections that void entries. */
  VersionVector lastCorrections() {
    Map<Origin, Long> last =
        voided()
            .flatMap(one -> one.voidedBy().stream())
            .collect(Collectors.toMap(Stamp::origin, Stamp::version, Math::max));
    return VersionVector.of(last);
  }

  /** The first versions of the voided entries. */
  VersionVector firstVoided() {
    Map<Origin, Long> first =
        voided()
            .map(Known::ref)
            .collect(Collectors.toMap(EntryRef::origin, EntryRef::version, Math::min));
    return VersionVector.of(first);
  }
}
