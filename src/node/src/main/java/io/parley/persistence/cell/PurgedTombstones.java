package io.parley.persistence.cell;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.CellKind;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the latest tombstones (markers of deleted values) that were purged from the store. A
 * watcher that has not seen such a tombstone yet learns of the deletion from here. Thread-safe.
 */
@NullMarked
public final class PurgedTombstones {
  static final int LIMIT = 10_000;

  private final Deque<NamedCell> latest = new ArrayDeque<>();

  /** Each origin's version at the previous call of {@link #advance}. */
  private final Map<Origin, Long> versions = new HashMap<>();

  /** Every tombstone above these versions is in the store or in {@link #latest}. */
  private final Map<Origin, Long> forgotten = new HashMap<>();

  /**
   * Notes the tombstones that were purged without passing through {@link #add}. Call it with the
   * origins that the store has loaded.
   */
  public synchronized void advance(Collection<OriginState> origins) {
    for (OriginState state : origins) {
      Long before = versions.put(state.origin(), state.version());
      long purged = state.pruning().purgedVersion();
      // Tombstones above the previous version were never stored while this process ran. They were
      // purged before it started, or by a peer before this node received them.
      if (purged > (before == null ? 0 : before)) {
        forgotten.merge(state.origin(), purged, Math::max);
      }
    }
  }

  /** Call it before the changes are committed. */
  public synchronized void add(Changes changes) {
    advance(changes.origins());
    changes.removed().stream().filter(cell -> !cell.live()).forEach(latest::add);
    while (latest.size() > LIMIT) {
      NamedCell oldest = latest.remove();
      forgotten.merge(oldest.origin(), oldest.version(), Math::max);
    }
  }

  /** The names of the purged tombstones above a position; empty if some may be forgotten. */
  public synchronized Optional<List<String>> namesAfter(CellKind<?> kind, VersionVector position) {
    if (!position.covers(VersionVector.of(forgotten))) {
      return Optional.empty();
    }
    return Optional.of(
        latest.stream()
            .filter(cell -> cell.kind().equals(kind))
            .filter(cell -> cell.version() > position.get(cell.origin()))
            .map(NamedCell::name)
            .toList());
  }
}
