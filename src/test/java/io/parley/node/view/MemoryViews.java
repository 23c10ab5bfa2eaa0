package io.parley.node.view;

import io.parley.node.DataServices;
import io.parley.node.writer.Writes;
import io.parley.replica.Changes;
import io.parley.replica.Store;
import io.parley.view.rows.MemoryRows;
import java.util.ArrayList;
import java.util.List;

/** Stores the views of a node in memory, for tests that must not know how views are stored. */
public final class MemoryViews {
  private final MemoryRows rows = new MemoryRows();
  private final List<Changes> commits = new ArrayList<>();

  /** Call it for each commit of the node's store. */
  public void committed(Changes changes) {
    rows.committed(changes);
    commits.add(changes);
  }

  /** What a backup would have. */
  public MemoryViews copy() {
    MemoryViews copy = new MemoryViews();
    commits.forEach(copy::committed);
    return copy;
  }

  /** The views of a node that starts. */
  public Views open(DataServices data, Writes writer, Store store) {
    var definitions =
        new DefinitionService(data.cells(), store, data.wholeLog().local()::generation);
    return new Views(definitions, writer, store, data.wholeLog(), rows);
  }
}
