package io.parley.gossip;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.gossip.ForkResolver.Request;
import io.parley.gossip.ForkWorld.Node;
import io.parley.local.MemoryStore;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ordinary restarts leave a map's keys as small as they were, and their forks are reported. */
@NullMarked
class RestartedElementsTest {
  private final ForkWorld world = new ForkWorld(1, 3);
  private final Node node = world.nodes.get(0);
  private final Node keeper = world.nodes.get(1);
  private final Node third = world.nodes.get(2);

  private void put(String key, String value, int times) {
    String name = ElementCell.nameOf("map", key);
    for (int i = 0; i < times; i++) {
      node.write(
          batch -> Elements.put(batch, name, "text/plain", value.getBytes(UTF_8), 0, any -> true));
    }
  }

  private static List<ElementCell> cells(Node at, String key) {
    return at.disk.store.named(ElementCell.MAP, ElementCell.nameOf("map", key));
  }

  private static List<String> values(Node at, String key) {
    return cells(at, key).stream().map(cell -> new String(cell.value(), UTF_8)).sorted().toList();
  }

  private void beginWithoutPeers() {
    node.knowsPeers = false;
    world.isolate(node);
    node.restart(new ForkDisk(new MemoryStore(), Map.of()));
  }

  private void assertRestartsAddNoLanes() {
    put("hot", "value", 2);
    int lanes = cells(node, "hot").get(0).seen().size();
    for (int start = 0; start < 200; start++) {
      node.restart(node.disk);
      put("hot", "value", 1 + start % 2);
    }
    assertEquals(1, cells(node, "hot").size());
    assertEquals(lanes, cells(node, "hot").get(0).seen().size());
    world.isolate();
    world.awaitEqual(world.nodes);
  }

  @Test
  void restartsOfASingleNodeAddNoLanes() {
    beginWithoutPeers();
    assertRestartsAddNoLanes();
  }

  @Test
  void restartsAmongAllPeersAddNoLanes() {
    assertRestartsAddNoLanes();
  }

  @ParameterizedTest
  @CsvSource({"20, 5", "5, 20", "5, 4", "5, 3", "1, 1"})
  void theForkOfACopyWithoutPeersIsReported(int kept, int givenUp) {
    beginWithoutPeers();
    put("hot", "common", 1);
    ForkDisk copy = node.disk.copy();
    world.isolate();
    writeSide("kept", kept);
    world.awaitEqual(world.nodes);
    world.isolate(node);
    node.restart(copy);
    Origin origin = node.state().current();
    writeSide("given up", givenUp);
    resolve(origin, List.of(node));
  }

  @ParameterizedTest
  @CsvSource({"20, 5", "5, 20", "5, 4", "5, 3", "1, 1"})
  void theForkWithAnUnlistedPeerIsReported(int kept, int givenUp) {
    put("hot", "common", 1);
    world.awaitEqual(world.nodes);
    Origin origin = node.state().current();
    ForkDisk copy = node.disk.copy();
    world.isolate(third);
    writeSide("kept", kept);
    world.awaitEqual(List.of(node, keeper));
    world.isolate(keeper);
    node.knowsPeers = false;
    node.disk = copy;
    node.crash();
    node.gossip.register(third.id);
    world.await("joining", node.gossip::writable);
    writeSide("given up", givenUp);
    world.awaitEqual(List.of(node, third));
    resolve(origin, List.of(node, third));
  }

  private void writeSide(String side, int times) {
    put(side, side, 1);
    put("hot", side, times);
  }

  /** A key that one side has changed survives. One that both have changed keeps some value. */
  private void resolve(Origin origin, List<Node> givingUp) {
    world.isolate();
    for (Node one : givingUp) {
      world.awaitFork(one);
      one.resolve(new Request(origin, keeper.id, one != node, Map.of()));
    }
    world.awaitEqual(world.nodes);
    for (Node one : world.nodes) {
      assertEquals(List.of("kept"), values(one, "kept"));
      assertEquals(List.of("given up"), values(one, "given up"));
      List<String> hot = values(one, "hot");
      assertTrue(!hot.isEmpty() && !hot.contains("common"), hot::toString);
    }
  }
}
