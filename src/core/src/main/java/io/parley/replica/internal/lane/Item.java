package io.parley.replica.internal.lane;

import io.parley.replica.WriteBatch;
import java.util.List;

/**
 * A line of a request, or an atomic group of lines. {@link LaneWrite} calls one of {@link #apply},
 * {@link #recall} and {@link #refuse}, and the item records its own result.
 */
public interface Item {

  int lines();

  /** What each line does. Only a failover asks. */
  List<Change> changes();

  /** Stages all lines or none, and returns whether it was all. */
  boolean apply(WriteBatch batch);

  /** How many cells a line has written, after {@link #apply} has succeeded. */
  int cells(int line);

  /** Takes its result from what an earlier attempt has written for each line. */
  void recall(WriteBatch batch, List<Copy> copies);

  /** This attempt writes nothing for the item, and cannot tell what an earlier one has done. */
  void refuse(String reason);
}
