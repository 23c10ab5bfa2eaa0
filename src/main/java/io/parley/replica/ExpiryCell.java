package io.parley.replica;

import io.parley.crdt.Origin;
import org.jspecify.annotations.Nullable;

/**
 * Expires a stream's entries of one origin, up to a version. Merge: for each origin, the greatest
 * version wins.
 *
 * @param name the stream
 * @param cutAt the peer whose cut this follows; null if a policy is the cause
 */
public record ExpiryCell(Stamp stamp, String name, EntryRef upTo, @Nullable String cutAt)
    implements NamedCell {

  public static final CellKind<ExpiryCell> KIND =
      new CellKind<>(
          18,
          Absence.SINCE,
          ExpiryCell.class,
          false,
          (stamp, in) -> new ExpiryCell(stamp, in.name(), EntryRef.read(in), in.text()));

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public ExpiryCell {
    StreamPattern.requireName(name);
    if (cutAt != null) {
      Origin.requireNodeId(cutAt);
    }
  }

  /** What its entries get in place of their bodies. */
  public Absence absence() {
    return new Absence(Absence.Cause.EXPIRED, timestamp(), null);
  }

  @Override
  public CellKind<ExpiryCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    upTo.write(to.text(name)).text(cutAt);
  }

  @Override
  public boolean replaces(NamedCell other) {
    EntryRef rival = ((ExpiryCell) other).upTo;
    return upTo.equals(rival)
        ? CellMerge.ORDER.compare(this, other) < 0
        : upTo.origin().equals(rival.origin()) && upTo.version() > rival.version();
  }

  /** It takes none of the names that limit counters and registers. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
