package io.parley.node.state;

import io.parley.node.error.NoFailoverException;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.Change;
import io.parley.replica.internal.lane.Copy;
import io.parley.replica.internal.lane.Item;
import java.util.List;

/**
 * A part of a lane's request, as the core sees it.
 *
 * @param beforeStaging may refuse the whole request
 */
record PartItem(Part<?> part, Runnable beforeStaging) implements Item {

  @Override
  public int lines() {
    return part.lines().size();
  }

  @Override
  public List<Change> changes() {
    return part.lines().stream().map(Part::change).toList();
  }

  @Override
  public boolean apply(WriteBatch batch) {
    beforeStaging.run();
    part.stage(batch);
    return part.refusal().isEmpty();
  }

  @Override
  public int cells(int line) {
    return part.lines().get(line).cells();
  }

  @Override
  public void recall(WriteBatch batch, List<Copy> copies) {
    part.recall(batch, copies);
  }

  @Override
  public void refuse(String reason) {
    part.refuse(new NoFailoverException(reason));
  }
}
