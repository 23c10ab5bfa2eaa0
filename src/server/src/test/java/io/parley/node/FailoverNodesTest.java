package io.parley.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.api.batch.BatchResource;
import io.parley.api.batch.BatchTerms;
import io.parley.api.route.ParleyHeader;
import io.parley.api.session.IdempotencyKey;
import io.parley.gossip.GossipSettings;
import io.parley.it.server.Ports;
import io.parley.replica.ElementCell;
import io.parley.replica.Entry;
import io.parley.replica.Usage;
import io.parley.replica.internal.lane.MarkCell;
import io.parley.retention.Erasures;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Marks and their take-back at real nodes, with their writers, databases and timers. */
@NullMarked
class FailoverNodesTest {
  private static final String ADD = "{'op':'increment','name':'c','by':5}\n";
  private static final String ENTRY = "{'op':'putEntry','name':'m','entry':'k','text':'v'}\n";
  private static final String APPEND = "{'op':'append','text':'t'}\n";
  private static final Caller ANN = caller("ann", Rights.ALL);

  /** A response, and how a failover names its attempt. */
  private record Sent(List<JsonObject> items, String attempt) {}

  private static Caller caller(String name, Rights rights) {
    return new Caller(name, Set.of(Role.WRITER), rights, () -> true);
  }

  private static Sent send(
      EmbeddedNode node, Caller caller, String lane, String body, @Nullable Sent earlier) {
    long deadline = node.node.clock.time() + (earlier == null ? 5_000_000 : 100_000_000);
    Map<ParleyHeader, String> headers = new HashMap<>();
    headers.put(ParleyHeader.DEADLINE, Long.toString(deadline));
    if (earlier != null) {
      headers.put(ParleyHeader.FAILOVER, earlier.attempt());
    }
    BatchTerms terms =
        BatchTerms.of(IdempotencyKey.of(null, lane, caller), false, false, headers::get);
    byte[] bytes = body.replace('\'', '"').getBytes(UTF_8);
    JsonObject response =
        BatchResource.write(node.node.data, caller, bytes, terms, "/batch")
            .toCompletableFuture()
            .join()
            .get()
            .build();
    return new Sent(
        response.getJsonArray("items").getValuesAs(JsonObject.class),
        node.node.writer.state().current() + "@" + deadline);
  }

  private static long count(EmbeddedNode node) {
    return node.node.data.counters().value("c").orElseThrow().longValueExact();
  }

  private static List<MarkCell> marks(EmbeddedNode node) {
    return node.node.store.all(MarkCell.KIND);
  }

  @Test
  void aLaneHasOneMarkWhichOutlivesARestartAndIsThenPurged(@TempDir Path folder)
      throws IOException {
    Sent last;
    try (EmbeddedNode node = new EmbeddedNode(folder)) {
      for (int number = 1; number < 20; number++) {
        send(node, ANN, "x/" + number, ADD, null);
      }
      last = send(node, ANN, "x/20", ADD + APPEND, null);
      assertEquals(1, marks(node).size());
      Usage usage = node.node.writer.state().usage();
      assertEquals(1, usage.names());
    }
    try (EmbeddedNode node = new EmbeddedNode(folder)) {
      Entry entry =
          node.node.store.entries(node.node.writer.state().current(), 0, 100, 1, 1).getFirst();
      node.node.writer.commit(batch -> Erasures.entry(batch, entry, "request", "admin"), 0);
      node.beat();

      assertEquals(last.items(), send(node, ANN, "x/20", ADD + APPEND, last).items());
      assertEquals(100, count(node));

      node.skip(Duration.ofMinutes(9));
      node.beat();
      assertEquals(2, marks(node).size());
      node.await(
          "the marks are purged",
          () -> {
            node.skip(Duration.ofMinutes(1));
            return marks(node).isEmpty();
          });
    }
  }

  @Test
  void aMarkTellsOnlyItsUserAndNoMoreThanThePresentRightsAllow(@TempDir Path folder)
      throws IOException {
    try (EmbeddedNode node = new EmbeddedNode(folder)) {
      Sent first = send(node, ANN, "x/1", ADD + ENTRY, null);

      Caller restricted = caller("ann", RightsFormat.of(Map.of("writeNames", List.of("c"))));
      List<JsonObject> items = send(node, restricted, "x/1", ADD + ENTRY, first).items();
      assertEquals(Set.of("name"), items.getFirst().getJsonObject("body").keySet());
      assertEquals(403, items.getLast().getInt("status"));
      assertEquals(5, count(node));

      send(node, caller("bob", Rights.ALL), "x/1", ADD + ENTRY, first);
      node.beat();
      assertEquals(10, count(node));
    }
  }

  @Test
  void aNodeTakesBackTheFirstAttemptAlthoughBothNodesHaveRestarted(
      @TempDir Path one, @TempDir Path two) throws IOException {
    int[] ports = {Ports.reserved(), Ports.reserved()};
    Sent second;
    try (EmbeddedNode n1 = member(one, 0, ports);
        EmbeddedNode n2 = member(two, 1, ports)) {
      await(n1, n2, () -> n2.node.writer.status().lanes().isPeer().test("n1"));
      pause(n1);
      pause(n2);
      Sent first = send(n1, ANN, "x/1", ADD + ENTRY, null);
      second = send(n2, ANN, "x/1", ADD + ENTRY, first);
      assertEquals(200, second.items().getLast().getInt("status"));
      assertFalse(n2.node.writer.state().version().covers(n1.node.writer.state().version()));
    }
    try (EmbeddedNode n1 = member(one, 0, ports);
        EmbeddedNode n2 = member(two, 1, ports)) {
      await(n1, n2, () -> marks(n1).size() == 3 && marks(n2).size() == 3);
      for (EmbeddedNode node : List.of(n1, n2)) {
        assertEquals(5, count(node));
        List<ElementCell> values =
            node.node.data.elements().read(ElementCell.MAP, ElementCell.nameOf("m", "k")).values();
        assertEquals(1, values.size());
        assertTrue(second.attempt().startsWith(values.getFirst().origin() + "@"));
      }
    }
  }

  private static EmbeddedNode member(Path folder, int index, int[] ports) throws IOException {
    return new EmbeddedNode(
        folder,
        Map.of(
            "parley.node-id",
            "n" + (index + 1),
            "parley.cluster.secret",
            "0123456789abcdefghijklmnopqrstuvwxyz",
            "parley.hazelcast.port",
            Integer.toString(ports[index]),
            "parley.hazelcast.members",
            index == 0 ? "" : "127.0.0.1:" + ports[0]));
  }

  private static void pause(EmbeddedNode node) {
    node.node
        .writer
        .control(
            gossip -> {
              GossipSettings now = gossip.settings();
              gossip.change(
                  new GossipSettings(now.fanout(), now.staleRounds(), true, now.maxMessageBytes()));
              return true;
            })
        .join();
  }

  private static void await(EmbeddedNode n1, EmbeddedNode n2, BooleanSupplier condition) {
    n1.await(
        "the nodes have met",
        () -> {
          n2.beat();
          return condition.getAsBoolean();
        });
  }
}
