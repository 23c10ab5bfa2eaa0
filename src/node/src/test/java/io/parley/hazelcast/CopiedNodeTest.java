package io.parley.hazelcast;

import static io.parley.hazelcast.TransportFixture.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.parley.crdt.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Two members with the same id and origin. */
class CopiedNodeTest {
  private final List<CoreNode> nodes = new ArrayList<>();
  private final List<HazelcastTransport> transports = new ArrayList<>();

  @Test
  void theCopyWaitsAndTakesOverAsANewIncarnationWhenTheOriginalIsKilled() {
    try (TransportFixture cluster = new TransportFixture("copied", 3)) {
      CoreNode peer = start(cluster, "peer");
      CoreNode original = start(cluster, "same");
      gossipUntil("the original has joined", original.gossip::writable);
      CoreNode copy = start(cluster, "same");
      Origin origin = original.state().current();
      assertEquals(origin, copy.state().current());

      gossipUntil("the copy had time to join", () -> copy.gossip.statistics().rounds() > 10);
      original.append(1);
      gossipUntil("the original replicates", () -> peer.state().entries() == 1);
      assertFalse(copy.gossip.writable());
      assertEquals(0, transports.get(2).statistics().messagesSent());
      assertEquals(origin, original.state().current());

      cluster.instance("same", 1).getLifecycleService().terminate();
      gossipUntil("the copy has joined", copy.gossip::writable);
      copy.append(1);
      gossipUntil("the copy replicates", () -> peer.state().entries() == 2);
      assertNotEquals(origin, copy.state().current());
      assertEquals(Map.of(), peer.gossip.forks());
    }
  }

  private CoreNode start(TransportFixture cluster, String id) {
    HazelcastTransport transport =
        cluster.transport(cluster.settings(id, nodes.size()), new TransportFixture.Seen());
    CoreNode node = new CoreNode(id, transport);
    transport.subscribe(node, () -> {}, () -> {});
    transport.start();
    transport.listen();
    transports.add(transport);
    nodes.add(node);
    return node;
  }

  private void gossipUntil(String what, BooleanSupplier condition) {
    await(
        what,
        () -> {
          for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i).turn(transports.get(i).drain(100, Long.MAX_VALUE), batch -> {});
            nodes.get(i).round();
          }
          return condition.getAsBoolean();
        });
  }
}
