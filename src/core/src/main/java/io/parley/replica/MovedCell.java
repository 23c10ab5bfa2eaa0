package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.history.MovedRange;
import io.parley.replica.internal.history.MovedRanges;
import io.parley.replica.internal.scan.CellMerge;
import java.util.List;

/**
 * Tells all nodes that some versions of an origin no longer name the same writes, after a fork was
 * resolved or entries were restamped ({@link MovedRange}). Consumers' cursors are checked against
 * it. Merge: each origin has its own, and all of them stay.
 */
record MovedCell(Stamp stamp, String name, MovedRange range) implements NamedCell {
  static final String NAME = "moved";

  static final CellKind<MovedCell> KIND =
      new CellKind<>(
          28,
          MovedCell.class,
          true,
          (stamp, in) ->
              new MovedCell(
                  stamp,
                  in.name(),
                  new MovedRange(
                      new Origin(in.name(), in.number()),
                      in.natural(),
                      in.natural(),
                      in.natural(),
                      in.natural(),
                      in.flag())));

  static final KindBehavior<MovedCell> BEHAVIOR =
      new KindBehavior<>(KIND, "fork") {
        @Override
        public boolean withdrawsWrites(MovedCell cell) {
          return !cell.range.restamped();
        }

        @Override
        boolean isListed() {
          return false;
        }
      };

  MovedCell {
    Checks.name(name);
    Checks.version(range.after(), 0);
    Checks.version(range.upTo(), 0);
  }

  /** Only an origin's first write counts, as {@link MovedRange} explains. */
  static MovedRanges ranges(List<? extends NamedCell> cells) {
    return new MovedRanges(
        cells.stream()
            .filter(cell -> cell.version() == 1)
            .sorted(CellMerge.ORDER)
            .map(cell -> new MovedRanges.Recorded(cell.origin(), ((MovedCell) cell).range))
            .toList());
  }

  @Override
  public CellKind<MovedCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).text(range.origin().node()).number(range.origin().incarnation());
    to.number(range.common()).number(range.after()).number(range.upTo());
    to.number(range.since()).flag(range.restamped());
  }

  @Override
  public boolean replaces(NamedCell other) {
    return other.origin().equals(origin()) && other.version() < version();
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
