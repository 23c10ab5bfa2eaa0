package io.parley.replica;

import io.parley.crdt.PnCounter;
import java.util.List;

/**
 * Reads and changes counters for one {@link WriteBatch}. A counter is the sum of one <b>share</b>
 * for each origin, and a change writes a {@link CounterCell} with this node's new share.
 */
final class CounterWrites {
  private final WriteBatch batch;
  private final CounterCache cache;

  CounterWrites(WriteBatch batch, CounterCache cache) {
    this.batch = batch;
    this.cache = cache;
  }

  /** A counter with the staged writes. A built-in counter includes the sizes of the logs. */
  PnCounter value(String name) {
    return Counters.reserved(name)
        ? Counters.of(name, List.of(), batch.result()).merge(shares(name))
        : shares(name);
  }

  private PnCounter shares(String name) {
    return cache.get(name, batch.writeSet()).value();
  }

  /** Adds {@code up} or subtracts {@code down}, of which one is 0, and returns the new counter. */
  PnCounter change(String name, long up, long down) {
    PnCounter before = value(name);
    // An overflow throws here, before anything is staged.
    PnCounter after =
        up > 0 ? before.increment(batch.current(), up) : before.decrement(batch.current(), down);
    addShare(name, new PnCounter.Share(up, down));
    return after;
  }

  /** Adds to this node's share of a counter, without checking the counter's sum. */
  void addShare(String name, PnCounter.Share amount) {
    CounterView counter = cache.get(name, batch.writeSet());
    batch.write(stamp -> counter.next(stamp, name, amount, batch.writeSet().hasPurged()));
  }
}
