package io.parley.app.sink.sql;

import io.parley.app.sink.Message;
import io.parley.app.sink.NodeLog;
import io.parley.app.view.Correction;
import io.parley.app.view.Reading;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.rows.Key;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.Stamp;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.Provenance;
import io.parley.retention.internal.Originals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which entries of some events corrections have voided. A view's table asks the view, and a table
 * of whole entries asks the log. Neither knows expired entries.
 */
final class Revisions {
  static final Comparator<Stamp> LOG_ORDER =
      Comparator.comparingLong(Stamp::timestamp).thenComparing(Stamp::origin);

  /**
   * An entry of an event, or one of its corrections.
   *
   * @param voidedBy the corrections that take its place
   * @param reading the view's; null for a correction, and without a view
   * @param entry null for a correction, and with a view
   */
  record Known(
      EntryRef ref, List<Stamp> voidedBy, @Nullable Reading reading, @Nullable Entry entry) {
    boolean isVoidedAt(VersionVector cursor) {
      return voidedBy.stream().anyMatch(one -> one.version() <= cursor.get(one.origin()));
    }
  }

  private final Map<Key, List<Known>> events = new HashMap<>();
  private final Map<EntryRef, Known> entries = new HashMap<>();

  private Revisions() {}

  static Revisions inView(NodeLog log, List<Message> messages) {
    Set<Key> wanted =
        messages.stream().map(one -> ViewRow.eventOf(one.entry())).collect(Collectors.toSet());
    Revisions found = new Revisions();
    log.read(reader -> reader.events(wanted))
        .forEach(
            (event, rows) -> {
              for (ViewRow row : rows) {
                Reading reading = row.correction() == null ? row.reading() : null;
                found.add(event, new Known(row.ref(), row.voidedBy(), reading, null));
              }
            });
    return found;
  }

  static Revisions inLog(NodeLog log, List<Message> messages) {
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
            .flatMap(one -> correctionIdentities(one).stream())
            .collect(Collectors.toSet());
    log.withIdentities(ofCorrections).forEach(one -> all.putIfAbsent(one.stamp(), one));
    Revisions found = new Revisions();
    all.values().stream().collect(Collectors.groupingBy(ViewRow::eventOf)).forEach(found::addEvent);
    return found;
  }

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
                : LOG_ORDER.compare(entry.stamp(), stamp) < 0
                    && (correction.isOfEventOf(own) || own.isOfEventOf(correction))) {
              voidedBy.add(stamp);
            }
          });
      if (own != null || entry.hasBody()) {
        add(event, new Known(EntryRef.of(entry), voidedBy, null, own == null ? entry : null));
      }
    }
  }

  private void add(Key event, Known known) {
    events.computeIfAbsent(event, first -> new ArrayList<>()).add(known);
    entries.put(known.ref(), known);
  }

  /**
   * The identities that the corrections of an entry's event can have. Each cluster that the event
   * has passed gives its corrections another.
   */
  static List<Hash> correctionIdentities(Entry entry) {
    String stream = entry.stream();
    Correction correction = Correction.in(entry).orElse(null);
    Identity own =
        Correction.identityOf(correction == null ? Originals.subject(entry) : correction.subject());
    List<Hash> all = new ArrayList<>(List.of(own.hash(stream)));
    Provenance from = entry.attributes().from();
    if (correction != null) {
      Stream.ofNullable(entry.header().identity()).forEach(all::add);
    } else if (from != null) {
      Originals.of(entry).stream()
          .flatMap(original -> correctionIdentities(original).stream())
          .forEach(sent -> all.add(Originals.identity(from.site(), sent).hash(stream)));
    }
    return all;
  }

  /** The ids under which a table may have the replacement of an entry's event. */
  static List<String> replacementIds(Entry entry) {
    Correction event = Correction.in(entry).orElseGet(() -> Correction.of(entry, IdWindow.EMPTY));
    return correctionIdentities(entry).stream()
        .map(identity -> Rows.replacementId(Message.idInView(identity, entry.stream()), event))
        .distinct()
        .toList();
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
