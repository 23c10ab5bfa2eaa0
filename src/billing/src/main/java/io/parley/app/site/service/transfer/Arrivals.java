package io.parley.app.site.service.transfer;

import io.parley.app.site.LinkException;
import io.parley.app.site.Position;
import io.parley.app.site.SiteCopy;
import io.parley.app.site.proto.Missed;
import io.parley.crdt.Origin;
import io.parley.entry.Original;
import io.parley.merkle.Hash;
import io.parley.node.retention.StoredHeaders;
import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.LogIndex;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginState;
import io.parley.replica.internal.Provenance;
import io.parley.retention.internal.Originals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds those of a page's entries that this cluster does not have yet. It may have one from an
 * earlier page, from the same shop under another name, or from an import.
 *
 * <p>Suppose that berlin has sent its sales up to Tuesday, and then sends its log again from the
 * start. Wednesday's sales are later than all that it has sent, so they are stored without a
 * lookup. Monday's are looked up by their identities, and stored only if they are missing. Last
 * year's may have been cut here, so not finding them proves nothing. They become {@link
 * #unverified}, because storing them could count them twice.
 *
 * <p>An entry that the sender has written again, as after a fork, is also looked for as its
 * original. If that may not be the first original (see {@link Rewrites}), the entry is stored, and
 * reported as {@link #suspect}.
 *
 * <p>The constructor does all the work, and leaves the result in {@link #all}.
 */
final class Arrivals {
  /**
   * An entry to store.
   *
   * @param first whether it certainly arrives for the first time. It is then stored even if an
   *     erased or expired entry has its id
   */
  record Arrival(Entry original, NewEntry copy, boolean first) {}

  /** The entries to store, in the order of the page. */
  final List<Arrival> all = new ArrayList<>();

  /**
   * The entries that have probably arrived before, but are too old to be looked up. They are not
   * stored.
   */
  private final List<Entry> unverified = new ArrayList<>();

  /**
   * Those of {@link #all} that may repeat an event which is here already. They are stored, because
   * most such entries are new, and a double can be voided.
   */
  private final List<Entry> suspect = new ArrayList<>();

  private final Host host;
  private final Source source;

  Arrivals(Host host, Source source, List<Original> originals, Position position, Senders senders) {
    this.host = host;
    this.source = source;
    List<Original> foreign =
        originals.stream()
            .filter(one -> !isImported(one.entry()) && !isOriginalImported(one.entry()))
            .toList();
    // A site has only one sender, so no log can have come there under another name.
    if (source.isSite()) {
      requireOneName(foreign, senders);
    }
    addUnknown(foreign, position, new Rewrites(host, source, position, senders));
  }

  /** The entries that may be missing here, or may count twice. */
  List<Entry> doubts() {
    return Stream.concat(unverified.stream(), suspect.stream()).toList();
  }

  /**
   * Whether this cluster has the entry itself, because a file with its log was imported. If that
   * part of the log is cut, the entry is assumed to be imported, and is added to {@link
   * #unverified}.
   */
  private boolean isImported(Entry entry) {
    if (entry.version() > importedLog(entry.origin()).version()) {
      return false;
    }
    Entry here = host.log().entry(EntryRef.of(entry), EntryFilter.ALL).orElse(null);
    if (here != null) {
      return here.digest().equals(entry.digest());
    }
    return reportIfCut(entry, entry.origin(), entry.timestamp());
  }

  /** As {@link #isImported}, for the original of an entry that the sender has written again. */
  private boolean isOriginalImported(Entry entry) {
    CopyNote note = CopyNote.in(entry).orElse(null);
    if (note == null) {
      return false;
    }
    OriginState log = importedLog(note.origin());
    if (note.sequence() >= log.log().size()) {
      return false;
    }
    Entry here = new StoredHeaders(host.store()).at(log, note.sequence()).orElse(null);
    // Both sides of a fork use the same sequences, so the timestamp decides.
    return here == null
        ? reportIfCut(entry, note.origin(), note.timestamp())
        : here.timestamp() == note.timestamp() && here.stream().equals(entry.stream());
  }

  /** What this cluster has of one of the sender's logs, which is usually nothing. */
  private OriginState importedLog(Origin origin) {
    OriginState log = host.state().of(origin);
    if (log.version() > 0 && host.writer().status().importing()) {
      throw new LinkException(
          LinkException.BUSY,
          "A file that may hold the same entries is partly imported. The link waits for that");
    }
    return log;
  }

  /** Whether a log is cut up to a time. The entry is then added to {@link #unverified}. */
  private boolean reportIfCut(Entry entry, Origin log, long time) {
    boolean cut = host.store().start(log).filter(start -> time <= start.timestamp()).isPresent();
    if (cut) {
      unverified.add(entry);
    }
    return cut;
  }

  /**
   * Refuses entries that have already arrived under another site's name. A copy's id and its
   * erasure depend on that name, so they would count twice.
   */
  private void requireOneName(List<Original> originals, Senders senders) {
    Map<Origin, List<Original>> byLog = new LinkedHashMap<>();
    for (Original one : originals) {
      byLog.computeIfAbsent(one.entry().origin(), first -> new ArrayList<>()).add(one);
      CopyNote.in(one.entry())
          .ifPresent(
              note -> byLog.computeIfAbsent(note.origin(), first -> new ArrayList<>()).add(one));
    }
    byLog.forEach(
        (origin, entries) ->
            senders.of(origin).stream()
                .filter(name -> !name.equals(source.name()))
                .forEach(name -> requireNotSentAs(name, entries)));
  }

  /**
   * Refuses the page if one of these entries has arrived from the site with this name, as when
   * berlin was deleted and its shop comes back as mitte. The suspects are the entries that berlin's
   * position has passed, or whose originals it has. They are looked up as the copies that berlin
   * would have made.
   */
  private void requireNotSentAs(String name, List<Original> originals) {
    Position position = Received.from(host.records(), name).position();
    List<NewEntry> suspects =
        originals.stream()
            .filter(
                one ->
                    one.entry().sequence()
                            < position.mark(one.entry().stream(), one.entry().origin()).getSize()
                        || hasPassedOriginal(one.entry(), position))
            .map(one -> SiteCopy.of(one, name, source.skew()))
            .toList();
    if (suspects.isEmpty()) {
      return;
    }
    // Shops that began with the same database share an origin, so the position is not enough.
    Map<Hash, List<LogIndex.Location>> found = locate(suspects);
    long reliableFrom = lookupsReliableFrom();
    for (NewEntry copy : suspects) {
      // A copy that is too old to be looked up is assumed to be here.
      if (isAmong(copy, found) || localTime(copy) < reliableFrom) {
        throw new LinkException(
            LinkException.CONFLICT,
            "This shop has sent stream \"%s\" as site %s, and its entries would count twice as %s. Define the site %s again and give the shop its token, or let %s send only other streams"
                .formatted(copy.stream(), name, source.name(), name, source.name()));
      }
    }
  }

  /**
   * An append recognizes an id only for a limited time. So an entry that may have come before, in a
   * log that is sent again or under another origin, is looked up whatever its age.
   */
  private void addUnknown(List<Original> originals, Position position, Rewrites rewrites) {
    Map<List<?>, Long> latest = new HashMap<>();
    List<Arrival> candidates = new ArrayList<>();
    for (Original original : originals) {
      Entry entry = original.entry();
      long latestSent =
          latest.computeIfAbsent(
              List.of(entry.stream(), entry.origin()),
              key -> position.mark(entry.stream(), entry.origin()).getLatest());
      // An entry is certainly new if it is later than all that its log has sent, unless the sender
      // has written it again under another origin, as after a fork. Only the others are looked up.
      candidates.add(
          new Arrival(
              entry,
              SiteCopy.of(original, source.name(), source.skew()),
              entry.timestamp() > latestSent && entry.attributes().copyOf() == null));
    }
    List<NewEntry> doubtful =
        candidates.stream().filter(one -> !one.first()).map(Arrival::copy).toList();
    Map<Hash, List<LogIndex.Location>> found = doubtful.isEmpty() ? Map.of() : locate(doubtful);
    long reliableFrom = doubtful.isEmpty() ? 0 : lookupsReliableFrom();
    for (Arrival one : candidates) {
      if (one.first()) {
        all.add(one);
      } else if (!isAmong(one.copy(), found)) {
        // The entry was not found. If it is so old that its copy may have been cut, storing it
        // could count it twice, so it is only reported.
        Entry entry = one.original();
        boolean old = localTime(one.copy()) < reliableFrom;
        if (old && mayHaveArrived(entry, position)) {
          unverified.add(entry);
        } else {
          all.add(one);
          // Only an id stays the same however often the entry is written again.
          if (rewrites.mayRepeat(entry, !old && entry.header().identity() != null)) {
            suspect.add(entry);
          }
        }
      }
    }
  }

  /**
   * Whether the link has passed the time of an entry in its log. An entry that the sender has
   * written again may also have arrived as its original, in the log that its note names.
   */
  private static boolean mayHaveArrived(Entry entry, Position position) {
    return entry.timestamp() <= position.mark(entry.stream(), entry.origin()).getLatest()
        || hasPassedOriginal(entry, position);
  }

  private static boolean hasPassedOriginal(Entry entry, Position position) {
    return CopyNote.in(entry)
        .filter(one -> one.timestamp() <= position.mark(entry.stream(), one.origin()).getLatest())
        .isPresent();
  }

  /** For each stream and log, the ranges of the {@link #doubts}. */
  List<Missed> doubtfulRanges() {
    // A manifest's entry counts as left out if a range ends exactly at its time. The suspects are
    // stored, so their ranges reach a microsecond further.
    return Stream.concat(ranges(unverified, 0), ranges(suspect, 1)).toList();
  }

  private static Stream<Missed> ranges(List<Entry> entries, long margin) {
    Map<List<?>, Missed> ranges = new LinkedHashMap<>();
    for (Entry entry : entries) {
      // An entry that was written again after a fork belongs to the period of its original.
      long time = Math.min(entry.timestamp(), Originals.time(entry));
      ranges.merge(
          List.of(entry.stream(), entry.origin()),
          Shortfalls.single(entry, false).toBuilder()
              .clearCount()
              .setFrom(Math.max(0, time - margin))
              .setTo(time + margin)
              .build(),
          (range, next) ->
              range.toBuilder()
                  .setFrom(Math.min(range.getFrom(), next.getFrom()))
                  .setTo(Math.max(range.getTo(), next.getTo()))
                  .build());
    }
    return ranges.values().stream();
  }

  /**
   * The earliest time at which this cluster can have stored a copy of the event. If the sender has
   * corrected a timestamp that was too far ahead, that is the corrected time.
   */
  private static long localTime(NewEntry copy) {
    Provenance from = Objects.requireNonNull(copy.attributes().from());
    return Math.min(from.localTime(), Math.max(0, from.timestamp() - from.skew()));
  }

  private Map<Hash, List<LogIndex.Location>> locate(List<NewEntry> copies) {
    Set<Hash> identities = new HashSet<>();
    copies.forEach(copy -> identities.add(Objects.requireNonNull(copy.identity())));
    return host.localIndex().locate(identities);
  }

  /**
   * The time from which a lookup is trusted to find every copy. It misses one only if the copy is
   * both cut and older than the retention of ids. If logs are cut up to 10 March and ids are kept
   * since 1 March, this is 1 March. It is at most 0 while no log is cut.
   */
  private long lookupsReliableFrom() {
    long cut = new StoredHeaders(host.store()).latestCut(host.state());
    return Math.min(cut, host.now() - TimeUnit.MICROSECONDS.convert(host.identityRetention()));
  }

  /**
   * Whether a stored entry has a copy's identity and content, and the same original time if it is a
   * copy too. A copy with another time stems from another append at the sender, and so does not
   * show that this one has arrived.
   */
  private boolean isAmong(NewEntry copy, Map<Hash, List<LogIndex.Location>> found) {
    long time = Objects.requireNonNull(copy.attributes().from()).time();
    return found.getOrDefault(copy.identity(), List.of()).stream()
        .flatMap(place -> host.localIndex().find(place).stream())
        .anyMatch(
            stored -> {
              Provenance its = stored.attributes().from();
              return copy.hasContentOf(stored) && (its == null || its.time() == time);
            });
  }
}
