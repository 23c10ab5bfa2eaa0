package io.parley.retention;

import io.parley.group.Group;
import io.parley.replica.ErasureLockCell;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import java.util.Optional;

/**
 * What a stream keeps.
 *
 * @param archive entries beyond these limits move to the archive
 */
public record StreamPolicy(
    String stream,
    RetentionLimits retention,
    RetentionLimits hardLimit,
    boolean erasable,
    RetentionLimits archive) {

  /** A policy without an archive. */
  public StreamPolicy(
      String stream, RetentionLimits retention, RetentionLimits hardLimit, boolean erasable) {
    this(stream, retention, hardLimit, erasable, RetentionLimits.NONE);
  }

  /** The policy at this node, through {@code store::named} or {@code batch::named}. */
  public static StreamPolicy read(Group.Cells cells, String stream) {
    Optional<RetentionCell> cell =
        cells.named(RetentionCell.KIND, StreamPattern.requireName(stream)).stream().findFirst();
    return new StreamPolicy(
        stream,
        cell.map(RetentionCell::retention).orElse(RetentionLimits.NONE),
        cell.map(RetentionCell::hardLimit).orElse(RetentionLimits.NONE),
        cells.named(ErasureLockCell.KIND, stream).isEmpty(),
        cell.map(RetentionCell::archive).orElse(RetentionLimits.NONE));
  }

  /**
   * Writes what differs from the present policy.
   *
   * @throws ErasureForbiddenException if it would allow erasure again
   */
  public void write(WriteBatch batch) {
    StreamPolicy present = read(batch::named, stream);
    if (erasable && !present.erasable) {
      throw new ErasureForbiddenException(stream);
    }
    if (!retention.equals(present.retention)
        || !hardLimit.equals(present.hardLimit)
        || !archive.equals(present.archive)) {
      batch.write(stamp -> new RetentionCell(stamp, stream, retention, hardLimit, archive));
    }
    if (erasable != present.erasable) {
      batch.write(stamp -> new ErasureLockCell(stamp, stream));
    }
  }
}
