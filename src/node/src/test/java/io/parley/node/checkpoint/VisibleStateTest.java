package io.parley.node.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.node.config.Settings;
import io.parley.node.state.CellService;
import io.parley.node.state.StorageLimits;
import io.parley.replica.InDoubtException;
import io.parley.replica.RegisterCell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The versions behind a read's cursor, at each stage of a commit. */
class VisibleStateTest {
  @TempDir private Path folder;
  private CheckpointNodes nodes;
  private CheckpointNodes.Member node;
  private CellService cells;

  @BeforeEach
  void start() {
    nodes = new CheckpointNodes(folder, "n1");
    node = nodes.node("n1");
    cells =
        new CellService(
            node.writer,
            node.store,
            StorageLimits.of(Settings.read(name -> Optional.empty(), "n1")));
    put().join();
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private CompletableFuture<RegisterCell> put() {
    return node.writer.submit(batch -> batch.put("r", "text/plain", new byte[1]), 1);
  }

  private String read() {
    RegisterCell cell = cells.only(RegisterCell.KIND, "r").orElseThrow();
    return "value %d, cursor %d, writer %d"
        .formatted(
            cell.version(),
            cells.visibleState().version(cell.origin()),
            node.writer.state().version(cell.origin()));
  }

  @Test
  void theCursorFollowsTheStoreWhileTheWriterIsHeldUp() {
    List<String> reads = new ArrayList<>();
    node.cells.before(() -> reads.add(read()));
    node.cells.after(() -> reads.add(read()));
    put().join();
    assertEquals(List.of("value 1, cursor 1, writer 1", "value 2, cursor 2, writer 1"), reads);
  }

  @Test
  void aCursorNeedsNoReadUntilAQueryMayHaveSeenTheCommit() {
    List<Boolean> known = new ArrayList<>();
    Runnable ask =
        () -> known.add(node.store.visibleWithoutReading(node.writer.state()).isPresent());
    node.cells.after(
        () -> {
          ask.run();
          assertEquals(Optional.empty(), cells.only(RegisterCell.KIND, "uncached"));
          ask.run();
        });
    put().join();
    ask.run();
    assertEquals(List.of(true, false, true), known);
  }

  @Test
  void theCursorCoversACommitInDoubtThatHappened() {
    node.cells.after(VisibleStateTest::breakConnection);
    assertThrows(CompletionException.class, put()::join);
    assertEquals("value 2, cursor 2, writer 1", read());
  }

  @Test
  void theCursorOmitsACommitInDoubtThatDidNotHappen() {
    node.cells.before(VisibleStateTest::breakConnection);
    assertThrows(CompletionException.class, put()::join);
    assertEquals("value 1, cursor 1, writer 1", read());
  }

  private static void breakConnection() {
    throw new InDoubtException("no response to the commit", new IOException());
  }
}
