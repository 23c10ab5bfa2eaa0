package io.parley.checkpoint;

import io.parley.checkpoint.CheckpointRefusedException.Reason;
import io.parley.replica.CheckpointCell;
import io.parley.replica.CheckpointCells;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many checkpoints may exist, because all their cells stay in memory. It refuses to open
 * one beyond a limit. The policy, the callers without a series and each series have limits of their
 * own, so that none of them can block another.
 */
final class Room {
  /** The most series that have checkpoints. */
  static final int MAX_SERIES = 100;

  /** The most series ever used. A series keeps a few removals after its last checkpoint. */
  static final int MAX_SERIES_EVER = 10_000;

  /**
   * The most checkpoints in one series. Retention keeps up to {@link CheckpointPolicy#MAX_RETAIN}
   * complete ones and as many that have failed, which leaves 100 for those that are collecting.
   */
  static final int MAX_IN_SERIES = 2 * CheckpointPolicy.MAX_RETAIN + 100;

  /**
   * The most participants of a series, added up over its checkpoints, because each keeps one header
   * cell in memory. The default retention of 5 complete and 5 failed checkpoints fits even if each
   * has the maximum of 1,024 participants.
   */
  static final int MAX_EXPECTED_IN_SERIES = 16_000;

  /**
   * The most removals of single checkpoints in one series. When there are many, {@link
   * SharedRemovals} combines those that are an hour old, so this allows a checkpoint each second.
   */
  static final int MAX_REMOVED_IN_SERIES = 5_000;

  private Room() {}

  /** Refuses another checkpoint that {@link CheckpointPolicy} would open, if there are too many. */
  static void requireForPolicy(CheckpointCells cells) {
    requireFewer(
        "checkpoints that the policy opened",
        Checkpoint.all(cells).stream().filter(Room::isByPolicy).count(),
        Checkpoints.MAX_BY_POLICY);
  }

  /** Refuses a caller's checkpoint without a series, if a limit for those is reached. */
  static void requireForCallers(CheckpointCells cells) {
    List<Checkpoint> present =
        Checkpoint.all(cells).stream().filter(one -> one.isIn(null) && !isByPolicy(one)).toList();
    requireFewer("checkpoints that callers opened", present.size(), Checkpoints.MAX);
    requireFewer("nodes that checkpoints expect", expected(present), Checkpoints.MAX_EXPECTED);
    requireFewer(
        "checkpoints that were removed lately", removed(cells, null), Checkpoints.MAX_REMOVED);
  }

  static void requireInSeries(CheckpointCells cells, String series) {
    List<Checkpoint> all = Checkpoint.all(cells);
    List<Checkpoint> present = all.stream().filter(one -> one.isIn(series)).toList();
    // This checkpoint would add a series to those in use. If not even a removal has the series'
    // name, it would also add one to those ever used.
    if (present.isEmpty()) {
      require(
          "series",
          countSeries(all.stream().map(Checkpoint::barrier)),
          MAX_SERIES,
          "Delete the checkpoints of a series that is no longer used.");
      if (cells.all().stream().noneMatch(cell -> series.equals(cell.series()))) {
        require(
            "series",
            countSeries(cells.all().stream()),
            MAX_SERIES_EVER,
            "Use the name of a former series.");
      }
    }
    String where = " in the series \"" + series + "\"";
    requireFewer("checkpoints" + where, present.size(), MAX_IN_SERIES);
    requireFewer("expected states" + where, expected(present), MAX_EXPECTED_IN_SERIES);
    requireFewer("recent removals" + where, removed(cells, series), MAX_REMOVED_IN_SERIES);
  }

  private static boolean isByPolicy(Checkpoint checkpoint) {
    return checkpoint.id().startsWith(Checkpoints.POLICY_PREFIX);
  }

  private static long expected(List<Checkpoint> present) {
    return present.stream().mapToLong(checkpoint -> checkpoint.expected().size()).sum();
  }

  private static long removed(CheckpointCells cells, @Nullable String series) {
    return SharedRemovals.singles(cells)
        .filter(one -> Objects.equals(one.series(), series))
        .count();
  }

  private static long countSeries(Stream<? extends CheckpointCell> cells) {
    return cells.map(CheckpointCell::series).filter(Objects::nonNull).distinct().count();
  }

  private static void requireFewer(String what, long present, int max) {
    require(what, present, max, "End some, or wait until old ones are removed.");
  }

  private static void require(String what, long present, int max, String advice) {
    if (present >= max) {
      throw new CheckpointRefusedException(
          Reason.TOO_MANY,
          "Too many %s: there are %d, and the limit is %d. %s"
              .formatted(what, present, max, advice));
    }
  }
}
