package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.merkle.SetHash;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the one writer knows to be committed, so that it need not be written again. Immutable.
 *
 * @param current the origin under which the database was last written; null if not known
 * @param hashes the set hash of some origins
 */
record CommittedState(@Nullable Origin current, OriginMap<SetHash> hashes) {
  static final CommittedState UNKNOWN = new CommittedState(null, OriginMap.of(Map.of()));

  boolean has(Origin origin, SetHash hash) {
    return hash.equals(hashes.get(origin));
  }

  CommittedState with(Origin newCurrent, Map<Origin, SetHash> newHashes) {
    return new CommittedState(newCurrent, hashes.withAll(newHashes));
  }
}
