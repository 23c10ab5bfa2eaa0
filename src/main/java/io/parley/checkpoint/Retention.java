package io.parley.checkpoint;

import io.parley.replica.CheckpointCells;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.List;

/**
 * Which checkpoints are kept: those that are collecting, the latest complete ones, and the latest
 * of those that did not become complete.
 */
public final class Retention {
  private Retention() {}

  /**
   * The checkpoints beyond the retention limit, oldest first. Automatic checkpoints count
   * separately.
   */
  public static List<Checkpoint> surplus(CheckpointCells cells, int retain, long nowMicros) {
    Kept automatic = new Kept(retain);
    Kept others = new Kept(retain);
    List<Checkpoint> surplus = new ArrayList<>();
    for (Checkpoint checkpoint : Checkpoint.all(cells)) {
      Kept kept = checkpoint.barrier().automatic() ? automatic : others;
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
    return !surplus(cells, retain, nowMicros).isEmpty()
        || !SharedRemovals.of(cells, nowMicros).isEmpty();
  }

  /** Stages the removal of surplus checkpoints, a few at a time. */
  public static void apply(WriteBatch batch, int retain, int max) {
    surplus(batch.checkpoints(), retain, batch.nextTimestamp()).stream()
        .limit(max)
        .forEach(checkpoint -> batch.remove(checkpoint.id(), checkpoint.latestOpened()));
    SharedRemovals.of(batch.checkpoints(), batch.nextTimestamp()).forEach(batch::remove);
  }
}
