package io.parley.replica;

import io.parley.crdt.PnCounter;
import java.util.Map;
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
     * It is not written again, because a copy would be wrong. For example, a group member's lease
     * is valid only from its own timestamp, a partition's cursor names versions that are given up,
     * and a copy of an erased entry would bring deleted data back.
     */
    DROP,
    /** The caller must say how much this side has added to the counter. */
    NEEDS_AMOUNT
  }

  static ForkedWrite dropped(Cell cell) {
    return new ForkedWrite(cell, Action.DROP, null, null);
  }

  static ForkedWrite of(Cell cell, boolean superseded) {
    return new ForkedWrite(cell, superseded ? Action.SUPERSEDED : Action.REWRITE, null, null);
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
    NamedCell named = (NamedCell) cell;
    return CellKinds.behavior(named).rewrite(named, this, batch, amounts);
  }

  /** Writes a copy of the named cell unless it is superseded, and returns whether it did. */
  boolean copy(NamedCell named, WriteBatch batch) {
    // The cell is looked up again, because an earlier write of this batch may have replaced it. It
    // then gets no copy.
    NamedCell original =
        batch.named(named.kind(), named.name()).stream()
            .filter(one -> one.stamp().equals(named.stamp()))
            .findFirst()
            .orElse(null);
    if (action != Action.REWRITE || original == null) {
      return false;
    }
    KindBehavior<NamedCell> behavior = CellKinds.behavior(named);
    batch.write(
        stamp -> {
          NamedCell copy = behavior.copy(named, stamp);
          // For some kinds the earlier write wins. The original is then dropped, so that its copy
          // cannot lose against it.
          if (!behavior.keepsOriginal() && !copy.replaces(original)) {
            batch.pruner().dropOriginal(original);
          }
          return copy;
        });
    return true;
  }
}
