package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.persistence.transaction.CommitCounter;
import io.parley.replica.OriginState;
import io.parley.replica.StoreException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Protects readers after the database has lost commits, as after a failover to a lagging standby. A
 * reader with an older view of the replica would take the lost cells for replaced ones, and move
 * its cursor past them. So a read of a version that the database lacks fails instead.
 *
 * <p>It records nothing until such a loss has happened. Thread-safe.
 */
final class StoredVersions {
  private final CommitCounter counter;
  private final Map<Origin, Long> versions = new ConcurrentHashMap<>();

  StoredVersions(CommitCounter counter) {
    this.counter = counter;
  }

  void clear() {
    versions.clear();
  }

  void committed(List<OriginState> states) {
    if (counter.wentBack()) {
      states.forEach(state -> versions.put(state.origin(), state.version()));
    }
  }

  void require(Origin origin, long version) {
    if (counter.wentBack() && version > versions.getOrDefault(origin, 0L)) {
      throw new StoreException(
          "The database went back, and lacks version %d of %s; try again"
              .formatted(version, origin),
          null);
    }
  }
}
