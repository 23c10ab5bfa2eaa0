package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryFilter;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogStart;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Tells whether a consumer has missed entries that were cut. Safe for any thread. */
public final class CutCursors {

  private CutCursors() {}

  /**
   * The first position that exists, if the cursor is before cut entries of the filter's streams. An
   * empty cursor asks for what exists, and so has missed nothing.
   */
  public static Optional<VersionVector> firstPosition(
      Store store, ReplicaState state, VersionVector cursor, EntryFilter filter) {
    Map<Origin, Long> cuts = cursor.size() == 0 ? Map.of() : state.cuts().above(cursor);
    if (cuts.isEmpty()) {
      return Optional.empty();
    }
    Map<Origin, List<ExpiryCell>> expiries =
        store.all(ExpiryCell.KIND).stream()
            .collect(Collectors.groupingBy(one -> one.upTo().origin()));
    for (Map.Entry<Origin, Long> cut : cuts.entrySet()) {
      List<ExpiryCell> its = expiries.getOrDefault(cut.getKey(), List.of());
      // After a jump, the records may not have arrived yet.
      boolean selected =
          its.stream().noneMatch(one -> one.upTo().version() >= cut.getValue())
              || its.stream()
                  .anyMatch(
                      one -> filter.matchesStream(one.name()) && !one.upTo().isCoveredBy(cursor));
      if (selected
          && (filter.from() == 0
              || store.start(cut.getKey()).map(LogStart::timestamp).orElse(0L) >= filter.from())) {
        return Optional.of(cursor.merge(state.cuts()));
      }
    }
    return Optional.empty();
  }
}
