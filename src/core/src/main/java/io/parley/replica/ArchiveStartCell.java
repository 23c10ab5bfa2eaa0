package io.parley.replica;

import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.scan.CellMerge;

/**
 * States that all entries of a log before a position have expired, so the archive drops their
 * headers. Merge: the latest position wins.
 *
 * @param name the log's origin
 */
public record ArchiveStartCell(Stamp stamp, String name, LogMark start) implements NamedCell {
  public static final CellKind<ArchiveStartCell> KIND =
      new CellKind<>(
          20,
          ArchiveStartCell.class,
          false,
          (stamp, in) -> new ArchiveStartCell(stamp, in.name(), LogMark.read(in)));

  static final KindBehavior<ArchiveStartCell> BEHAVIOR = new KindBehavior<>(KIND, "retention");

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public ArchiveStartCell {
    Checks.name(name);
  }

  @Override
  public CellKind<ArchiveStartCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    start.write(to.text(name));
  }

  @Override
  public boolean replaces(NamedCell other) {
    ArchiveStartCell rival = (ArchiveStartCell) other;
    // Two cells with the same position say the same, and every node keeps the earlier one.
    return start.size() == rival.start.size()
        ? CellMerge.ORDER.compare(this, rival) < 0
        : start.size() > rival.start.size();
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
