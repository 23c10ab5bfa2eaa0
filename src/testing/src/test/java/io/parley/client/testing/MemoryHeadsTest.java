package io.parley.client.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.local.LocalNetwork;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemoryHeadsTest {
  @Test
  void theNodesKnowEachOthersKeysAfterABurstOfMessages() {
    LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
    List<MemoryNode> nodes =
        List.of(new MemoryNode("n1", network, null), new MemoryNode("n2", network, null));
    IntStream.range(0, 100).forEach(i -> network.clean());
    assertEquals(2, new MemoryHeads(network, nodes).of(nodes.get(0)).heads().state().keys().size());
  }
}
