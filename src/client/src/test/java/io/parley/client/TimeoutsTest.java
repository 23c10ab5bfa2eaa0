package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.write.Endpoints;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Calls that have a timeout of their own. The client's would outlast each test. */
class TimeoutsTest {
  private static final Duration SHORT = Duration.ofMillis(50);

  private final UnreliableNode node = new UnreliableNode(1, 0).named("n1");
  private final Parley parley = connect(node.uri());

  TimeoutsTest() throws IOException {}

  @AfterEach
  void close() {
    parley.close();
    node.close();
  }

  /** On a busy machine, a write may time out before it is sent, and is then tried again. */
  private static void assertUnconfirmed(Executable write) {
    assertInstanceOf(
        UnconfirmedException.class,
        eventually(
            "the write is sent",
            () -> assertThrows(ParleyException.class, write),
            failure -> !(failure instanceof UnavailableException)));
  }

  @Test
  void eachKindOfCallEndsAtItsViewsTimeoutWhileTheClientsCallsWait() {
    parley.counter("first").add(1);
    node.freeze();
    CompletableFuture<BigInteger> patient = parley.counter("x").valueAsync();
    Parley hasty = parley.withTimeout(SHORT).after(parley.cursor());

    assertUnconfirmed(() -> hasty.counter("x").add(1));
    assertUnconfirmed(() -> hasty.checkpoints().open("c", Set.of("n1")));
    assertThrows(UnavailableException.class, hasty.counter("x")::value);
    assertThrows(UnavailableException.class, hasty::replica);
    assertThrows(UnavailableException.class, hasty::listViews);
    assertThrows(
        ParleyException.class, () -> hasty.counter("x").withLevel(ReplicationLevel.ALL).add(1));
    assertThrows(
        ParleyException.class, () -> hasty.counter("x").trySubtract(1, new Floor(0, "n1")));
    assertFalse(hasty.isReady());

    assertFalse(patient.isDone());
    node.thaw();
    assertEquals(BigInteger.valueOf(7), patient.join());
  }

  @Test
  void aViewMayWaitLongerThanItsClient() {
    try (Parley hasty = Parley.at(node.uri()).login("test", "test").timeout(SHORT).connect()) {
      node.freeze();
      CompletableFuture<BigInteger> patient =
          hasty.withTimeout(Eventually.DEADLINE).counter("x").addAsync(1);
      assertThrows(UnavailableException.class, () -> hasty.counter("y").add(1));
      node.thaw();
      assertEquals(BigInteger.valueOf(7), patient.join());
      assertEquals(List.of("x"), node.entries());
    }
  }

  @Test
  void aNodeThatIsTooSlowOnlyForAViewStaysUp() {
    List<URI> addresses = List.of(node.uri());
    Calls calls =
        new Calls(_ -> HttpClient.newHttpClient(), () -> "Bearer t", new ClientFailures());
    Endpoints endpoints = Endpoints.from(addresses, calls, ReplicationLevel.ONE);
    try (Parley client =
        new Parley(new Nodes(addresses, endpoints, calls, Eventually.DEADLINE, 1 << 20))) {
      client.counter("first").add(1);
      node.freeze();
      Parley hasty = client.withTimeout(SHORT);
      assertThrows(UnavailableException.class, hasty::replica);
      assertUnconfirmed(() -> hasty.checkpoints().open("c", Set.of("n1")));
      assertTrue(endpoints.all().getFirst().isUp());
    }
  }

  @Test
  void aViewsCallsPassADeadNode() throws IOException {
    UnreliableNode gone = new UnreliableNode(1, 0);
    gone.close();
    try (Parley client = connect(gone.uri(), node.uri())) {
      Parley hasty = client.withTimeout(Eventually.DEADLINE.dividedBy(2));
      assertEquals(BigInteger.valueOf(7), hasty.counter("x").value());
      assertEquals("r", hasty.checkpoints().submit("c", "n1", 1, new byte[1]));
    }
  }

  @Test
  void aHastyWriteDoesNotShortenTheOthersWaitForPeers() {
    node.freeze();
    // Both wait for the first contact, and then share a request.
    Counter hasty = parley.withTimeout(Duration.ofSeconds(9)).counter("x");
    var _ = hasty.withLevel(ReplicationLevel.MAJORITY).addAsync(1);
    var _ = parley.counter("y").withLevel(ReplicationLevel.MAJORITY).addAsync(1);
    node.thaw();
    eventually("a request", node::levels, levels -> !levels.isEmpty());
    assertEquals(List.of("majority wait=10"), node.levels());
  }

  @Test
  void aTimeoutHasLimits() {
    for (Duration wrong :
        List.of(Duration.ZERO, Duration.ofMinutes(61), Duration.ofSeconds(Long.MAX_VALUE))) {
      assertThrows(IllegalArgumentException.class, () -> parley.withTimeout(wrong));
    }
  }
}
