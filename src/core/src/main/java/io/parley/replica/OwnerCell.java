package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.replica.internal.Owner;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.scan.CellMerge;
import org.jspecify.annotations.Nullable;

/**
 * Replicates an {@link Owner}, which says who has created a stream or a consumer group. Merge: the
 * latest write wins.
 */
record OwnerCell(Stamp stamp, String name, @Nullable Hash user, long generation)
    implements NamedCell {

  static final CellKind<OwnerCell> KIND =
      new CellKind<>(
          26,
          OwnerCell.class,
          false,
          (stamp, in) ->
              new OwnerCell(stamp, in.name(), in.flag() ? in.hash() : null, in.natural()));

  static final KindBehavior<OwnerCell> BEHAVIOR = new KindBehavior<>(KIND, "group");

  OwnerCell {
    Checks.name(name);
    Checks.atLeast("generation", generation, 0);
  }

  Owner owner() {
    return new Owner(name, user, generation, timestamp());
  }

  @Override
  public CellKind<OwnerCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).flag(user != null);
    if (user != null) {
      to.hash(user);
    }
    to.number(generation);
  }

  @Override
  public boolean replaces(NamedCell other) {
    return CellMerge.ORDER.compare(this, other) > 0;
  }

  @Override
  public boolean confidential() {
    return true;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
