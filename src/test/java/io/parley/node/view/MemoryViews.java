package io.parley.node.view;

import io.parley.node.DataServices;
import io.parley.node.writer.Writes;
import io.parley.replica.Store;
import io.parley.segment.MemoryPages;
import io.parley.segment.Segments;

/** Stores the views of a node in memory, for tests that must not know how views are stored. */
public final class MemoryViews {
  private final MemoryPages pages;

  public MemoryViews() {
    this(new MemoryPages());
  }

  private MemoryViews(MemoryPages pages) {
    this.pages = pages;
  }

  /** What a backup would have. */
  public MemoryViews copy() {
    return new MemoryViews(pages.copy());
  }

  /** The views of a node that starts. */
  public Views open(DataServices data, Writes writer, Store store) {
    var definitions =
        new DefinitionService(data.cells(), store, data.wholeLog().local()::generation);
    return new Views(definitions, writer, store, data.wholeLog(), new Segments(pages), () -> 0);
  }
}
