package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.merkle.SetHash;
import io.parley.replica.Changes;
import io.parley.replica.OriginState;
import io.parley.replica.Pruning;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The origins' states as the writer last committed them. A commit compares with them to skip the
 * columns that have not changed. Immutable.
 *
 * @param current the origin under which the database was last written; null if not known
 * @param states the known states; an origin that is missing here is written in full
 */
record CommittedState(@Nullable Origin current, OriginMap<OriginState> states) {
  static final CommittedState UNKNOWN = new CommittedState(null, OriginMap.of(Map.of()));

  boolean has(Origin origin, SetHash hash) {
    OriginState state = states.get(origin);
    return state != null && state.cells().equals(hash);
  }

  /** The changes that lead from the committed hash to this one, if those are at hand. */
  Optional<byte[]> changesTo(Origin origin, SetHash hash) {
    OriginState state = states.get(origin);
    return state == null ? Optional.empty() : hash.encodeChangesSince(state.cells());
  }

  boolean has(Origin origin, Pruning pruning) {
    OriginState state = states.get(origin);
    return state != null && state.pruning().equals(pruning);
  }

  CommittedState with(Changes committed) {
    OriginMap<OriginState> after = states;
    for (OriginState state : committed.origins()) {
      after = after.with(state.origin(), state);
    }
    return new CommittedState(committed.current(), after);
  }
}
