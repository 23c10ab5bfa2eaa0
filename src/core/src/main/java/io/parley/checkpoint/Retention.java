package io.parley.checkpoint;

import io.parley.replica.CheckpointCells;
import io.parley.replica.RemovalCell;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Which checkpoints are kept: those that are collecting, the latest complete ones, and the latest
 * of those that did not become complete. Each series counts by itself.
 */
public final class Retention {
  private Retention() {}

  /**
   * The checkpoints beyond the retention limit, oldest first. Automatic checkpoints count
   * separately.
   */
  public static List<Checkpoint> surplus(CheckpointCells cells, int retain, long nowMicros) {
    return surplus(cells, retain, series -> retain, nowMicros);
  }

  private static List<Checkpoint> surplus(
      CheckpointCells cells, int retain, ToIntFunction<String> ofSeries, long nowMicros) {
    Map<String, Kept> bySeries = new HashMap<>();
    Kept automatic = new Kept(retain);
    Kept others = new Kept(retain);
    List<Checkpoint> surplus = new ArrayList<>();
    for (Checkpoint checkpoint : Checkpoint.all(cells)) {
      String series = checkpoint.series();
      Kept kept;
      if (series != null) {
        kept = bySeries.computeIfAbsent(series, name -> new Kept(ofSeries.applyAsInt(name)));
      } else {
        kept = checkpoint.barrier().automatic() ? automatic : others;
      }
      if (!kept.keeps(checkpoint.status(nowMicros))) {
        surplus.add(0, checkpoint);
      }
    }
    return surplus;
  }

  /** Counts checkpoints of one kind, the latest first. */
  private static final class Kept {
    private final int retain;
    private int complete;
    private int others;

    Kept(int retain) {
      this.retain = retain;
    }

    boolean keeps(Checkpoint.Status status) {
      return switch (status) {
        case COLLECTING -> true;
        case COMPLETE -> ++complete <= retain;
        // Nobody needs an incomplete checkpoint once enough later ones are complete.
        case EXPIRED, ABORTED, CONFLICTED -> ++others <= retain && complete < retain;
      };
    }
  }

  /** Whether {@link #apply} would stage anything. */
  public static boolean due(CheckpointCells cells, int retain, long nowMicros) {
    return due(cells, retain, series -> retain, nowMicros);
  }

  /** As {@link #due(CheckpointCells, int, long)}, with a limit for each series. */
  public static boolean due(
      CheckpointCells cells, int retain, ToIntFunction<String> ofSeries, long nowMicros) {
    return !surplus(cells, retain, ofSeries, nowMicros).isEmpty()
        || !SharedRemovals.of(cells, nowMicros).isEmpty();
  }

  /** Stages the removal of surplus checkpoints, a few at a time. */
  public static void apply(WriteBatch batch, int retain, int max) {
    apply(batch, retain, series -> retain, max);
  }

  /** As {@link #apply(WriteBatch, int, int)}, with a limit for each series. */
  public static void apply(WriteBatch batch, int retain, ToIntFunction<String> ofSeries, int max) {
    surplus(batch.checkpoints(), retain, ofSeries, batch.nextTimestamp()).stream()
        .limit(max)
        .forEach(checkpoint -> Checkpoints.remove(batch, checkpoint));
    for (SharedRemovals.Shared one :
        SharedRemovals.of(batch.checkpoints(), batch.nextTimestamp())) {
      batch.write(stamp -> new RemovalCell(stamp, one.ids(), one.opened(), one.series()));
    }
  }
}
