package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.scan.CellMerge;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A number that rises until it is reset. Merge: within an epoch, the greatest number wins, and of
 * equal ones the latest write.
 *
 * <p>An <b>epoch</b> is the life of the number between two resets. A reset of 100 wins against
 * every value up to 100 of its epoch. So a 5 that is written after the reset must begin a new
 * epoch, or it would lose at once. A concurrent 120 of the old epoch survives the reset.
 *
 * <p>Source: Shapiro et al., "A comprehensive study of Convergent and Commutative Replicated Data
 * Types", 2011, section 2.2.1: a join semilattice of integers ordered by ≤.
 *
 * @param epoch the time of the first write after a reset; 0 if none can have preceded it. Cells of
 *     different epochs stay side by side
 * @param reset whether this is a tombstone, which wins against values up to its own
 */
public record MaxCell(Stamp stamp, String name, long value, long epoch, boolean reset)
    implements NamedCell {
  public static final CellKind<MaxCell> KIND =
      new CellKind<>(
          8,
          MaxCell.class,
          false,
          (stamp, in) -> new MaxCell(stamp, in.name(), in.number(), in.natural(), in.flag()));

  static final KindBehavior<MaxCell> BEHAVIOR =
      new KindBehavior<>(KIND, "maximum") {
        @Override
        void deleteAgain(MaxCell cell, Origin forked, WriteBatch batch) {
          batch.write(stamp -> new MaxCell(stamp, cell.name, cell.value, cell.epoch, true));
        }
      };

  private static final Comparator<MaxCell> ORDER =
      Comparator.comparingLong(MaxCell::value)
          .thenComparing(cell -> cell.reset)
          .thenComparing(CellMerge.ORDER);

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public MaxCell {
    Checks.name(name);
  }

  /** A value of a maximum that was never reset. */
  public MaxCell(Stamp stamp, String name, long value) {
    this(stamp, name, value, 0, false);
  }

  /** The maximum among the cells of one name; empty if there is none, or it was reset. */
  public static Optional<MaxCell> greatest(List<MaxCell> cells) {
    return cells.stream().filter(MaxCell::live).max(ORDER);
  }

  /** Writes the value if it is greater than the present one, and returns the maximum. */
  public static MaxCell raise(WriteBatch batch, String name, long value) {
    List<MaxCell> cells = batch.named(KIND, name);
    MaxCell present = greatest(cells).orElse(null);
    if (present != null && present.value >= value) {
      return present;
    }
    // Epoch 0 keeps the cell short, but is safe only if no reset can have
    // preceded it. A purged tombstone of any name may have been such a reset. A new epoch keeps an
    // earlier reset, which a peer may still hold, from replacing the new value.
    boolean first = cells.isEmpty() && !batch.writeSet().hasPurged();
    return batch.write(
        stamp ->
            new MaxCell(
                stamp,
                name,
                value,
                present != null ? present.epoch : first ? 0 : stamp.timestamp(),
                false));
  }

  /** Resets the values that this node has, and returns the maximum as it was. */
  public static Optional<MaxCell> reset(WriteBatch batch, String name) {
    List<MaxCell> cells = batch.named(KIND, Checks.name(name));
    for (MaxCell seen : cells) {
      if (seen.live()) {
        batch.write(stamp -> new MaxCell(stamp, name, seen.value, seen.epoch, true));
      }
    }
    return greatest(cells);
  }

  @Override
  public CellKind<MaxCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).number(value);
    // Leave unused fields out, so that stored cells without them keep their weights.
    if (epoch != 0 || reset) {
      to.number(epoch).flag(reset);
    }
  }

  @Override
  public boolean replaces(NamedCell other) {
    MaxCell rival = (MaxCell) other;
    return epoch == rival.epoch && ORDER.compare(this, rival) > 0;
  }

  @Override
  public boolean live() {
    return !reset;
  }

  /**
   * A reset replaces every smaller value of its epoch, even one that was written after the reset.
   */
  @Override
  public long deletableFrom() {
    return Math.min(epoch, timestamp());
  }
}
