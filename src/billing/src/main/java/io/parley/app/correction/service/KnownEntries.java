package io.parley.app.correction.service;

import io.parley.access.ForbiddenException;
import io.parley.app.view.Correction;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.node.retention.EventVersions;
import io.parley.node.state.WholeLog;
import io.parley.replica.Deduplicator;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.LogIndex;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.IdWindow;
import io.parley.retention.internal.Originals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of one stream for one request, and caches them as {@link Version}s by identity
 * and by place. It has three ways to find an identity: the database's index, the node's list of the
 * ids of entries that were cut from the database, and a scan of the archive's headers.
 */
final class KnownEntries {
  private static final int SCAN_PAGE = 1024;
  private static final int PAGE_BYTES = 1 << 20;

  private final WholeLog log;
  private final String stream;
  private final Consumer<Entry> guard;
  private final Function<Entry, IdWindow> windows;

  /** The identities that {@link #lookUp} has searched for, whether or not it found them. */
  private final Set<Hash> lookedUp = new HashSet<>();

  /** The entries that were found through the node's list of the ids of cut entries. */
  private final Set<EntryRef> inCutList = new HashSet<>();

  private final Map<Hash, List<Version>> byIdentity = new HashMap<>();
  private final Map<EntryRef, Version> byPlace = new HashMap<>();

  /** What erasures have recorded about the events of erased entries; see {@link #describe}. */
  private final Map<EntryRef, Correction> described = new HashMap<>();

  private final Map<EntryRef, RuntimeException> refusals = new HashMap<>();
  private long maxScanned = EventVersions.Finder.SOME_HEADERS;

  /**
   * @param guard throws if an entry may not be corrected here
   */
  KnownEntries(WholeLog log, String stream, Consumer<Entry> guard) {
    this.log = log;
    this.stream = stream;
    this.guard = guard;
    this.windows = new Deduplicator(log.local()).windows();
  }

  /**
   * Supplies what an erasure has recorded about an entry's event. Call it before the entry is read.
   */
  void describe(EntryRef entry, Correction event) {
    described.put(entry, event);
  }

  /** Sets after how many headers a {@link #scan} ends. */
  void limitScans(long headers) {
    maxScanned = headers;
  }

  /** The versions read so far that have one of these identities, in the order of the log. */
  List<Version> with(Collection<Hash> identities) {
    return identities.stream()
        .distinct()
        .flatMap(identity -> byIdentity.getOrDefault(identity, List.of()).stream())
        .sorted(Version.LOG_ORDER)
        .toList();
  }

  /** Why the guard forbids correcting this version; null if it does not. */
  @Nullable RuntimeException refusal(Version version) {
    return refusals.get(EntryRef.of(version.header()));
  }

  /** Reads the entries whose identities the node remembers. It may read the archive. */
  void lookUp(Set<Hash> identities) {
    Set<Hash> unseen = new HashSet<>(identities);
    unseen.removeAll(lookedUp);
    if (!unseen.isEmpty()) {
      lookedUp.addAll(unseen);
      readAll(log.index(), unseen);
      new Deduplicator(log.local()).findCut(unseen, this::readListed);
    }
  }

  private void readListed(Entry header) {
    inCutList.add(EntryRef.of(header));
    read(header);
  }

  /** Whether the node still remembers the identity of this entry, which it has cut. */
  boolean isListed(Entry header) {
    return inCutList.contains(EntryRef.of(header));
  }

  /**
   * Searches the archive's headers for identities that the node has forgotten.
   *
   * @param from the earliest timestamp
   * @return whether the search was complete
   */
  boolean scan(Set<Hash> identities, long from, VersionVector cuts) {
    EntryFilter filter =
        new EntryFilter(List.of(List.of(new StreamPattern(stream))), null, from, Long.MAX_VALUE);
    long scanned = 0;
    for (Map.Entry<Origin, Long> cut : cuts.asMap().entrySet()) {
      for (long after = 0; after < cut.getValue(); ) {
        if (scanned >= maxScanned) {
          return false;
        }
        List<Entry> page =
            log.index().headers(filter, cut.getKey(), after, cut.getValue(), SCAN_PAGE);
        page.stream()
            .filter(one -> identities.contains(one.header().identity()))
            .forEach(this::read);
        scanned += page.size();
        after = page.isEmpty() ? cut.getValue() : page.get(page.size() - 1).version();
      }
    }
    return true;
  }

  /** Adds what was committed since the lookups. It reads no archive, so the writer may call it. */
  void catchUp(Set<Hash> identities) {
    readAll(log.local(), identities);
  }

  private void readAll(LogIndex index, Set<Hash> identities) {
    List<LogIndex.Location> unread =
        index.locate(identities).values().stream()
            .flatMap(List::stream)
            .filter(this::lacks)
            .toList();
    for (List<LogIndex.Location> run :
        Runs.among(unread, LogIndex.Location::origin, LogIndex.Location::sequence)) {
      LogIndex.Location first = run.get(0);
      var _ =
          readRun(
              new EntryRef(first.origin(), first.version()),
              run.get(run.size() - 1).version(),
              run.size());
    }
    // Read singly what the runs have left: entries without a neighbour, and archived ones.
    unread.stream().filter(this::lacks).forEach(at -> index.find(at).ifPresent(this::add));
  }

  private boolean lacks(LogIndex.Location at) {
    return !has(new EntryRef(at.origin(), at.version()));
  }

  boolean has(EntryRef entry) {
    return byPlace.containsKey(entry);
  }

  /**
   * Reads consecutive entries in pages. It leaves out those that only the archive has whole.
   *
   * @param upTo the last version that it may read
   */
  List<Version> readRun(EntryRef first, long upTo, int count) {
    List<Version> read = new ArrayList<>();
    long after = first.version() - 1;
    for (int left = count; left > 0 && after < upTo; ) {
      List<Entry> page =
          log.local().entries(EntryFilter.ALL, first.origin(), after, upTo, left, PAGE_BYTES);
      page.stream()
          .filter(entry -> !entry.isArchived())
          .flatMap(entry -> Stream.ofNullable(add(entry)))
          .forEach(read::add);
      left -= page.size();
      after = page.isEmpty() ? upTo : page.get(page.size() - 1).version();
    }
    return read;
  }

  /** Reads the body of a header, if there still is one. Null for an entry of another stream. */
  @Nullable Version read(Entry header) {
    Version known = byPlace.get(EntryRef.of(header));
    if (known != null || !header.stream().equals(stream)) {
      return known;
    }
    var at = new LogIndex.Location(header.origin(), header.sequence(), header.version());
    return add(log.index().find(at).orElse(header));
  }

  /**
   * Caches an entry as a version, unless it is known already. Null for an entry of another stream.
   */
  @Nullable Version add(Entry entry) {
    // An identity of a source and a sequence number does not include the stream in its hash, so a
    // lookup can find an entry of another stream.
    if (!entry.stream().equals(stream)) {
      return null;
    }
    EntryRef ref = EntryRef.of(entry);
    if (!byPlace.containsKey(ref)) {
      Version version = Version.of(entry, windows.apply(entry), described.get(ref));
      byPlace.put(ref, version);
      // The subject is the hash of the entry's identity, or of its place if it has no identity.
      byIdentity.computeIfAbsent(Originals.subject(entry), none -> new ArrayList<>()).add(version);
      try {
        guard.accept(entry);
      } catch (ForbiddenException e) {
        refusals.put(ref, e);
      }
    }
    return byPlace.get(ref);
  }
}
