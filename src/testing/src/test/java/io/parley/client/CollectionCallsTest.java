package io.parley.client;

import static io.parley.client.testing.LoopbackCluster.problem;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import io.parley.client.testing.CollectionsContract;
import io.parley.client.testing.LoopbackCluster;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Sets, maps and floors over connections that fail, and at nodes that refuse them. */
@NullMarked
class CollectionCallsTest {
  private static final Floor FLOOR = new Floor(0, "n1");
  private final LoopbackCluster cluster = new LoopbackCluster();
  private final Parley parley = connect("n1");
  private final ParleySet set = parley.set("s");
  private final ParleyMap<String> map = parley.map("m", Codec.text());
  private final Counter stock = parley.counter("stock");

  CollectionCallsTest() throws IOException {}

  private Parley connect(String first, String... others) {
    return Parley.at(
            URI.create(cluster.url(first)),
            Stream.of(others).map(node -> URI.create(cluster.url(node))).toArray(URI[]::new))
        .login("test", "test")
        .connect();
  }

  @AfterEach
  void close() {
    parley.close();
    cluster.close();
  }

  private void loseNextResponse() {
    cluster.next("/batch", cluster::swallow);
  }

  @Test
  void aRetriedWriteTakesEffectOnceAndGetsItsFirstResult() {
    loseNextResponse();
    String version = map.create("k", "a").version();
    loseNextResponse();
    assertEquals(1, map.put("k", "b", version).values());
    loseNextResponse();
    assertEquals(Optional.of("b!"), map.update("k", value -> value.map(text -> text + "!")));
    loseNextResponse();
    assertTrue(map.remove("k"));
    loseNextResponse();
    assertTrue(set.claim("ann").isPresent());
  }

  @Test
  void aRetriedSubtractionCountsOnceAndIsNotRefusedByItsOwnEffect() {
    stock.add(2);
    loseNextResponse();
    assertTrue(stock.trySubtract(1, FLOOR));
    loseNextResponse();
    parley.batch().subtract(stock, 1, FLOOR).commit();
    loseNextResponse();
    assertFalse(stock.trySubtract(1, FLOOR));
    assertEquals(BigInteger.ZERO, stock.value());
  }

  @Test
  void aFloorGoesToItsNodeAlthoughAnotherIsFirst() {
    stock.add(1);
    cluster.split();
    try (Parley both = connect("n2", "n1")) {
      assertTrue(both.counter("stock").trySubtract(1, FLOOR));
    }
    assertFalse(stock.trySubtract(1, FLOOR));
  }

  @Test
  void aFloorWaitsForANodeThatIsCatchingUp() {
    stock.add(1);
    cluster.next("/batch", problem(503, "replication", "This node is new or was restored"));
    assertTrue(stock.trySubtract(1, FLOOR));
    assertEquals(BigInteger.ZERO, stock.value());
  }

  @Test
  void aClaimThatMeetsARivalIsWithdrawnAndFindsTheKeyTaken() {
    cluster.split();
    try (Parley other = connect("n2")) {
      other.map("m", Codec.text()).put("k", "theirs");
    }
    // The first attempt is stored in the split, and its retry reports the rival.
    cluster.next(
        "/batch",
        exchange -> {
          cluster.swallow(exchange);
          cluster.heal();
        });
    assertEquals(Optional.empty(), map.claim("k", "ours"));
    assertEquals(List.of("theirs"), CollectionsContract.values(map, "k"));
  }

  @Test
  void anOutboxSendsElementsOnceButTakesNoFloor() throws Exception {
    String version = map.put("k", "a").version();
    try (ApplicationDatabase database = new ApplicationDatabase("collections");
        Outbox outbox = parley.log().outbox(database.source())) {
      AtomicBatch sale = parley.batch().subtract(stock, 1, FLOOR);
      assertThrows(IllegalArgumentException.class, () -> outbox.add(sale));
      database.transaction().begin();
      outbox.add(parley.batch().add(set, "rolled back"));
      database.transaction().rollback();
      outbox.add(parley.batch().add(set, "ann").add(set, "bob").put(map, "k", "b", version));
      outbox.add(parley.batch().remove(set, "ann"));
      loseNextResponse();
      new Thread(outbox).start();
      eventually(
          "sent", () -> assertEquals(0, database.number("SELECT count(*) FROM parley_outbox")));
    }
    assertEquals(Set.of("bob"), set.members());
    assertEquals(List.of("b"), CollectionsContract.values(map, "k"));
  }

  /** Refuses each stream that names the set, and shows a counter on all others. */
  private void refuseWatchesOfTheSet(HttpHandler refusal) {
    cluster.otherwise(
        exchange -> {
          if (!exchange.getRequestURI().getPath().endsWith("/watch")) {
            cluster.serve(exchange);
          } else if (exchange.getRequestURI().getQuery().contains("set=s")) {
            refusal.handle(exchange);
          } else {
            String events = UnreliableNode.page("{\"counter\":\"stock\",\"value\":\"7\"}");
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
            LoopbackCluster.send(exchange, 200, events.getBytes(StandardCharsets.UTF_8));
          }
        });
  }

  @Test
  void aForbiddenWatchOfASetDoesNotEndTheOthers() {
    refuseWatchesOfTheSet(problem(403, "forbidden", "not this set"));
    try (LiveMap<SetMember> members = set.live();
        LiveMap<BigInteger> counters = parley.counters("stock").map()) {
      eventually("shown", () -> assertEquals(Map.of("stock", BigInteger.valueOf(7)), counters));
      assertEquals(Map.of(), members);
    }
  }

  @Test
  void aListNamesTheValueThatItsCodecCannotRead() {
    parley.register("n.good", Codec.longs()).put(1L);
    parley.register("n.bad", Codec.text()).put("one");
    map.put("tea", "two");
    Map<String, Executable> lists =
        Map.of(
            "register \"n.bad\"", parley.registers("n.", Codec.longs())::list,
            "key \"tea\" of map \"m\"", parley.map("m", Codec.longs())::entries);
    lists.forEach(
        (name, list) -> {
          IllegalStateException failure = assertThrows(IllegalStateException.class, list);
          assertTrue(failure.getMessage().contains(name), failure::getMessage);
          assertEquals(NumberFormatException.class, failure.getCause().getClass());
        });
  }
}
