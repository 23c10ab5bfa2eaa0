package io.parley.replica;

import io.parley.replica.internal.scan.CellMerge;

/**
 * A stream's own retention policy, which says how much of it is kept. Merge: the latest write wins.
 *
 * @param name the stream
 * @param hardLimit applies even to entries that a peer or group still needs
 * @param archive entries beyond these limits move to the archive
 */
public record RetentionCell(
    Stamp stamp,
    String name,
    RetentionLimits retention,
    RetentionLimits hardLimit,
    RetentionLimits archive)
    implements NamedCell {

  public static final CellKind<RetentionCell> KIND =
      new CellKind<>(
          15,
          RetentionCell.class,
          false,
          (stamp, in) ->
              new RetentionCell(
                  stamp,
                  in.name(),
                  RetentionLimits.read(in),
                  RetentionLimits.read(in),
                  RetentionLimits.read(in)));

  static final KindBehavior<RetentionCell> BEHAVIOR = new PolicyBehavior<>(KIND, PolicyTable::add);

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public RetentionCell {
    StreamPattern.requireName(name);
  }

  /** A policy without an archive. */
  public RetentionCell(
      Stamp stamp, String name, RetentionLimits retention, RetentionLimits hardLimit) {
    this(stamp, name, retention, hardLimit, RetentionLimits.NONE);
  }

  @Override
  public CellKind<RetentionCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    archive.write(hardLimit.write(retention.write(to.text(name))));
  }

  @Override
  public boolean replaces(NamedCell other) {
    return CellMerge.ORDER.compare(this, other) > 0;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
