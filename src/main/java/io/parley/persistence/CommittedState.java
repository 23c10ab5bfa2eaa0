package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.merkle.SetHash;
import io.parley.replica.OriginState;
import io.parley.replica.Pruning;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the one writer knows to be committed, so that it need not be written again. Immutable.
 *
 * @param current the origin under which the database was last written; null if not known
 * @param states of some origins
 */
record CommittedState(@Nullable Origin current, OriginMap<OriginState> states) {
  static final CommittedState UNKNOWN = new CommittedState(null, OriginMap.of(Map.of()));

  boolean has(Origin origin, SetHash hash) {
    OriginState state = states.get(origin);
    return state != null && state.cells().equals(hash);
  }

  boolean has(Origin origin, Pruning pruning) {
    OriginState state = states.get(origin);
    return state != null && state.pruning().equals(pruning);
  }

  CommittedState with(Origin newCurrent, Map<Origin, OriginState> newStates) {
    return new CommittedState(newCurrent, states.withAll(newStates));
  }
}
