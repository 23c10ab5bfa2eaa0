package io.parley.node.state;

import io.parley.crdt.PnCounter;
import io.parley.gossip.Fork;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Peer;
import io.parley.node.error.BelowFloorException;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads and changes counters. Each node counts in its own <b>share</b>, and the value is the sum of
 * all shares. Thread-safe.
 */
public final class CounterService {
  private final Writes writer;
  private final CellService cells;
  private volatile Consumer<WriteBatch> floorGuard = batch -> {};

  /** Writes through {@code cells}. */
  public CounterService(Writes writer, CellService cells) {
    this.writer = writer;
    this.cells = cells;
  }

  /**
   * The counter at this node; empty if it is unknown or was reset. The log's own counters always
   * exist.
   */
  public Optional<PnCounter> read(String name) {
    ReplicaState state = writer.state();
    List<CounterCell> shares = cells.read(CounterCell.KIND, name);
    return shares.stream().noneMatch(CounterCell::live) && !Counters.reserved(name)
        ? Optional.empty()
        : Optional.of(Counters.of(name, shares, state));
  }

  /**
   * Returns only the value. For a built-in counter, that saves building a share for each origin.
   */
  public Optional<BigInteger> value(String name) {
    return value(name, cells.read(CounterCell.KIND, name), writer.state());
  }

  /**
   * The same, from the counter's cells in a state.
   *
   * <p>A built-in counter is the number of entries plus its shares, so that appends need not write
   * to it.
   */
  public static Optional<BigInteger> value(
      String name, List<CounterCell> shares, ReplicaState state) {
    if (!Counters.reserved(name)) {
      return shares.stream().anyMatch(CounterCell::live)
          ? Optional.of(Counters.of(name, shares, state).value())
          : Optional.empty();
    }
    return Optional.of(
        shares.stream()
            .map(cell -> BigInteger.valueOf(cell.share().increments() - cell.share().decrements()))
            .reduce(BigInteger.valueOf(state.entries()), BigInteger::add));
  }

  /**
   * Adds {@code by} (from 1) and returns the updated counter at this node. Fails with {@link
   * MergeConflictException} on overflow and for a counter that the log keeps itself. Fails with
   * {@link LimitReachedException} if a new counter would exceed a limit.
   */
  public Write<PnCounter> incrementing(String name, long by) {
    return change(name, batch -> batch.increment(name, by));
  }

  /** As {@link #incrementing}, downwards. */
  public Write<PnCounter> decrementing(String name, long by) {
    return change(name, batch -> batch.decrement(name, by));
  }

  /**
   * As {@link #decrementing(String, long)}, but fails with {@link BelowFloorException} if this
   * node's value would be less than {@code atLeast}. An unknown counter is 0.
   */
  public Write<PnCounter> decrementing(String name, long by, long atLeast) {
    return change(
        name,
        batch -> {
          floorGuard.accept(batch);
          BigInteger value = batch.counter(name).value();
          if (value.subtract(BigInteger.valueOf(by)).compareTo(BigInteger.valueOf(atLeast)) < 0) {
            throw new BelowFloorException(
                "Counter \"%s\" is %d at this node, so subtracting %d would take it below %d. Subtract less, or add to it first"
                    .formatted(name, value, by, atLeast));
          }
          return batch.decrement(name, by);
        });
  }

  /** Lets a check refuse the decrements that have a floor. */
  public void guardFloorsWith(Consumer<WriteBatch> check) {
    floorGuard = check;
  }

  /** Removes what this node has counted or received, and returns the counter as it was. */
  public Write<PnCounter> resetting(String name) {
    refuseReserved(name);
    return cells.removing(
        batch -> {
          refuseForked(batch, name);
          return Counters.reset(batch, name);
        });
  }

  /** The peers, at which a counter may be reset concurrently. */
  public List<Peer> peers() {
    return writer.status().peers();
  }

  /**
   * Refuses a reset while the origin of one of the counter's shares has forked. A reset names a
   * share by its origin and version, and both sides of a fork use the same versions. So it could
   * also remove changes of the other side, which this node has never seen.
   */
  private void refuseForked(WriteBatch batch, String name) {
    for (List<Fork> forks : writer.forked().map(GossipStatus::forks).orElse(Map.of()).values()) {
      for (Fork fork : forks) {
        if (batch.named(CounterCell.KIND, name).stream()
            .anyMatch(share -> share.live() && share.origin().equals(fork.origin()))) {
          throw new MergeConflictException(
              "Counter \"%s\" cannot be reset until the fork of %s is resolved; see GET /replica/forks"
                  .formatted(name, fork.origin()));
        }
      }
    }
  }

  private static void refuseReserved(String name) {
    if (Counters.reserved(name)) {
      throw new MergeConflictException(
          "counter: got \""
              + name
              + "\", which the log keeps itself, want another name; append or remove to change it");
    }
  }

  private Write<PnCounter> change(String name, Function<WriteBatch, PnCounter> change) {
    refuseReserved(name);
    return cells.writing(
        CounterCell.KIND,
        name,
        batch -> {
          try {
            return change.apply(batch);
          } catch (ArithmeticException e) {
            throw new MergeConflictException("counter \"" + name + "\": " + e.getMessage());
          }
        });
  }
}
