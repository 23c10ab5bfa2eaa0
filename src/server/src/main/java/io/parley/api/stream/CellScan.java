package io.parley.api.stream;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.state.CellService;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the cells between two version vectors in the store, a few reads at a time. */
final class CellScan {
  /** After this many reads, a stream yields to others. */
  static final int MAX_READS = 16;

  private final CellService cells;

  /** The origin at which the last scan stopped early. */
  private @Nullable Origin stopped;

  CellScan(CellService cells) {
    this.cells = cells;
  }

  /**
   * Reads cells above {@code after}, and returns the versions reached. They cover {@code upTo}
   * unless more remain.
   *
   * @param full tells the scan to stop early
   */
  VersionVector read(
      VersionVector after, VersionVector upTo, Consumer<NamedCell> found, BooleanSupplier full) {
    VersionVector position = after;
    int reads = 0;
    for (Origin origin : inTurn(upTo.above(after).keySet())) {
      while (position.get(origin) < upTo.get(origin)) {
        if (reads++ == MAX_READS || full.getAsBoolean()) {
          stopped = origin;
          return position;
        }
        List<NamedCell> written = cells.writtenBy(origin, position.get(origin), upTo.get(origin));
        written.forEach(found);
        position =
            position.with(
                origin,
                written.isEmpty() ? upTo.get(origin) : written.get(written.size() - 1).version());
      }
    }
    // The position already covers upTo, so this changes no version. It makes the next comparison of
    // the two vectors cheaper.
    return position.merge(upTo);
  }

  /** Rotates the origins, so that a busy one cannot starve the others. */
  private List<Origin> inTurn(Set<Origin> sorted) {
    List<Origin> turn = new ArrayList<>(sorted);
    // Begin after the origin at which the last scan stopped. If there is none, this rotates by 0.
    Collections.rotate(turn, -(turn.indexOf(stopped) + 1));
    return turn;
  }

  /**
   * The version up to which an origin's tombstones were purged. It is 0 while this node is still
   * catching up with a peer's purge, so that a watch resets only once, at the end.
   */
  static long purged(OriginState origin) {
    long purged = origin.pruning().purgedVersion();
    return purged <= origin.version() ? purged : 0;
  }
}
