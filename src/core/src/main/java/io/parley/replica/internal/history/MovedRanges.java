package io.parley.replica.internal.history;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks and corrects consumers' cursors after a fork was resolved or entries were restamped, by
 * the recorded {@link MovedRange}s. Immutable.
 *
 * <p>For example, two sides of a fork share n1's versions up to 10. A consumer reads one side up to
 * 12, and that side is then given up. Versions 11 and 12 now name other entries, which the consumer
 * would skip. So {@link #correct} takes its cursor back to 10. It also adds version 1 of the
 * <b>recorder</b>, the new incarnation whose first write holds the range. When the consumer reaches
 * 12 again, that version shows that it has read the kept side, and the cursor is left alone.
 *
 * <p>A reader of entries uses {@link #correct}, and {@link #givenUp} to learn whether it may have
 * read entries of a side that was given up. A reader of all writes uses {@link #givenUpWrites}.
 *
 * @param all oldest first
 */
public record MovedRanges(List<Recorded> all) {
  public static final MovedRanges NONE = new MovedRanges(List.of());

  /** A range, and the origin whose first write records it. {@link MovedRange} defines the terms. */
  public record Recorded(Origin recorder, MovedRange range) {
    /** Whether a cursor lacks the recorder's first write, and so was not corrected for it yet. */
    public boolean isNewTo(VersionVector cursor) {
      return cursor.get(recorder) == 0;
    }

    /** Whether a cursor is from before the record, and in the range. */
    public boolean affects(VersionVector cursor) {
      return isNewTo(cursor) && range.affects(cursor);
    }

    /** Adds the recorder's first write to a cursor. That is no entry, so none is skipped. */
    public VersionVector accept(VersionVector cursor) {
      return isNewTo(cursor) ? cursor.with(recorder, 1) : cursor;
    }

    /** The cursor from which a consumer misses no entry. */
    public VersionVector correct(VersionVector cursor) {
      if (!affects(cursor)) {
        return accept(cursor);
      }
      // After restamping, skip the copies of the entries that were read. After a fork, go back to
      // the last entry that both sides have.
      return range.restamped()
          ? cursor.with(recorder, range.copyOf(cursor.get(range.origin())))
          : accept(lowered(cursor, range.origin(), range.after()));
    }
  }

  /** Copies the list. */
  public MovedRanges {
    all = List.copyOf(all);
  }

  /** The cursor with one origin at no more than a version. */
  public static VersionVector lowered(VersionVector cursor, Origin origin, long version) {
    Map<Origin, Long> versions = new HashMap<>(cursor.asMap());
    versions.put(origin, Math.min(version, cursor.get(origin)));
    return VersionVector.of(versions);
  }

  /** The cursor from which a consumer misses no entry. It covers all records. */
  public VersionVector correct(VersionVector cursor) {
    VersionVector corrected = cursor;
    for (Recorded one : all) {
      corrected = one.correct(corrected);
    }
    return corrected;
  }

  /** Whether {@link #correct} changes what the cursor delivers next. */
  public boolean affect(VersionVector cursor) {
    return all.stream().anyMatch(one -> one.affects(cursor));
  }

  /**
   * The origin of a fork whose given-up entries the cursor may have passed. Each range is tested
   * with the cursor as the earlier ones have corrected it, as in {@link #correct}. Restamping moves
   * a cursor to the recorder's log, and that log may have forked later.
   */
  public Optional<Origin> givenUp(VersionVector cursor) {
    VersionVector corrected = cursor;
    for (Recorded one : all) {
      if (!one.range().restamped() && one.affects(corrected)) {
        return Optional.of(one.range().origin());
      }
      corrected = one.correct(corrected);
    }
    return Optional.empty();
  }

  /**
   * As {@link #givenUp}, for a reader of all kinds of writes, such as an export. Counters and other
   * named cells may differ before the entries do, so its range begins after {@link
   * MovedRange#common}, and not after {@link MovedRange#after}. An export goes on from its cursor
   * as it is, so the cursor is tested without corrections.
   */
  public Optional<Origin> givenUpWrites(VersionVector cursor) {
    return all.stream()
        .filter(one -> one.isNewTo(cursor))
        .map(Recorded::range)
        .filter(range -> !range.restamped() && cursor.get(range.origin()) > range.common())
        .filter(range -> cursor.get(range.origin()) <= range.upTo())
        .map(MovedRange::origin)
        .findFirst();
  }
}
