package io.parley.replica;

import io.parley.replica.internal.scan.CellMerge;
import io.parley.replica.internal.stream.Patterns;

/**
 * Forbids erasure in the streams that match a pattern. Nothing undoes it. Merge: the earliest write
 * of a pattern stays.
 */
record PatternLockCell(Stamp stamp, String pattern) implements NamedCell {
  static final CellKind<PatternLockCell> KIND =
      new CellKind<>(
          34, PatternLockCell.class, false, (stamp, in) -> new PatternLockCell(stamp, in.name()));

  static final PolicyBehavior<PatternLockCell> BEHAVIOR =
      new PolicyBehavior<>(
          KIND, (table, cell) -> table.addLock(cell.pattern), PatternLockCell::pattern);

  PatternLockCell {
    if (!Patterns.hasWildcard(new StreamPattern(pattern).text())) {
      throw new IllegalArgumentException("pattern: got \"" + pattern + "\", want one with a *");
    }
  }

  /**
   * Returns the name that the locks of all patterns share, so that one lookup by name reads them
   * all. That is why {@link #replaces} must also compare the patterns.
   */
  @Override
  public String name() {
    return PatternPolicyCell.PATTERNS;
  }

  @Override
  public CellKind<PatternLockCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(pattern);
  }

  @Override
  public boolean replaces(NamedCell other) {
    return pattern.equals(((PatternLockCell) other).pattern)
        && CellMerge.ORDER.compare(this, other) < 0;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
