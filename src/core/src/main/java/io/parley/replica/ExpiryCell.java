package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.scan.CellMerge;
import org.jspecify.annotations.Nullable;

/**
 * The replicated record that a stream's entries of one origin have expired, up to a version. Every
 * node drops their bodies. Merge: for each origin, the greatest version wins.
 *
 * @param name the stream
 * @param upTo the last expired entry
 * @param cutAt the peer that has already cut these entries from its log, if that is why they
 *     expire; null if a policy is the cause
 * @param latest the timestamp of the last entry, or 0. An entry with a later timestamp belongs to
 *     another side of a fork, and does not expire
 */
public record ExpiryCell(
    Stamp stamp, String name, EntryRef upTo, @Nullable String cutAt, long latest)
    implements NamedCell {

  public static final CellKind<ExpiryCell> KIND =
      new CellKind<>(
          18,
          ExpiryCell.class,
          false,
          (stamp, in) ->
              new ExpiryCell(stamp, in.name(), EntryRef.read(in), in.text(), in.natural()));

  static final KindBehavior<ExpiryCell> BEHAVIOR =
      new RetentionBehavior<>(KIND, "retention") {
        @Override
        public InSnapshot inSnapshot() {
          return InSnapshot.READ_FIRST;
        }

        @Override
        void committed(ExpiryCell cell, Removals removals) {
          removals.add(cell);
        }

        @Override
        void onlyThere(ExpiryCell theirs, PeerRemovals removals) {
          removals.expired(theirs);
        }

        /*
         * An expiry that reaches into the given-up side is shortened to the common history. The
         * later versions will name the kept side's entries, which this side has never decided to
         * expire.
         */
        @Override
        ForkedWrite forked(ExpiryCell cell, ForkedSide side) {
          if (side.isSuperseded(cell) || !side.isForked(cell.upTo)) {
            return side.asDeclared(cell);
          }
          ForkComparison.Bounds bounds = side.bounds();
          if (bounds.common() == 0) {
            return ForkedWrite.dropped(cell);
          }
          EntryRef common = new EntryRef(cell.upTo.origin(), bounds.common());
          return ForkedWrite.of(
              new ExpiryCell(cell.stamp, cell.name, common, cell.cutAt, bounds.timestamp()), false);
        }
      };

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public ExpiryCell {
    StreamPattern.requireName(name);
    Checks.atLeast("latest", latest, 0);
    if (cutAt != null) {
      Origin.requireNodeId(cutAt);
    }
  }

  /** An expiry by version alone. */
  public ExpiryCell(Stamp stamp, String name, EntryRef upTo, @Nullable String cutAt) {
    this(stamp, name, upTo, cutAt, 0);
  }

  /** Whether it expires an entry of its stream and origin. */
  public boolean covers(Stamp entry) {
    return entry.version() <= upTo.version() && entry.timestamp() <= limit();
  }

  private long limit() {
    return latest == 0 ? Long.MAX_VALUE : latest;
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
    upTo.write(to.text(name)).text(cutAt).number(latest);
  }

  /**
   * Of two records about one origin, the greater version wins. At equal versions, the one that
   * covers later timestamps wins, and then the earlier write.
   */
  @Override
  public boolean replaces(NamedCell other) {
    EntryRef rival = ((ExpiryCell) other).upTo;
    long rivalLimit = ((ExpiryCell) other).limit();
    if (upTo.equals(rival) && limit() != rivalLimit) {
      return limit() > rivalLimit;
    }
    return upTo.equals(rival)
        ? CellMerge.ORDER.compare(this, other) < 0
        : upTo.origin().equals(rival.origin()) && upTo.version() > rival.version();
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }
}
