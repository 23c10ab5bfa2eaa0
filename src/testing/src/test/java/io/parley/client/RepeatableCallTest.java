package io.parley.client;

import static io.parley.client.testing.LoopbackCluster.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import io.parley.client.testing.LoopbackCluster;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Reads of views and appends of CloudEvents, at nodes that are filling or failing. */
class RepeatableCallTest {
  private static final String DEFINITION = "{\"streams\":[\"s\"]}";
  private static final String EVENTS = "/streams/s/events";
  private static final String TOTALS = "/views/v/totals";
  private static final OutgoingEvent EVENT = OutgoingEvent.of("/shop", "7", "order.placed");
  private static final HttpHandler FILLING =
      problem(503, "behind", "view \\\"v\\\": it has read 40 % of the log");

  private final LoopbackCluster cluster = new LoopbackCluster();
  private final Parley both = connect(Parley.at(node("n1"), node("n2")));

  RepeatableCallTest() throws IOException {}

  @AfterEach
  void close() {
    both.close();
    cluster.close();
  }

  private URI node(String id) {
    return URI.create(cluster.url(id));
  }

  private static Parley connect(Connection connection) {
    return connection.login("ada", "secret").connect();
  }

  private static HttpHandler problem(int status, String type, String detail) {
    return exchange -> {
      exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
      LoopbackCluster.problem(status, type, detail).handle(exchange);
    };
  }

  private void always(String path, HttpHandler response) {
    cluster.next(path, Collections.nCopies(1000, response).toArray(HttpHandler[]::new));
  }

  @Test
  void aServersRefusalOfALongUrlIsFinalAndNamesTheLimit() {
    cluster.next(TOTALS, json(400, ""));
    ViewQuery query = both.view("v").filter("я".repeat(3400));
    assertTrue(assertThrows(RefusedException.class, query::totals).detail().contains("16 KiB"));
  }

  @Test
  void aViewThatIsFillingIsAskedAgainInTheSameSession() {
    List<String> sessions = new CopyOnWriteArrayList<>();
    cluster.next(
        TOTALS,
        exchange -> {
          exchange.getResponseHeaders().set("Parley-Cursor", "n1~0000000000000001=5");
          FILLING.handle(exchange);
        },
        FILLING,
        FILLING,
        exchange -> {
          sessions.addAll(exchange.getRequestHeaders().getOrDefault("Parley-Cursor", List.of()));
          json(200, "{'items':[{'fields':{},'values':{'count':'3'}}],'more':false}")
              .handle(exchange);
        });
    assertEquals("3", both.view("v").totals().toList().get(0).values().get("count"));
    assertEquals(List.of("n1~0000000000000001=5"), sessions);
  }

  @Test
  void aViewThatKeepsFillingFailsWithItsProgress() {
    always(TOTALS, FILLING);
    try (Parley hasty = connect(Parley.at(node("n1")).timeout(Duration.ofSeconds(2)))) {
      String message =
          assertThrows(UnavailableException.class, hasty.view("v")::totals).getMessage();
      assertTrue(message.contains("it has read 40 %"), message);
    }
  }

  @Test
  void anEmptyPageIsNotTheEndAndLaterPagesAreReadOnlyOnDemand() {
    cluster.next(
        TOTALS,
        json(200, "{'items':[],'next':'a','more':true}"),
        json(200, "{'items':[{'fields':{},'values':{'count':'3'}}],'next':'b','more':true}"),
        problem(400, "invalid-request", "the third page was requested"));
    assertEquals("3", both.view("v").totals().findFirst().orElseThrow().values().get("count"));
  }

  @Test
  void anEventWhoseResponseIsLostGoesToTheNextNodeAndCountsOnce() {
    both.view("v").define(DEFINITION);
    cluster.split();
    cluster.next(EVENTS, cluster::swallow);
    assertTrue(both.stream("s").appendEvent(EVENT).origin().startsWith("n2~"));
    cluster.heal();

    assertEquals(2, both.stream("s").list("", 10).entries().size());
    assertEquals(1, both.stream("s").read("", 10).entries().size());
    assertEquals(1, both.view("v").entries().count());
  }

  @Test
  void anEventLeavesAFrozenNode() throws IOException {
    try (UnreliableNode frozen = new UnreliableNode(1, 0).named("n0");
        Parley parley = connect(Parley.at(frozen.uri(), node("n2")))) {
      assertTrue(parley.counter("c").value().signum() > 0, "the first node is in use");
      frozen.freeze();
      assertTrue(parley.stream("s").appendEvent(EVENT).origin().startsWith("n2~"));
    }
  }

  @Test
  void anEventThatANodeMayHaveTakenIsNeverReportedAsRefused() {
    cluster.next(EVENTS, cluster::swallow, problem(403, "forbidden", "no right"));
    assertThrows(UnconfirmedException.class, () -> both.stream("s").appendEvent(EVENT));
    assertFalse(both.stream("s").read("", 10).entries().isEmpty());
  }

  @Test
  void anEventBelowItsLevelIsNotSentAgain() {
    cluster.next(
        EVENTS,
        exchange -> {
          assertEquals("all", exchange.getRequestHeaders().getFirst("Parley-Nodes"));
          exchange.getResponseHeaders().set("Parley-Nodes", "n1");
          json(202, "{}").handle(exchange);
        });
    EventLog safe = both.stream("s").withLevel(ReplicationLevel.ALL);
    assertEquals(
        List.of("n1"),
        assertThrows(NotReplicatedException.class, () -> safe.appendEvent(EVENT)).nodes());
    assertEquals(List.of(), safe.read("", 10).entries());
  }
}
