package io.parley.replica;

import static io.parley.replica.RetentionLimits.NONE;

import io.parley.crdt.VersionVector;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.replica.internal.scan.CellMerge;
import io.parley.replica.internal.stream.Patterns;

/**
 * The limits of the streams that match a pattern. Merge: the latest write of a pattern wins.
 *
 * <p>With a stream's name as its pattern, it has no limits and exempts that stream from all other
 * patterns. A {@link RetentionCell} cannot say so, because one without limits is a deletion.
 *
 * @param seen the writes of other origins that its node had, for {@link PolicyConflicts}
 */
record PatternPolicyCell(
    Stamp stamp,
    String pattern,
    boolean deleted,
    RetentionLimits retention,
    RetentionLimits hardLimit,
    RetentionLimits archive,
    VersionVector seen)
    implements NamedCell {

  /** All patterns with a wildcard share this name, so that one lookup finds them. */
  static final String PATTERNS = "*";

  static final CellKind<PatternPolicyCell> KIND =
      new CellKind<>(33, PatternPolicyCell.class, false, PatternPolicyCell::read);

  static final PolicyBehavior<PatternPolicyCell> BEHAVIOR =
      new PolicyBehavior<>(KIND, PolicyTable::add, PatternPolicyCell::pattern);

  PatternPolicyCell {
    pattern = new StreamPattern(pattern).text();
    if (!hasLimits(pattern, deleted)
        && !(retention.equals(NONE) && hardLimit.equals(NONE) && archive.equals(NONE))) {
      throw new IllegalArgumentException("limits: got some, want none in a deletion or exemption");
    }
  }

  static PatternPolicyCell of(Stamp stamp, PolicyRule<RetentionLimits> rule, VersionVector seen) {
    return new PatternPolicyCell(
        stamp, rule.name(), false, rule.retention(), rule.hardLimit(), rule.archive(), seen);
  }

  static PatternPolicyCell deletion(Stamp stamp, String pattern, VersionVector seen) {
    return new PatternPolicyCell(stamp, pattern, true, NONE, NONE, NONE, seen);
  }

  private static PatternPolicyCell read(Stamp stamp, FieldReader in) {
    String pattern = in.name();
    boolean deleted = in.flag();
    return hasLimits(pattern, deleted)
        ? new PatternPolicyCell(
            stamp,
            pattern,
            false,
            RetentionLimits.read(in),
            RetentionLimits.read(in),
            RetentionLimits.read(in),
            EntryRef.readVector(in))
        : new PatternPolicyCell(stamp, pattern, deleted, NONE, NONE, NONE, EntryRef.readVector(in));
  }

  /** Whether this cell's node had the other cell when it wrote this one. */
  boolean saw(PatternPolicyCell other) {
    return other.version()
        <= (other.origin().equals(origin()) ? version() : seen.get(other.origin()));
  }

  private static boolean hasLimits(String pattern, boolean deleted) {
    return !deleted && Patterns.hasWildcard(pattern);
  }

  @Override
  public String name() {
    return Patterns.hasWildcard(pattern) ? PATTERNS : pattern;
  }

  @Override
  public CellKind<PatternPolicyCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(pattern).flag(deleted);
    if (hasLimits(pattern, deleted)) {
      archive.write(hardLimit.write(retention.write(to)));
    }
    if (seen.size() > 0) {
      EntryRef.writeVector(seen, to);
    }
  }

  @Override
  public boolean replaces(NamedCell other) {
    return pattern.equals(((PatternPolicyCell) other).pattern)
        && CellMerge.ORDER.compare(this, other) > 0;
  }

  @Override
  public boolean live() {
    return !deleted;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
