package io.parley.archive;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogMark;
import io.parley.replica.LogStart;
import io.parley.replica.LostWrites;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.tlog.Tile;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads each log's headers across its <b>cut</b>, the point before which the database has deleted
 * them. Headers before the cut come from the archive, and later ones from the database. The cut can
 * advance during a read, so it is checked again after each read of the database. Thread-safe.
 */
final class WholeLogs {
  private static final int MAX_KNOWN_ENDS = 16_384;

  private final ObjectStore objects;
  private final Store store;
  private final RemovalRecords records;
  private final CheckedObjects checked;
  private final Supplier<ReplicaState> published;
  private final Supplier<LostWrites> lost;
  private final Map<Origin, LogStart> cuts = new ConcurrentHashMap<>();

  /**
   * The index of each block that a search has read, by the block's last entry. Reading in order
   * then needs no further search.
   */
  private final NavigableMap<EntryRef, Long> ends = new ConcurrentSkipListMap<>();

  WholeLogs(
      ObjectStore objects,
      Store store,
      RemovalRecords records,
      CheckedObjects checked,
      Supplier<ReplicaState> published,
      Supplier<LostWrites> lost) {
    this.objects = objects;
    this.store = store;
    this.records = records;
    this.checked = checked;
    this.published = published;
    this.lost = lost;
  }

  ReplicaState published() {
    return published.get();
  }

  /**
   * Returns a state that is at least as new as any cut that a read of the store has met. The
   * published state can be older than that.
   */
  ReplicaState visible() {
    return store.visible(published.get());
  }

  /** The cut as of this state or later; null if there is none. */
  @Nullable LogStart cut(ReplicaState state, Origin origin) {
    long size = state.of(origin).pruning().firstSequence();
    LogStart cut = size == 0 ? null : cuts.get(origin);
    if (size > 0 && (cut == null || cut.size() != size)) {
      cut = store.start(origin).orElse(null);
      if (cut != null) {
        cuts.put(origin, cut);
      }
    }
    return cut;
  }

  /** Where reading begins. For streams that were never archived, that is the cut. */
  LogMark first(@Nullable LogStart cut, EntryFilter filter) {
    if (cut == null
        || cut.archived() == null
        || !cut.archived().mayInclude(filter::matchesStream)) {
      return LogMark.of(cut);
    }
    LogMark first = cut.archived().from().max(records.start(cut.origin()));
    return first.size() < cut.size() ? first : LogMark.of(cut);
  }

  /** All entries before this position have expired. */
  LogMark first(Origin origin) {
    return first(cut(visible(), origin), EntryFilter.ALL);
  }

  /**
   * Throws if this node has taken over the cut from a peer, but does not yet have the expiry and
   * erasure records that go with it. Without them it could serve a body that was removed.
   */
  void requireRecords(LogStart cut) {
    if (cut.archived() != null) {
      EntryRef record = cut.archived().record();
      long have = published().version(record.origin());
      // Waiting is pointless if the missing writes are lost for good.
      if (have < record.version() && !lost.get().isLost(record.origin(), have, record.version())) {
        throw ArchiveException.behind(
            objects, "this node must catch up with its peers before it reads " + cut.origin());
      }
    }
  }

  /** Up to a block of the next headers in ({@code after}, {@code upTo}]; none only at the end. */
  List<Entry> headers(Origin origin, long after, long upTo) {
    LogStart cut = cut(published(), origin);
    while (true) {
      LogMark first = first(cut, EntryFilter.ALL);
      long from = Math.max(after, first.version());
      if (from >= upTo) {
        return List.of();
      }
      if (cut != null && from < cut.version()) {
        requireRecords(cut);
        return blockAfter(cut, first, from).stream()
            .filter(one -> one.version() > from && one.version() <= upTo)
            .toList();
      }
      List<EntrySummary> local = store.summaries(origin, null, from, upTo, Tile.WIDTH);
      cut = cut(visible(), origin);
      // If the cut has passed "from" during the read, the result may lack its first headers. The
      // next round then reads them from the archive.
      if (LogMark.of(cut).version() <= from) {
        return local.stream().map(EntrySummary::entry).toList();
      }
    }
  }

  /** The next headers of one stream; none only at the end. */
  List<Entry> headers(Part part, long after, long upTo) {
    for (List<Entry> page = headers(part.origin(), after, upTo);
        !page.isEmpty();
        page = headers(part.origin(), last(page).version(), upTo)) {
      List<Entry> its = page.stream().filter(one -> one.stream().equals(part.stream())).toList();
      if (!its.isEmpty()) {
        return its;
      }
    }
    return List.of();
  }

  /** The archived block that has the first entry after a version. */
  private List<Entry> blockAfter(LogStart cut, LogMark first, long version) {
    long low = first.size() / Tile.WIDTH;
    // An EntryRef needs a version of at least 1.
    Map.Entry<EntryRef, Long> known =
        ends.floorEntry(new EntryRef(cut.origin(), Math.max(1, version)));
    if (known != null && known.getKey().origin().equals(cut.origin())) {
      low = Math.max(low, known.getValue() + 1);
    }
    return search(cut, low, entry -> entry.version() > version);
  }

  /**
   * Finds, by binary search, the first block at or after {@code from} whose last entry satisfies
   * {@code reached}. If there is none, it returns the last block before the cut.
   */
  List<Entry> search(LogStart cut, long from, Predicate<Entry> reached) {
    long low = from;
    long high = cut.size() / Tile.WIDTH - 1;
    // The first probe is the lowest block, which is the right one when reading in order.
    for (long probe = low; low < high; probe = (low + high) >>> 1) {
      Entry last = last(checked.block(cut, probe));
      if (ends.size() > MAX_KNOWN_ENDS) {
        ends.clear();
      }
      ends.put(EntryRef.of(last), probe);
      if (reached.test(last)) {
        high = probe;
      } else {
        low = probe + 1;
      }
    }
    return checked.block(cut, high);
  }

  /** See {@link ArchiveReader#headers}. */
  List<Entry> cutHeaders(Origin origin, long from, long to) {
    LogStart cut = cut(visible(), origin);
    if (cut == null || from >= to || from < first(cut, EntryFilter.ALL).size() || to > cut.size()) {
      return List.of();
    }
    requireRecords(cut);
    return LongStream.rangeClosed(from / Tile.WIDTH, (to - 1) / Tile.WIDTH)
        .boxed()
        .flatMap(index -> checked.block(cut, index).stream())
        .filter(one -> one.sequence() >= from && one.sequence() < to)
        .toList();
  }

  static <T> T last(List<T> items) {
    return items.get(items.size() - 1);
  }
}
