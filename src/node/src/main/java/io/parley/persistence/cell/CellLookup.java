package io.parley.persistence.cell;

import io.parley.crdt.Origin;
import io.parley.persistence.transaction.Reads;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.NamedCell;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads named cells, such as counters and registers, from the {@link CellCache} or else from the
 * database. Recent commits may be deferred, which means that they are not in the tables yet. A
 * query flushes them first only if they could change its result. Thread-safe.
 */
@NullMarked
public final class CellLookup {
  /** The most names that one prefetch loads. More could evict each other before they are used. */
  private static final int MAX_PREFETCHED = 2048;

  private final CellCache cache;
  private final CellsByKind queries;
  private final Reads flushing;
  private final Reads direct;

  public CellLookup(CellCache cache, CellsByKind queries, Reads reads) {
    this.cache = cache;
    this.queries = queries;
    this.flushing = reads;
    this.direct = reads.withoutFlush();
  }

  /** As {@link io.parley.replica.Store#all}. */
  public <C extends NamedCell> List<C> all(CellKind<C> kind) {
    return (CellCache.takes(kind) ? flushing : direct)
        .read("cells of a kind", em -> queries.all(em, kind));
  }

  /** As {@link io.parley.replica.Store#named(CellKind, String)}. */
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    CellKey key = new CellKey(kind, name);
    List<C> cached = cached(kind, key);
    if (cached != null) {
      return cached;
    }
    CellCache.Slot slot = CellCache.takes(kind) ? cache.reserve(key) : null;
    List<C> cells = reads(key).read("cells of a name", em -> queries.named(em, kind, name));
    if (slot != null) {
      cache.fill(slot, cells);
    }
    return cells;
  }

  /** As {@link io.parley.replica.Store#named(CellKind, String, Origin)}. */
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
    CellKey key = new CellKey(kind, name);
    prefetch(List.of(key));
    List<C> cached = cached(kind, key);
    if (cached == null) {
      return reads(key)
          .read("an origin's cells of a name", em -> queries.named(em, kind, name, origin));
    }
    List<C> own = new ArrayList<>(cached);
    own.removeIf(cell -> !cell.origin().equals(origin));
    return own;
  }

  /** The cells of a name; null if only the database can tell. */
  @SuppressWarnings("unchecked") // The key has the kind.
  public <C extends NamedCell> @Nullable List<C> cached(CellKind<C> kind, CellKey key) {
    return CellCache.takes(kind) ? (List<C>) cache.get(key) : null;
  }

  /**
   * Counts a miss of the cache, and chooses a read that flushes only if a deferred commit changes
   * this name. Only the kinds that the cache takes are ever deferred.
   */
  private Reads reads(CellKey key) {
    if (!CellCache.takes(key.kind())) {
      return direct;
    }
    cache.missed(1);
    return flushing.deferred().changes(key) ? flushing : direct;
  }

  /**
   * Searches for tombstones or expired values. The cleaner does that every second, and mostly finds
   * none. So it first searches without a flush. It flushes only if that finds something, which a
   * deferred commit may have replaced, or if a deferred commit adds such a cell.
   *
   * @param time by which a value must have expired; 0 in a search for tombstones
   */
  public <C extends NamedCell> List<C> removable(
      String what, long time, Function<EntityManager, List<C>> search) {
    return !flushing.deferred().addsRemovable(time) && direct.read(what, search).isEmpty()
        ? List.of()
        : flushing.read(what, search);
  }

  /** As {@link io.parley.replica.Store#prefetch}. */
  public void prefetch(Collection<CellKey> keys) {
    List<CellCache.Slot> missing = new ArrayList<>();
    boolean deferred = false;
    for (CellKey key : keys) {
      CellCache.Slot slot =
          CellCache.takes(key.kind()) && missing.size() < MAX_PREFETCHED
              ? cache.reserve(key)
              : null;
      if (slot != null) {
        missing.add(slot);
        deferred |= flushing.deferred().changes(key);
      }
    }
    // A part at a time, so that large values take little memory.
    for (int from = 0; from < missing.size(); from += CellsByKind.NAMES_AT_ONCE) {
      load(
          missing.subList(from, Math.min(missing.size(), from + CellsByKind.NAMES_AT_ONCE)),
          deferred ? flushing : direct);
    }
  }

  private void load(List<CellCache.Slot> slots, Reads reads) {
    cache.missed(slots.size());
    List<CellKey> keys = slots.stream().map(CellCache.Slot::key).toList();
    List<CellsByKind.Found> found = reads.read("cells of names", em -> queries.small(em, keys));
    for (int i = 0; i < slots.size(); i++) {
      // The read that needs a damaged cell reports it.
      if (!found.get(i).damaged()) {
        cache.fill(slots.get(i), found.get(i).cells());
      }
    }
  }
}
