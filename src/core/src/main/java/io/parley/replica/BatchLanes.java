package io.parley.replica;

import io.parley.crdt.HybridClock;
import io.parley.crdt.Origin;
import io.parley.replica.internal.lane.Copy;
import io.parley.replica.internal.lane.LaneBatch;
import io.parley.replica.internal.lane.MarkCell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Opens a batch to the package of lanes.
 *
 * @param maxAhead how far ahead of a node's clock a timestamp may be, in microseconds
 */
record BatchLanes(WriteBatch batch, HybridClock clock, long maxAhead) implements LaneBatch {

  /** A mark names cells by their versions, so it is given up with its side of a fork. */
  static final KindBehavior<MarkCell> MARKS =
      new KindBehavior<>(MarkCell.KIND, "mark", KindBehavior.InFork.DROP) {
        @Override
        boolean isListed() {
          return false;
        }

        @Override
        public InSnapshot inSnapshot() {
          return InSnapshot.READ_FIRST;
        }

        @Override
        void deleteAgain(MarkCell cell, Origin forked, WriteBatch batch) {
          // A peer's mark is ended in its own time, together with the others of its lane.
        }
      };

  /** Clocks count as right if they differ by the other half. */
  @Override
  public long latestAllowed() {
    return batch.now() + maxAhead / 2;
  }

  @Override
  public long latestAccepted() {
    return batch.now() + maxAhead;
  }

  @Override
  public void stampAfter(long timestamp) {
    clock.observe(timestamp);
  }

  @Override
  public Stream<Cell> staged() {
    return batch.writeSet().cells();
  }

  @Override
  public Optional<Entry> entry(Copy copy) {
    WriteSet cells = batch.writeSet();
    long after = copy.version() - 1;
    long upTo = Math.min(after + copy.cells(), cells.base().version(copy.origin()));
    List<Entry> stored =
        after < upTo ? cells.store().entries(copy.origin(), after, upTo, 1, 1) : List.of();
    return Stream.concat(stored.stream(), cells.entries().stream().filter(copy::has)).findFirst();
  }
}
