package io.parley.it.security;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.gossip.Message;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.it.Tier;
import io.parley.it.cluster.ClusterTest;
import io.parley.it.server.Server;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** I9, I12: a compromised node sends forgeries as fast as it can. */
@Tag(Tier.FULL)
class ForgedTrafficIT extends ClusterTest {
  /** The minimum duration. The flood continues until {@link #BESIDE} appends have been answered. */
  private static final Duration FLOOD = Duration.ofSeconds(30);

  private static final int BESIDE = 100;
  private static final int BURST = 1000;

  private static Forger.Target target(Server server, Server victim) {
    String origin = victim.client().origin();
    long version =
        server.client().replica().getJsonArray("origins").getValuesAs(JsonObject.class).stream()
            .filter(one -> one.getString("origin").equals(origin))
            .findFirst()
            .orElseThrow()
            .getJsonNumber("version")
            .longValueExact();
    return Forger.Target.toldOf(server.name(), Origin.parse(origin), version);
  }

  /**
   * A node ignores a sender only beyond 400 messages of one kind in a second. A busy machine may
   * not reach that rate for three nodes and several kinds, so this sends one kind to one node.
   */
  private static void floodUntilIgnored(HazelcastTransport liar, Server server, Message forgery) {
    eventually(
        server + " ignores a member that floods it",
        () -> {
          for (int i = 0; i < BURST; i++) {
            liar.send(server.name(), forgery);
          }
          return server.client().dropped("ignored");
        },
        ignored -> ignored > 0);
  }

  private void appendMeanwhile() {
    long start = System.nanoTime();
    for (int i = 0; i < BESIDE || System.nanoTime() - start < FLOOD.toNanos(); i++) {
      cluster.client(0).append("{\"beside\":\"a flood\"}");
    }
  }

  @Test
  void itChangesNothingAndStopsNobody() throws Exception {
    cluster.servers().forEach(server -> server.client().append("{\"before\":\"a flood\"}"));
    cluster.awaitEqual();
    List<Forger.Target> targets = new ArrayList<>();
    for (Server server : cluster.servers()) {
      // Never the node that writes meanwhile: a peer may deliver what that one says it has.
      targets.add(target(server, cluster.server(server.equals(cluster.server(1)) ? 2 : 1)));
    }
    long entries = cluster.client(0).replica().getJsonArray("origins").size();
    List<Double> refused = cluster.servers().stream().map(one -> one.client().refused()).toList();
    try (BareMember member = new BareMember(cluster, Forger.LIAR.node())) {
      HazelcastTransport liar = member.transport();
      AtomicBoolean on = new AtomicBoolean(true);
      CompletableFuture<Void> flood =
          CompletableFuture.runAsync(() -> Forger.flood(liar, targets, on::get), member.executor());
      try {
        appendMeanwhile();
      } finally {
        on.set(false);
      }
      flood.join();
      for (int i = 0; i < targets.size(); i++) {
        Server server = cluster.server(i);
        assertTrue(server.client().refused() > refused.get(i), server + " counts the forgeries");
        floodUntilIgnored(liar, server, targets.get(i).forgeries().get(0));
      }
    }
    for (Server server : cluster.servers()) {
      assertEquals(200, server.client().health().status(), server + " is ready");
    }
    cluster.awaitEqual();
    assertEquals(entries, cluster.client(0).replica().getJsonArray("origins").size(), "origins");
    assertEquals(0, cluster.client(0).verify().getJsonArray("mismatches").size());
  }
}
