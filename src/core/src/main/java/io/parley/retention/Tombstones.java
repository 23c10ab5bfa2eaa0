package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.CellKinds;
import io.parley.replica.NamedCell;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Replaces expired values with <b>tombstones</b>, the markers that replicate a deletion. It later
 * purges each tombstone, once every peer has it and a grace period has passed.
 */
final class Tombstones {

  /** The values that one step expires. Each costs a lookup here and at every peer. */
  private static final int EXPIRED_AT_ONCE = 512;

  /**
   * The versions that one query spans, because a store may read the live cells between the
   * tombstones too.
   */
  private static final int VERSIONS_AT_ONCE = 65_536;

  private final long graceMicros;

  /**
   * By origin, the timestamp of the tombstone at which purging has stopped, because its grace
   * period lasts.
   */
  private final Map<Origin, Long> youngTombstones = new HashMap<>();

  /**
   * By origin, the version up to which tombstones are purged, or were found not to be purgeable.
   */
  private VersionVector examined = VersionVector.EMPTY;

  Tombstones(long graceMicros) {
    this.graceMicros = graceMicros;
  }

  /** Returns whether more values may have expired. */
  static boolean expireValues(Step step) {
    List<NamedCell> expired =
        step.peers().leads() ? step.store().expiredCells(step.now(), EXPIRED_AT_ONCE) : List.of();
    for (NamedCell cell : expired) {
      if (!step.batch().pruner().isFull()) {
        CellKinds.expire(cell, step.batch());
      }
    }
    return !expired.isEmpty();
  }

  /** The origins that may have tombstones to purge. */
  List<Origin> due(Step step) {
    return step.stable().above(examined).keySet().stream()
        .filter(origin -> isOld(step, youngTombstones.getOrDefault(origin, 0L)))
        .toList();
  }

  private boolean isOld(Step step, long timestamp) {
    return step.now() - timestamp >= graceMicros;
  }

  /** Returns whether the origin may have more. */
  boolean purge(Step step, Origin origin) {
    long upTo = Math.min(step.stable().get(origin), examined.get(origin) + VERSIONS_AT_ONCE);
    List<NamedCell> found = step.store().tombstones(origin, examined.get(origin), upTo, Step.ROWS);
    long done = found.size() == Step.ROWS ? found.get(Step.ROWS - 1).version() : upTo;
    youngTombstones.remove(origin);
    for (NamedCell cell : found) {
      if (!isOld(step, cell.timestamp())) {
        youngTombstones.put(origin, cell.timestamp());
        done = cell.version() - 1;

        break;
      }
      if (cell.isPurgeable(
          () -> step.batch().named(cell.kind(), cell.name()), step.peers()::isRegistered)) {
        step.batch().pruner().purge(cell);
      }
    }
    examined = done == 0 ? examined : examined.with(origin, done);
    return done < step.stable().get(origin) && !youngTombstones.containsKey(origin);
  }
}
