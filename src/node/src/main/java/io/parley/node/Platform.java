package io.parley.node;

import io.parley.head.LogTiles;
import io.parley.node.config.LimitSettings;
import io.parley.node.erasure.ErasureStep;
import io.parley.node.erasure.NodeErasures;
import io.parley.node.erasure.StableWrites;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Writes;
import io.parley.persistence.wipe.Marks;
import io.parley.replica.Changes;
import io.parley.replica.LocalRecord;
import io.parley.replica.RegisterCell;
import io.parley.replica.Store;
import io.parley.segment.Segments;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * What a node offers to its <b>applications</b>, which are the features built on top of the log,
 * such as views, sinks and sites. They get the same on a server, in the in-memory cluster or in a
 * simulation.
 *
 * @param minNodes the number of nodes to assume while no peer is known
 * @param time in microseconds since the epoch
 * @param executor runs the work that ticks start
 */
public record Platform(
    DataServices data,
    DefinitionService definitions,
    Writes writer,
    Storage storage,
    StableWrites stable,
    IntSupplier minNodes,
    LongSupplier time,
    Executor executor) {

  /**
   * The node's database.
   *
   * @param tiles the Merkle hashes of the logs, from the database alone and without the archive
   * @param rewrites counts the changes to the log's past, after which an index must be built again
   * @param restored when it was last restored from a backup, or 0
   * @param registerNames gives the names with a prefix that have a value
   */
  public record Storage(
      Store store,
      LogTiles tiles,
      Segments segments,
      LongSupplier rewrites,
      LocalRecord.Source records,
      long restored,
      Function<String, List<String>> registerNames) {
    /** Creates a storage that is never rewritten or restored. */
    public Storage(Store store, LogTiles tiles, Segments segments) {
      this(store, tiles, segments, () -> 0, key -> Optional.empty(), 0, scanning(store));
    }

    /** Finds {@link #registerNames} by reading all registers, which suits only a small store. */
    public static Function<String, List<String>> scanning(Store store) {
      return prefix ->
          store.all(RegisterCell.KIND).stream()
              .filter(cell -> !cell.deleted() && cell.name().startsWith(prefix))
              .map(RegisterCell::name)
              .toList();
    }
  }

  /** A node that does nothing in the background. Its owner runs {@link Components#work}. */
  public static Platform withoutThreads(
      DataServices data, Writes writer, Storage storage, IntSupplier minNodes, LongSupplier time) {
    return new Platform(
        data,
        new DefinitionService(data.cells(), storage.store(), data.wholeLog().local()::generation),
        writer,
        storage,
        StableWrites.reportedBy(writer, minNodes),
        minNodes,
        time,
        task -> {});
  }

  public Store store() {
    return storage.store();
  }

  /** Call it after each commit, before the components hear of it. */
  public void committed(Changes changes) {
    definitions.committed(changes);
    data.log().counts().committed(changes);
    data.retention().dropped().committed(changes);
  }

  /**
   * Creates the service that finishes erasures. Each erasure must pass the steps that clean the log
   * itself, and then the given ones. {@code marks} stores how far each step has come.
   */
  public NodeErasures erasures(List<ErasureStep> steps, Marks marks) {
    return new NodeErasures(
        new NodeErasures.Parts(
            writer,
            store(),
            data.wholeLog(),
            data.retention()::eraseLateCopies,
            stable,
            marks,
            time),
        steps,
        data.settings().get(LimitSettings.ERASURE_DEADLINE),
        executor);
  }
}
