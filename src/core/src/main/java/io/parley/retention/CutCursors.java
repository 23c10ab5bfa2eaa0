package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.ArchiveCell;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogIndex;
import io.parley.replica.LogStart;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tells whether a consumer has missed entries because they were <b>cut</b>, which means deleted
 * from the beginning of a log, before its cursor reached them. Safe for any thread.
 */
public final class CutCursors {

  private CutCursors() {}

  /**
   * The first position that exists, if the cursor is before cut entries of the filter's streams. An
   * empty cursor asks for what exists, and so has missed nothing.
   */
  public static Optional<VersionVector> firstPosition(
      Store store, ReplicaState state, VersionVector cursor, EntryFilter filter) {
    return firstPosition(store, state.cuts(), cursor, filter);
  }

  /** The same for a consumer that reads through this index. */
  public static Optional<VersionVector> firstPosition(
      Store store, LogIndex index, ReplicaState state, VersionVector cursor, EntryFilter filter) {
    return firstPosition(store, index.cuts(state, filter), cursor, filter);
  }

  private static Optional<VersionVector> firstPosition(
      Store store, VersionVector first, VersionVector cursor, EntryFilter filter) {
    Map<Origin, Long> cuts = cursor.size() == 0 ? Map.of() : first.above(cursor);
    if (cuts.isEmpty()) {
      return Optional.empty();
    }
    Map<Origin, List<ExpiryCell>> expiries =
        store.all(ExpiryCell.KIND).stream()
            .collect(Collectors.groupingBy(one -> one.upTo().origin()));
    VersionVector archived =
        VersionVector.of(
            store.all(ArchiveCell.KIND).stream()
                .map(ArchiveCell::upTo)
                .collect(Collectors.toMap(EntryRef::origin, EntryRef::version, Math::max)));
    for (Map.Entry<Origin, Long> cut : cuts.entrySet()) {
      List<ExpiryCell> its = expiries.getOrDefault(cut.getKey(), List.of());
      // The cursor has missed entries if it is before an expiry of a selected stream. It may also
      // have if no expiry or archiving reaches the cut: a node that took the cut from a peer may
      // lack those records, and then any stream may be affected.
      boolean selected =
          (archived.get(cut.getKey()) < cut.getValue()
                  && its.stream().noneMatch(one -> one.upTo().version() >= cut.getValue()))
              || its.stream()
                  .anyMatch(
                      one -> filter.matchesStream(one.name()) && !one.upTo().isCoveredBy(cursor));
      // Cut entries do not matter if they are all older than the filter's start.
      if (selected
          && (filter.from() == 0
              || store.start(cut.getKey()).map(LogStart::timestamp).orElse(0L) >= filter.from())) {
        return Optional.of(cursor.merge(first));
      }
    }
    return Optional.empty();
  }
}
