package io.parley.app.sink.service.sql;

import io.parley.replica.EntryRef;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a table compares with its view.
 *
 * @param matching rows that are as the view has them
 * @param missing entries that the view counts, and that the sink has passed without a row
 * @param extra rows that the view does not count, although their entries have not expired
 * @param different rows with other values than the view's
 * @param expired rows whose entries have expired, so that nothing is left to compare them with
 * @param parked counted entries that are parked
 * @param pending entries and rows that the sink or this node has yet to reach
 * @param beforeStart counted entries from before the sink's earliest start
 */
public record TableReport(
    long matching,
    Findings missing,
    Findings extra,
    Findings different,
    long expired,
    long parked,
    long pending,
    long beforeStart) {

  /** The rows with one kind of difference, and the first few of them. */
  public record Findings(long count, List<Example> examples) {}

  /**
   * One row or entry that differs. It holds no column values, because an erasure would not reach
   * them here.
   *
   * @param entry null if the row names none
   * @param row its id; null if it is missing
   * @param columns those that differ
   */
  public record Example(
      @Nullable EntryRef entry,
      long sequence,
      String stream,
      @Nullable String row,
      List<String> columns) {}

  public boolean agrees() {
    return missing.count() + extra.count() + different.count() == 0;
  }
}
