package io.parley.app.correction.service;

import io.parley.app.view.Correction;
import io.parley.crdt.VersionVector;
import io.parley.entry.CorrectionBody;
import io.parley.merkle.Hash;
import io.parley.node.group.EventChanges;
import io.parley.node.group.EventChanges.Effect;
import io.parley.node.group.PollService.Item;
import io.parley.node.state.EventLog;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.LogIndex;
import io.parley.replica.NewEntry;
import io.parley.replica.Partitions;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns one page of entries into changes for a consumer that keeps totals of its own. For a
 * correction, it gives the old value to take out and the new one to add, so that the changes add up
 * to the current values of their events.
 *
 * <p>Of the versions of an event that a consumer has <b>passed</b>, it <b>counts</b> the last
 * correction in the log's order, and without one the first copy. An entry's effect is the
 * difference between what counts without that entry and with it. So the effects add up to the same
 * result in whichever order the versions arrive, and the consumer needs no memory but its cursor.
 * It would be wrong to take out the value that a correction names as replaced, because two
 * concurrent corrections name the same value.
 *
 * <p>Each partition passes all corrections by its own cursor, and gets the values of its own keys.
 * It does not pass the copies of other partitions, so conflicting copies with different keys all
 * count until the event is corrected.
 *
 * <p>Most entries are the only version of their event so far, and cost no lookup.
 */
final class ChangeReader {
  private final Writes writer;
  private final Store store;
  private final WholeLog log;
  private final int partitions;
  private final EntryFilter filter;

  /** The events of those entries in the page that may have other versions. */
  private final Map<EntryRef, Event> events = new HashMap<>();

  /** The entries converted so far. The consumer passes them, but its cursor lacks them yet. */
  private final Set<EntryRef> passedInPage = new HashSet<>();

  /** The size of the old and new values that were read for this page. */
  private long valueBytes;

  ChangeReader(Writes writer, Store store, WholeLog log, int partitions, EntryFilter filter) {
    this.writer = writer;
    this.store = store;
    this.log = log;
    this.partitions = partitions;
    this.filter = filter;
  }

  /**
   * Converts the entries in order. It stops before an event with several versions if the page is
   * full, or if this node may lack a version that the consumer has passed.
   */
  EventChanges.Page convert(List<Item> read, Map<Integer, VersionVector> cursors) {
    ReplicaState state = writer.state();
    findEvents(read, state);
    boolean behind =
        !events.isEmpty()
            && cursors.values().stream().anyMatch(cursor -> lacksPartOf(cursor, state));
    List<Item> items = new ArrayList<>();
    int taken = 0;
    for (Item item : read) {
      EntryRef ref = EntryRef.of(item.entry());
      Event event = events.get(ref);
      if (event == null) {
        if (cursors.containsKey(item.partition()) && hasKey(item.entry().attributes().key())) {
          items.add(item);
        }
      } else if (behind || valueBytes >= EventLog.PAGE_BYTES) {
        break;
      } else if (timeOf(event) >= filter.from()) {
        cursors.forEach(
            (partition, cursor) -> {
              if (item.replay() || !ref.isCoveredBy(cursor)) {
                Effect effect = effect(event, item, partition, cursor);
                if (effect.incomplete() || !effect.changes().isEmpty()) {
                  items.add(
                      new Item(item.entry(), partition, item.conflict(), item.replay(), effect));
                }
              }
            });
      }
      passedInPage.add(ref);
      taken++;
    }
    return new EventChanges.Page(items, taken);
  }

  /**
   * Whether a cursor covers writes that this node has yet to receive. The consumer may then have
   * had a version of an event from another node.
   */
  private boolean lacksPartOf(VersionVector cursor, ReplicaState state) {
    return cursor.above(state.version()).entrySet().stream()
        .anyMatch(
            missing ->
                !writer
                    .lostWrites()
                    .isLost(missing.getKey(), state.version(missing.getKey()), missing.getValue()));
  }

  /** Looks up the events of those entries that may have other versions. */
  private void findEvents(List<Item> read, ReplicaState state) {
    Map<String, List<Entry>> byStream = new HashMap<>();
    Consumer<Entry> lookUp =
        entry -> byStream.computeIfAbsent(entry.stream(), first -> new ArrayList<>()).add(entry);
    Map<Hash, List<Entry>> fromSites = new HashMap<>();
    for (Item item : read) {
      Entry entry = item.entry();
      if (item.conflict() || Correction.in(entry).isPresent()) {
        lookUp.accept(entry);
      } else if (entry.attributes().from() != null) {
        // A site link can deliver a correction before its event, so check whether this copy already
        // has one.
        Version.correctionsOf(entry)
            .forEach(
                identity ->
                    fromSites.computeIfAbsent(identity, first -> new ArrayList<>()).add(entry));
      }
    }
    if (!fromSites.isEmpty()) {
      log.local()
          .locate(fromSites.keySet())
          .keySet()
          .forEach(identity -> fromSites.getOrDefault(identity, List.of()).forEach(lookUp));
    }
    byStream.forEach(
        (stream, entries) ->
            new EventFinder(store, log, state, stream, new KnownEntries(log, stream, entry -> {}))
                .eventsOf(entries)
                .forEach((version, event) -> events.put(ref(version), event)));
  }

  /** What one partition must take out and add when it passes one version of an event. */
  private Effect effect(Event event, Item item, int partition, VersionVector cursor) {
    Version arriving =
        event
            .all()
            .filter(one -> ref(one).equals(EntryRef.of(item.entry())))
            .findFirst()
            .orElseThrow();
    // A replay delivers a parked entry again. The cursor has moved on since the first delivery, so
    // the versions before it in the log's order count as passed.
    Predicate<Version> passed =
        item.replay()
            ? one -> Version.LOG_ORDER.compare(one, arriving) < 0
            : one -> ref(one).isCoveredBy(cursor) || passedInPage.contains(ref(one));
    List<Version> before = counted(event, passed);
    List<Version> after = counted(event, passed.or(arriving::equals));
    Predicate<Version> wanted =
        one ->
            one.state() != Outcome.State.VOIDED
                && partitionOf(event, one) == partition
                && (one.content() == null || hasKey(one.key()));
    Entry added = after.contains(arriving) && wanted.test(arriving) ? value(event, arriving) : null;
    // An effect is incomplete if a value to take out is gone. Here, the log has no original any
    // more, and no earlier correction was passed. Only the entry's own partition reports that.
    boolean incomplete =
        before.isEmpty() && event.copies().isEmpty() && item.partition() == partition;
    List<EventChanges.ValueChange> changes = new ArrayList<>();
    for (Version dropped :
        before.stream().filter(wanted).filter(one -> !after.contains(one)).toList()) {
      Entry old = value(event, dropped);
      boolean sameKey = Objects.equals(dropped.key(), arriving.key());
      if (old == null) {
        incomplete = true;
      } else {
        // This undoes a plain new event if the dropped version is an original without a conflict.
        boolean undoes =
            !dropped.isCorrection()
                && event.copies().stream().map(Version::content).distinct().count() == 1;
        // Under the same key, the old and the new value form one change. Otherwise the new value
        // gets a change of its own below.
        changes.add(new EventChanges.ValueChange(old, sameKey ? added : null, undoes));
        added = sameKey ? null : added;
      }
    }
    if (added != null) {
      changes.add(new EventChanges.ValueChange(null, added, false));
    }
    // An erasure takes a whole event, and is not meant to change what consumers have made of it.
    return new Effect(changes, incomplete && arriving.state() != Outcome.State.ERASED);
  }

  /**
   * The versions that count among the passed ones: the last correction, or each key's first copy.
   */
  private static List<Version> counted(Event event, Predicate<Version> passed) {
    Set<Integer> keys = new HashSet<>();
    return event.corrections().stream()
        .filter(passed)
        .max(Version.LOG_ORDER)
        .map(List::of)
        .orElseGet(
            () ->
                event.copies().stream()
                    .filter(passed)
                    .filter(copy -> keys.add(keyHash(copy)))
                    .toList());
  }

  /**
   * The partition of a version. If it has the same key as the original, or both have none, it is in
   * the original's partition.
   */
  private int partitionOf(Event event, Version version) {
    Version first = event.first();
    return Partitions.of(
        (keyHash(version) == keyHash(first) ? first : version).header(), partitions);
  }

  private boolean hasKey(@Nullable String key) {
    return filter.key() == null || filter.key().equals(key);
  }

  /**
   * The version as an ordinary entry; null if its payload is gone. A replacement gets the
   * original's time, identity and writer, and a dummy salt, so it is of no use in a proof.
   */
  private @Nullable Entry value(Event event, Version version) {
    Entry entry = withBody(version);
    valueBytes += entry.weight();
    if (!version.isCorrection()) {
      return entry.hasBody() ? entry : null;
    }
    CorrectionBody.Replacement payload =
        CorrectionBody.in(entry).map(CorrectionBody::replacement).orElse(null);
    if (payload == null) {
      return null;
    }
    EntryAttributes original =
        event.copies().isEmpty() ? EntryAttributes.NONE : withBody(event.first()).attributes();
    return new NewEntry(
            entry.stream(),
            payload.mediaType(),
            payload.payload(),
            new EntryAttributes(version.key(), original.identity(), original.writer()))
        .at(
            new Stamp(entry.origin(), entry.version(), timeOf(event)),
            entry.sequence(),
            new byte[Entry.SALT_BYTES]);
  }

  private Entry withBody(Version version) {
    Entry header = version.header();
    return log.index()
        .find(new LogIndex.Location(header.origin(), header.sequence(), header.version()))
        .orElse(header);
  }

  /**
   * The event's time: that of its original, or if that is gone, the time that its corrections
   * record, but at least 1 as in {@link Correction#replacement}.
   */
  private static long timeOf(Event event) {
    return event.copies().isEmpty()
        ? Math.max(1, event.first().event().appended())
        : event.first().header().timestamp();
  }

  /**
   * The hash of a version's key. It is in the header, so it outlasts the body and the key itself.
   */
  private static int keyHash(Version version) {
    return version.header().header().partition();
  }

  private static EntryRef ref(Version version) {
    return EntryRef.of(version.header());
  }
}
