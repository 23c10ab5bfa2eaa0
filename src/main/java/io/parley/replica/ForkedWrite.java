package io.parley.replica;

import io.parley.crdt.PnCounter;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A write that only this node's side of a fork has.
 *
 * @param cell the write; of an expiry or a reset, the part that concerns the common history
 * @param peerShare of a counter, on the other side
 * @param amount what this side has added to a counter, if that is known
 */
public record ForkedWrite(
    Cell cell,
    Action action,
    PnCounter.@Nullable Share peerShare,
    PnCounter.@Nullable Share amount) {
  /** What a resolution does with a write. */
  public enum Action {
    /** It is written again. */
    REWRITE,
    /** A write of the other side wins against it. */
    SUPERSEDED,
    /**
     * A copy would be wrong: it is bound to its time or to versions that are given up, or may bring
     * back deleted data.
     */
    DROP,
    /** The caller must say how much this side has added to the counter. */
    NEEDS_AMOUNT
  }

  private static final Set<CellKind<?>> DROPPED =
      Set.of(
          BarrierCell.KIND,
          HeaderCell.KIND,
          AbortCell.KIND,
          MemberCell.KIND,
          PartitionCell.KIND,
          MovesCell.KIND,
          ReplayCell.KIND);

  static ForkedWrite dropped(Cell cell) {
    return new ForkedWrite(cell, Action.DROP, null, null);
  }

  static ForkedWrite of(Cell cell, boolean superseded) {
    boolean dropped = cell instanceof NamedCell named && DROPPED.contains(named.kind());
    return new ForkedWrite(
        cell, superseded ? Action.SUPERSEDED : dropped ? Action.DROP : Action.REWRITE, null, null);
  }

  /**
   * Writes it under the batch's origin, and returns whether there was anything to write.
   *
   * @param amounts by counter; they take precedence over {@link #amount}
   */
  public boolean rewrite(WriteBatch batch, Map<String, PnCounter.Share> amounts) {
    if (action == Action.DROP) {
      return false;
    }
    if (cell instanceof Entry entry) {
      batch.append(NewEntry.copyOf(entry, true));
      return true;
    }
    if (cell instanceof CounterCell counter && counter.live()) {
      return add(
          batch,
          counter.name(),
          Objects.requireNonNull(amounts.getOrDefault(counter.name(), amount)));
    }
    NamedCell named = (NamedCell) cell;
    // An earlier write of this batch may have replaced it.
    NamedCell original =
        batch.named(named.kind(), named.name()).stream()
            .filter(one -> one.stamp().equals(named.stamp()))
            .findFirst()
            .orElse(null);
    if (action != Action.REWRITE || original == null) {
      return false;
    }
    batch.write(
        stamp -> {
          NamedCell copy =
              named instanceof ErasureCell erasure
                  ? erasure.copy(stamp)
                  : CellKinds.read(stamp, named.content());
          if (!(copy instanceof CheckpointCell || copy instanceof ErasureCell)
              && !copy.replaces(original)) {
            batch.pruner().dropOriginal(original);
          }
          return copy;
        });
    return true;
  }

  /** The sum is not checked, because it still includes the share that is given up. */
  private static boolean add(WriteBatch batch, String name, PnCounter.Share amount) {
    if (amount.equals(PnCounter.Share.ZERO)) {
      return false;
    }
    batch.addShare(name, amount);
    return true;
  }
}
