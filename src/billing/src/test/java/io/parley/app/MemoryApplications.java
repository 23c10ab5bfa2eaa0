package io.parley.app;

import io.parley.local.MemoryTiles;
import io.parley.node.DataServices;
import io.parley.node.Platform;
import io.parley.node.writer.Writes;
import io.parley.replica.Store;
import io.parley.segment.MemoryPages;
import io.parley.segment.Segments;
import java.util.function.LongSupplier;

/** The applications of a test's lone node, with their indexes in memory. */
public final class MemoryApplications {
  private MemoryApplications() {}

  public static Applications on(DataServices data, Writes writer, Store store, LongSupplier time) {
    var storage =
        new Platform.Storage(store, new MemoryTiles(store), new Segments(new MemoryPages()));
    return new Applications(Platform.withoutThreads(data, writer, storage, () -> 1, time));
  }
}
