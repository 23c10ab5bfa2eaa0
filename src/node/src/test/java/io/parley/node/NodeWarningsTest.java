package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.admin.GossipChange;
import io.parley.text.internal.Warning;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeWarningsTest {
  @TempDir Path folder;

  private static List<String> codes(List<Warning> warnings) {
    return warnings.stream().map(Warning::code).toList();
  }

  @Test
  void aPausedNodeSaysSoAndStaysReady() throws IOException {
    try (EmbeddedNode at = new EmbeddedNode(folder)) {
      pause(at, true);
      assertTrue(codes(at.node.monitor.warnings()).contains("gossip-paused"));
      at.await(
          "it reports the pause",
          () -> at.node.monitor.nodes().get(0).report().orElseThrow().paused());
      assertTrue(at.node.monitor.ready());
      pause(at, false);
      assertFalse(codes(at.node.monitor.warnings()).contains("gossip-paused"));
    }
  }

  private static void pause(EmbeddedNode at, boolean paused) {
    at.node
        .administration
        .change(new GossipChange(null, null, null, paused, null))
        .toCompletableFuture()
        .join();
  }
}
