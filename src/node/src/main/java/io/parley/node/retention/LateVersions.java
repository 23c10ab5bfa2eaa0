package io.parley.node.retention;

import io.parley.entry.ErasureReach;
import io.parley.merkle.Hash;
import io.parley.node.retention.EventVersions.Finder;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writes;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.RecordKind;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the {@linkplain EventVersions versions} of an event that an erasure's own commit has
 * missed. It runs in the background, once all nodes have the erasure. Thread-safe.
 *
 * <p>For example, n1 erases a sale while n2 is cut off and holds a correction of it. Once n2 has
 * the erasure and n1 has the correction, this search finds it, and {@link LateErasures} erases it.
 *
 * <p>A request reads only a part of the archive, and none while that is unavailable. This search
 * reads all of it if need be, or fails, so the erasure stays unfinished until it has succeeded. Two
 * replicated records steer it: {@link #DEFERRED} says that a request has left the search to the
 * background, and {@link #SEARCHED} that a long search is done, so that a new node does not repeat
 * it.
 */
record LateVersions(
    Writes writer, Store store, WholeLog whole, EqualCopies copies, ErasureTargets targets) {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();
  private static final String DEFERRED = "archive-search-due/";
  private static final String SEARCHED = "archive-searched/";

  /**
   * @param wasLong whether it took the whole archive. Call {@link #searched} once all are erased
   */
  record Result(List<Found> versions, boolean wasLong) {}

  private record Attempt(List<Found> versions, boolean complete) {}

  /** Leaves the search to the background. Call it in the commit that erases the entry. */
  static void defer(WriteBatch batch, Entry entry) {
    setFlag(batch, DEFERRED + EntryRef.of(entry));
  }

  static boolean isDeferred(Store store, EntryRef entry) {
    return !store.named(RECORDS.kind(), DEFERRED + entry).isEmpty();
  }

  /**
   * Records that an erasure's long search is done. It returns true to serve as a write's result.
   */
  static boolean searched(WriteBatch batch, ErasureCell erasure) {
    setFlag(batch, searchedRecord(erasure));
    return true;
  }

  private static String searchedRecord(ErasureCell erasure) {
    return SEARCHED + erasure.origin() + "/" + erasure.version();
  }

  /** Writes a record of which only the existence matters. */
  private static void setFlag(WriteBatch batch, String name) {
    List<? extends NamedCell> present = batch.named(RECORDS.kind(), name);
    batch.write(stamp -> RECORDS.cell(stamp, name, present, new byte[] {1}));
  }

  /**
   * Finds the versions that are left to erase, with a short search if that is enough.
   *
   * <p>Otherwise it reads the whole archive, unless some node has done so. That node wrote {@link
   * #SEARCHED} after it had erased all that it found, and those erasures reach every node. The
   * result is then empty.
   */
  Result of(ErasureCell erasure) {
    Attempt first = search(erasure, Finder.SOME_HEADERS);
    if (first.complete()) {
      return new Result(first.versions(), false);
    }
    return store.named(RECORDS.kind(), searchedRecord(erasure)).isEmpty()
        ? new Result(search(erasure, Finder.ALL_HEADERS).versions(), true)
        : new Result(List.of(), false);
  }

  private Attempt search(ErasureCell erasure, long scan) {
    EntryRef entry = erasure.entry();
    return entry == null ? searchForKey(erasure, scan) : searchForEntry(erasure, entry, scan);
  }

  /** Finds the earlier versions of the events that a correction has moved to the erased key. */
  private Attempt searchForKey(ErasureCell erasure, long scan) {
    List<Entry> corrections = KeyMoves.coveredBy(erasure, store, whole, writer.state());
    MovedVersions moved = MovedVersions.of(targets.finder(), corrections, erasure, scan);
    return new Attempt(
        writtenBefore(erasure, moved.versions().keySet(), ErasureReach.VERSION), moved.complete());
  }

  /** Finds the versions that the erased entry's reach takes with it. */
  private Attempt searchForEntry(ErasureCell erasure, EntryRef entry, long scan) {
    Entry header =
        entry.isCoveredBy(writer.state().version())
            ? targets.header(entry).filter(erasure::coversHeader).orElse(null)
            : null;
    if (header == null) {
      // The log lacks the entry, has cut it, or has another entry under its ref. Nothing leads to
      // the event then, and a longer scan would not change that, so the search counts as complete.
      return new Attempt(List.of(), true);
    }
    ErasureReach reach = reachOf(header);
    // The archive is scanned only in three cases. First, a key's erasure takes the whole event only
    // if this correction is the last one, and a later one may be known only to the archive.
    boolean thorough = reach == ErasureReach.VERSION && EventVersions.isCorrection(header);
    // Second, the erasure came over a site link, so no request here has searched for versions.
    thorough |= reach == ErasureReach.EVENT && EventVersions.isFromSite(erasure);
    // Third, the request's own search was incomplete.
    thorough |= isDeferred(store, entry);
    // An original's body is gone by now, so its trace must say which event it was of.
    Map<EntryRef, String> described =
        copies
            .stored(entry)
            .map(EqualCopies.Trace::event)
            .map(event -> Map.of(entry, event))
            .orElse(Map.of());
    EventVersions event =
        targets
            .finder()
            .versionsOf(List.of(header), described, thorough ? scan : Finder.NO_HEADERS)
            .get(0);
    // Only a correction makes conflicting originals the versions of one event. If the first one
    // is later than the erasure, the other originals stay, as they would have without it.
    if (!EventVersions.isCorrection(header) && !event.at(erasure).isCorrected()) {
      return new Attempt(List.of(), event.complete());
    }
    // Whose event it is must be judged as of the erasure; see EventVersions.at. That is
    // skipped for an entry that is younger than the erasure's time, such as a late copy,
    // because it would drop out of its own event, and then nothing would be taken with it.
    if (reach == ErasureReach.VERSION && header.timestamp() < erasure.absence().time()) {
      event = event.at(erasure);
    }
    return new Attempt(
        writtenBefore(erasure, event.takenWith(header, reach), reach), event.complete());
  }

  /**
   * The reach of an entry's erasure. {@link ExpiredRows} records none when it erases an expired
   * copy that it has found in a sink's table. If an entry with the same identity was erased with
   * {@link ErasureReach#VERSION}, that applies to this one too. {@link ErasureReach#UNRECORDED}
   * would take the event's later replacements, which that erasure has spared.
   */
  private ErasureReach reachOf(Entry erased) {
    ErasureReach reach = ErasureReach.stored(store, EntryRef.of(erased));
    Hash identity = erased.header().identity();
    if (reach != ErasureReach.UNRECORDED
        || identity == null
        || EventVersions.isCorrection(erased)) {
      return reach;
    }
    return whole.local().locate(Set.of(identity)).getOrDefault(identity, List.of()).stream()
        .map(copy -> ErasureReach.stored(store, new EntryRef(copy.origin(), copy.version())))
        .filter(ErasureReach.VERSION::equals)
        .findFirst()
        .orElse(reach);
  }

  /**
   * What to erase for those of the versions that were written before the erasure. A later one
   * stays, so that a node which repeats the search next month takes no data written in between.
   */
  private List<Found> writtenBefore(
      ErasureCell erasure, Collection<EventVersions.Version> versions, ErasureReach reach) {
    return versions.stream()
        .filter(one -> one.header().timestamp() < erasure.absence().time())
        .flatMap(one -> targets.following(one, reach))
        .toList();
  }
}
