package io.parley.replica;

import io.parley.crdt.HybridClock;
import io.parley.crdt.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Checks the deltas of peers, and stages them for one {@link WriteBatch}. */
final class RemoteWrites {
  private final HybridClock clock;

  /** The greatest timestamp that is accepted. */
  private long latest;

  RemoteWrites(HybridClock clock, long now, long maxAhead) {
    this.clock = clock;

    // This is now + maxAhead, without an overflow.
    this.latest = Math.min(now, Long.MAX_VALUE - maxAhead) + maxAhead;
  }

  void acceptUpTo(long timestamp) {
    latest = Math.max(latest, timestamp);
  }

  /** As {@link WriteBatch#apply}. */
  WriteBatch.Applied apply(
      WriteSet writeSet,
      Origin current,
      List<Delta> deltas,
      Set<Origin> forked,
      ToLongFunction<Origin> max)
      throws RefusedException {
    writeSet.store().prefetch(newNames(writeSet, deltas));
    PageCheck.Taken taken = new PageCheck(writeSet, current, latest).check(deltas, forked, max);
    taken.accepted().forEach(accepted -> stage(writeSet, accepted));
    return taken.applied();
  }

  private static List<CellKey> newNames(WriteSet writeSet, List<Delta> deltas) {
    List<CellKey> names = new ArrayList<>();
    for (Delta delta : deltas) {
      long known = writeSet.state(delta.origin()).version();
      for (Cell cell : delta.cells()) {
        if (cell instanceof NamedCell named && cell.version() > known) {
          names.add(CellKey.of(named));
        }
      }
    }
    return names;
  }

  private void stage(WriteSet writeSet, DeltaCheck.Accepted accepted) {
    OriginState state = accepted.state();
    // Nothing was accepted of an origin that is new here, as when all its cells are too far ahead.
    // The replica holds states only for origins with a version above 0.
    if (state.version() == 0) {
      return;
    }
    if (accepted.jump() != null) {
      new Pruner(writeSet).jump(accepted.jump());
    }
    // The accepted state brings the version and the log. Hash and usage must stay as they are in
    // the batch, because adding cells updates them, also for other origins whose cells are
    // replaced.
    OriginState before = writeSet.state(state.origin());
    writeSet.advance(state.with(before.cells(), before.usage()));
    // Later writes must win against tombstones that a peer may still hold (I4).
    clock.observe(state.pruning().purgedTimestamp());
    for (Cell cell : accepted.cells()) {
      clock.observe(cell.timestamp());
      if (cell instanceof Entry entry) {
        writeSet.erasures().receive(entry);
      } else {
        writeSet.add(cell);
      }
    }
  }
}
