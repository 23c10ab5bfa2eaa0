package io.parley.node.retention;

import io.parley.archive.ArchiveException;
import io.parley.crdt.Origin;
import io.parley.entry.ErasureReach;
import io.parley.json.DefinitionJson;
import io.parley.node.erasure.IncompleteSearches;
import io.parley.node.error.ReplicationException;
import io.parley.node.retention.EventVersions.Finder;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writes;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.StatementStreams;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the other entries that must be erased together with one: its {@linkplain EqualCopies equal
 * copies} and the other {@linkplain EventVersions versions} of its event. A search may read the
 * archive, so it runs before the erasure's commit. Thread-safe.
 *
 * <p>Choose the method by why the entry is erased. It sets the {@link ErasureReach}:
 *
 * <ul>
 *   <li>A user has named it: {@link #target}, which takes the whole event.
 *   <li>Its payload mentions an erased key: {@link #mention}, which spares later replacements.
 *   <li>It has an erased key: the key's erasure covers it without a target. {@link
 *       #earlierVersions} adds the versions that its event had under other keys.
 *   <li>The other end of a site link has erased it: {@link #withoutCopies}, with that end's reach.
 * </ul>
 *
 * <p>A request normally reads at most {@link Finder#SOME_HEADERS} archived headers to find
 * corrections, and leaves the rest to {@link LateVersions}. The two methods that may read the whole
 * archive are {@link #withoutCopies} and {@link #isCutOffFromSite}.
 */
public final class ErasureTargets {
  /** The most earlier versions that the commit of a key's erasure takes. The rest is deferred. */
  private static final int AT_ONCE = 1000;

  private final Writes writer;
  private final Store store;
  private final WholeLog whole;
  private final StoredHeaders headers;
  private final RelatedEntries related;

  private volatile EventVersions.Finder finder = EventVersions.Finder.NONE;

  ErasureTargets(
      Writes writer,
      Store store,
      WholeLog whole,
      StoredHeaders headers,
      EqualCopies copies,
      Function<Entry, Consumer<WriteBatch>> describer) {
    this.writer = writer;
    this.whole = whole;
    this.headers = headers;
    this.store = store;
    this.related = new RelatedEntries(whole, copies, describer, this::finder);
  }

  /** Sets what finds the versions of corrected events. */
  public void findVersionsWith(EventVersions.Finder search) {
    finder = search;
  }

  EventVersions.Finder finder() {
    return finder;
  }

  /** An entry, its equal copies and its other versions, as they were read before their erasure. */
  public static final class Target {
    private final List<Found> found;
    private final Supplier<Found> missing;

    /**
     * @param found the entry and its copies; empty if the log did not have the entry yet
     * @param missing then looks for it again on the writer
     */
    private Target(List<Found> found, Supplier<Found> missing) {
      this.found = found;
      this.missing = missing;
    }

    /** What to erase. Call it on the writer, where an entry that was missing may have arrived. */
    List<Found> all() {
      return found.isEmpty() ? List.of(missing.get()) : found;
    }

    /** The headers of those that have a body here or in the archive, the requested one first. */
    public List<Entry> entries() {
      return found.stream().map(Found::header).filter(ErasureTargets::mayHaveBody).toList();
    }

    /**
     * Whether equal copies may stay unfound, because no original has a body to compare them with.
     *
     * <p>Either nothing that was found has a body, or only corrections have. For example, a sale
     * has expired, and its later replacement has not. The replacement's payload is another one, so
     * it cannot show which entries equal the sale.
     */
    public boolean hasUnknownCopies() {
      List<Entry> bodies = entries();
      return bodies.isEmpty()
          || (bodies.stream().allMatch(EventVersions::isCorrection)
              && found.stream().anyMatch(one -> !EventVersions.isCorrection(one.header())));
    }

    /** Whether the archive may have corrections that the search has not reached. */
    public boolean hasUnknownCorrections() {
      return found.stream().anyMatch(one -> !one.event().complete());
    }

    /** The requested entry as ORIGIN/SEQUENCE; empty if the log did not have it yet. */
    public Optional<String> name() {
      return found.stream()
          .findFirst()
          .map(Found::header)
          .map(one -> one.origin() + "/" + one.sequence());
    }
  }

  /**
   * The earlier versions of the events that were moved to a key.
   *
   * @param headers all that were found
   * @param now those that go in the erasure's own commit
   * @param deferred the replacements whose earlier versions are left to {@link KeyMoves}
   * @param searched false if the search of the archive is left to the background
   * @param cutOffFromSite see {@link EventVersions}
   */
  public record Moved(
      List<Entry> headers,
      List<Target> now,
      List<Entry> deferred,
      boolean searched,
      boolean cutOffFromSite) {}

  static boolean mayHaveBody(Entry header) {
    return header.absence() == null || header.isArchived();
  }

  /**
   * Finds an entry that a user has named as ORIGIN/SEQUENCE, its equal copies and all versions of
   * its event. This call may read the archive.
   *
   * @param absent the refusal if the log does not have the entry
   */
  public Target target(
      Origin origin, long sequence, Function<ReplicaState, RuntimeException> absent) {
    return bySequence(origin, sequence, absent, this::wholeEvent);
  }

  /** What the erasure of a requested entry will leave unsearched, however long it runs. */
  public List<IncompleteSearches.Cause> unsearched(Target target) {
    return Unsearched.of(target.found, store, finder);
  }

  /** Whether a complete erasure has already taken a requested entry and all its versions here. */
  public boolean isRepeat(Target target) {
    return Unsearched.isRepeat(target.found, store);
  }

  /** Finds an entry that this node has had, its equal copies and all versions of its event. */
  public Target target(EntryRef entry) {
    return byRef(entry, this::wholeEvent);
  }

  /**
   * Finds an entry that mentions an erased key, with its equal copies and the versions that {@link
   * ErasureReach#VERSION} takes. If an order names ann, and a replacement no longer does, the order
   * goes and the replacement stays.
   *
   * @param corrected false if its event is known to have no correction, which saves a search
   */
  public Target mention(EntryRef entry, boolean corrected) {
    return byRef(
        entry,
        header ->
            corrected
                ? related.withVersions(header, ErasureReach.VERSION, Finder.SOME_HEADERS)
                : related.withCopies(header).stream()
                    .map(one -> one.reaching(ErasureReach.VERSION))
                    .toList());
  }

  /**
   * Finds the versions under other keys that go with a key, each with its equal copies. If a sale
   * was recorded for ann and then corrected to bob, the erasure of bob also takes ann's original.
   *
   * <p>An incomplete search returns no version at all, and defers all the key's corrections. A
   * correction that it has not reached may have moved an event on to a third key.
   *
   * @param erased the headers of the key's entries that are about to be erased
   */
  public Moved earlierVersions(String key, List<Entry> erased) {
    List<Entry> corrections = erased.stream().filter(EventVersions::isCorrection).toList();
    Moved unsearched = new Moved(List.of(), List.of(), corrections, false, false);
    try {
      MovedVersions found = MovedVersions.of(finder, corrections, probe(key), Finder.SOME_HEADERS);
      if (!found.complete()) {
        return unsearched;
      }
      Map<EventVersions.Version, Entry> moved = found.versions();
      return new Moved(
          moved.keySet().stream().map(EventVersions.Version::header).toList(),
          // The log is not asked again: it may have cut a version whose id the node still lists.
          moved.keySet().stream()
              .limit(AT_ONCE)
              .map(one -> known(following(one, ErasureReach.VERSION).toList()))
              .toList(),
          moved.values().stream().skip(AT_ONCE).toList(),
          true,
          found.cutOffFromSite());
    } catch (ArchiveException e) {
      // The request does not wait for the archive.
      return unsearched;
    }
  }

  /**
   * Whether the event of any of a key's corrections is cut off from its site; see {@link
   * EventVersions}. It may read the whole archive.
   */
  public boolean isCutOffFromSite(String key, List<Entry> corrections) {
    return MovedVersions.of(finder, corrections, probe(key), Finder.ALL_HEADERS).cutOffFromSite();
  }

  /** An erasure of a key at all times and in all streams, for a search. */
  ErasureCell probe(String key) {
    // The record is never stored. Its timestamp makes it cover all entries, and its version is
    // unused.
    Stamp last = new Stamp(writer.state().current(), 1, Long.MAX_VALUE);
    return new ErasureCell(last, "search", null, ErasureCell.hashOf(key), null, List.of(), null);
  }

  /**
   * Finds an entry that the other end of a site link has erased. The caller finds the equal copies.
   *
   * <p>Normally the target is the entry alone, and its new erasure makes {@link LateVersions} find
   * the versions later. But an entry that is erased already gets no new erasure. Suppose that a
   * shop has erased a sale with {@link ErasureReach#VERSION}, which spared its replacement, and
   * headquarters now erases the whole event. No background search would take the replacement, so
   * the versions are found now. Only {@link ErasureReach#EVENT} is widened in this way.
   */
  Target withoutCopies(
      Origin origin,
      long sequence,
      ErasureReach reach,
      Function<ReplicaState, RuntimeException> absent) {
    return bySequence(
        origin,
        sequence,
        absent,
        header ->
            isErased(header) && reach == ErasureReach.EVENT
                ? related.withVersions(header, reach, scanFor(header))
                : List.of(related.alone(header).reaching(reach)));
  }

  /**
   * How many archived headers to read for an entry that is erased already. If that erasure took the
   * whole event, the background search covers the archive. Otherwise this request must read it all.
   */
  private long scanFor(Entry erased) {
    return ErasureReach.stored(store, EntryRef.of(erased)) == ErasureReach.EVENT
        ? Finder.SOME_HEADERS
        : Finder.ALL_HEADERS;
  }

  private List<Found> wholeEvent(Entry header) {
    return related.withVersions(header, ErasureReach.EVENT, Finder.SOME_HEADERS);
  }

  /** Looks up an entry that this node has had. If it is gone, the commit fails as retryable. */
  private Target byRef(EntryRef entry, Function<Entry, List<Found>> read) {
    return known(header(entry).map(read).orElse(List.of()));
  }

  private static Target known(List<Found> found) {
    return new Target(
        found,
        () -> {
          throw new ReplicationException("An entry was cut during its erasure; try again");
        });
  }

  /**
   * Looks up an entry that may not have reached this node yet. If it arrives before the commit, the
   * writer takes it alone, because a search there would hold up all other writes.
   */
  private Target bySequence(
      Origin origin,
      long sequence,
      Function<ReplicaState, RuntimeException> absent,
      Function<Entry, List<Found>> read) {
    return new Target(
        headers
            .at(writer.state().of(origin), sequence)
            .or(() -> whole.cutHeader(origin, sequence))
            .map(read)
            .orElse(List.of()),
        () -> {
          ReplicaState state = writer.state();
          return related.alone(
              headers.at(state.of(origin), sequence).orElseThrow(() -> absent.apply(state)));
        });
  }

  public Optional<Entry> header(EntryRef entry) {
    return whole
        .index()
        .headers(EntryFilter.ALL, entry.origin(), entry.version() - 1, entry.version(), 1)
        .stream()
        .findFirst();
  }

  static boolean isErased(Entry entry) {
    Absence absence = entry.absence();
    return absence != null && absence.cause() == Absence.Cause.ERASED;
  }

  /** The key that a statement's line or a notice is about; null for any other entry. */
  public static @Nullable String keyInPayload(Entry entry) {
    if (!entry.hasBody() || !StatementStreams.WRITER.equals(entry.attributes().writer())) {
      return null;
    }
    return DefinitionJson.parse(new String(entry.payload(), StandardCharsets.UTF_8)).get("key")
            instanceof String key
        ? key
        : null;
  }

  /** See {@link RelatedEntries#following}. */
  Stream<Found> following(EventVersions.Version version, ErasureReach reach) {
    return related.following(version, reach);
  }

  /** See {@link RelatedEntries#traced}. */
  Found traced(Entry entry) {
    return related.traced(entry);
  }
}
