package io.parley.node.revert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.checkpoint.CheckpointNodes;
import io.parley.node.config.Settings;
import io.parley.node.state.CellService;
import io.parley.node.state.StorageLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterruptedRevertsTest {
  private static CounterLock lock(CheckpointNodes.Member at) {
    StorageLimits limits = StorageLimits.of(Settings.read(name -> Optional.empty(), at.name));
    return new CounterLock(at.writer, new CellService(at.writer, at.store, limits), () -> true);
  }

  private static InterruptedReverts watch(CheckpointNodes.Member at, boolean idle) {
    var watch = new InterruptedReverts(at.writer, lock(at), () -> idle, Runnable::run);
    at.onCommit = watch::committed;
    watch.tick();
    return watch;
  }

  @Test
  void theLockOfADeadNodeShowsUntilThatNodeStartsAgain(@TempDir Path folder) {
    try (CheckpointNodes nodes = new CheckpointNodes(folder, "n1", "n2")) {
      InterruptedReverts peer = watch(nodes.node("n2"), true);
      assertEquals(Optional.empty(), lock(nodes.node("n1")).take());
      watch(nodes.node("n1"), false);
      nodes.settle();
      peer.tick();
      assertEquals(List.of(), peer.warnings(), "a revert that runs is no problem");
      assertTrue(lock(nodes.node("n2")).isSet("n1"));

      nodes.node("n1").away(true);
      peer.tick();
      assertEquals(1, peer.warnings().size());
      assertTrue(peer.warnings().get(0).startsWith("A revert at n1 was interrupted"));

      nodes.restart("n1");
      watch(nodes.node("n1"), true);
      nodes.settle();
      peer.tick();
      assertEquals(List.of(), peer.warnings());
      assertEquals(Optional.empty(), lock(nodes.node("n2")).take());
    }
  }
}
