package io.parley.export;

import io.parley.checkpoint.StateHead;
import io.parley.crdt.VersionVector;
import io.parley.head.HeadsState;
import io.parley.replica.Cell;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import io.parley.replica.NamedCell;
import io.parley.replica.Replica;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Verifies and merges a file, frame by frame. What was merged before a failure stays, and a
 * repeated import skips it. One import may run on a node at a time.
 */
public final class Importer {
  private final ExportHost host;
  private final ExportCheck file;
  private final HistoryCheck history;
  private final PageMerger pages;

  /** Protect the imported states from deletion until the cells that name them are committed. */
  private final List<Runnable> pins = new ArrayList<>();

  private long states;
  private long removed;

  private Importer(ExportHost host, ExportCheck file) {
    this.host = host;
    this.file = file;
    this.history = new HistoryCheck(host, file);
    this.pages = new PageMerger(host, file, history);
  }

  /**
   * Imports a file in constant memory.
   *
   * @param foreign whether to accept a file that has nothing in common with this node's data
   * @throws ExportException if the file is refused
   */
  public static ImportResult run(ExportHost host, InputStream in, boolean foreign)
      throws IOException {
    Importer importer = new Importer(host, new ExportCheck(in));
    try {
      return importer.merge(foreign);
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      importer.unpin();
    }
  }

  /**
   * Adds a file of {@link Exporter#backUp} to a replica that nothing else uses. Repeating a file
   * changes nothing. Only Parley's own server should call it.
   *
   * @param states stores a state from its chunks
   * @return all heads and keys that the node had
   */
  public static HeadsState restore(
      InputStream in, Replica replica, BiConsumer<StateHead, Supplier<byte[]>> states)
      throws IOException {
    return new Replay(new ExportCheck(in), replica).run(states);
  }

  /**
   * Verifies a file, and passes on its cells without merging them. Only Parley itself should call
   * it.
   */
  public static void readCells(InputStream in, Consumer<Cell> cells) throws IOException {
    ExportCheck file = new ExportCheck(in);
    for (Frame frame = file.next(); !(frame instanceof Frame.Trailer); frame = file.next()) {
      if (frame instanceof Frame.Cells page) {
        page.page().deltas().forEach(delta -> delta.cells().forEach(cells));
      }
    }
  }

  private ImportResult merge(boolean foreign) throws IOException {
    turn(batch -> history.header(foreign));
    while (true) {
      Frame frame = file.next();
      if (frame instanceof Frame.Cells page) {
        // Once all pages so far are committed, their cells protect the states that they name.
        if (pages.add(page.redacted())) {
          unpin();
        }
      } else if (frame instanceof Frame.State state) {
        store(state.head());
      } else if (frame instanceof Frame.Kept kept) {
        removeDeleted(kept);
      } else if (frame instanceof Frame.Signed signed) {
        turn(
            batch ->
                signed
                    .heads()
                    .forEach(
                        head ->
                            history.root(head.origin(), new LogHead(head.size(), head.root()))));
        host.adopt(file.header().node(), signed.keys(), signed.heads());
      } else if (frame instanceof Frame.Trailer trailer) {
        return finish(trailer);
      }
    }
  }

  private ImportResult finish(Frame.Trailer trailer) {
    ExportSummary summary = file.summary(trailer);
    VersionVector version =
        turn(batch -> host.imports().finish(summary.version(), trailer.reconciled(), batch));

    return new ImportResult(
        summary,
        pages.entries,
        pages.cells,
        states,
        summary.entries() + summary.cells() - pages.entries - pages.cells,
        removed,
        pages.unsigned,
        version,
        Map.copyOf(pages.locks.skippedErasures),
        Set.copyOf(pages.locks.skippedPolicies));
  }

  /** Runs an action in a transaction of the node's writer, and returns the versions after it. */
  private VersionVector turn(Consumer<WriteBatch> action) {
    return host.write(
        batch -> {
          action.accept(batch);
          return batch.result().version();
        });
  }

  private void store(StateHead state) {
    pins.add(host.states().pin(List.of(state)));
    // If the node has the state already, merge() reads past the frames of its chunks.
    if (!host.states().holds(state)) {
      host.states().store(state, file::nextChunk);
      states++;
    }
  }

  private void unpin() {
    pins.forEach(Runnable::run);
    pins.clear();
  }

  /** Removes the values in a range of versions that the exporting node no longer has. */
  private void removeDeleted(Frame.Kept kept) {
    Set<Long> present = kept.stamps().stream().map(Stamp::version).collect(Collectors.toSet());
    for (long done = kept.from(); done < kept.to(); ) {
      long after = done;
      done =
          host.write(
              batch -> {
                List<NamedCell> ours =
                    host.replica()
                        .store()
                        .named(
                            kept.origin(),
                            after,
                            kept.to(),
                            Limits.MAX_PAGE_CELLS,
                            Exporter.PAGE_BYTES);
                history.sameWrites(ours, kept);
                removed += host.imports().removeAbsent(ours, present, batch);
                return ours.isEmpty() ? kept.to() : ours.get(ours.size() - 1).version();
              });
    }
  }
}
