package io.parley.replica;

/**
 * A stream's retention. Merge: the latest write wins.
 *
 * @param name the stream
 * @param hardLimit applies even to entries that a peer or group still needs
 */
public record RetentionCell(
    Stamp stamp, String name, RetentionLimits retention, RetentionLimits hardLimit)
    implements NamedCell {

  public static final CellKind<RetentionCell> KIND =
      new CellKind<>(
          15,
          Absence.SINCE,
          RetentionCell.class,
          false,
          (stamp, in) ->
              new RetentionCell(
                  stamp, in.name(), RetentionLimits.read(in), RetentionLimits.read(in)));

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public RetentionCell {
    StreamPattern.requireName(name);
  }

  @Override
  public CellKind<RetentionCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    hardLimit.write(retention.write(to.text(name)));
  }

  @Override
  public boolean replaces(NamedCell other) {
    return CellMerge.ORDER.compare(this, other) > 0;
  }

  /** It takes none of the names that limit counters and registers. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
