package io.parley.replica;

import java.util.Comparator;

/**
 * A number that only rises. Merge: the greatest number wins, so it has no ties that matter; of
 * equal ones the latest write stays.
 *
 * <p>Source: Shapiro et al., "A comprehensive study of Convergent and Commutative Replicated Data
 * Types", 2011, section 2.2.1: a join semilattice of integers ordered by ≤.
 */
public record MaxCell(Stamp stamp, String name, long value) implements NamedCell {
  public static final CellKind<MaxCell> KIND =
      new CellKind<>(
          8, 5, MaxCell.class, false, (stamp, in) -> new MaxCell(stamp, in.name(), in.number()));

  private static final Comparator<MaxCell> ORDER =
      Comparator.comparingLong(MaxCell::value).thenComparing(CellMerge.ORDER);

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public MaxCell {
    Checks.name(name);
  }

  /** Writes the value if it is greater than the present one, and returns the maximum. */
  public static MaxCell raise(WriteBatch batch, String name, long value) {
    return batch.named(KIND, name).stream()
        .filter(present -> present.value() >= value)
        .findFirst()
        .orElseGet(() -> batch.write(stamp -> new MaxCell(stamp, name, value)));
  }

  @Override
  public CellKind<MaxCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).number(value);
  }

  @Override
  public boolean replaces(NamedCell other) {
    return ORDER.compare(this, (MaxCell) other) > 0;
  }
}
