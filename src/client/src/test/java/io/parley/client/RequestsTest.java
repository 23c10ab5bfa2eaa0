package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.UnreliableNode.Fault;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where requests go, how they are repeated, and what their errors say. */
class RequestsTest {
  @ParameterizedTest
  @CsvSource({
    "'', ''",
    "/, ''",
    "/n2/, /n2",
    "/n2, /n2",
    "/a%20b/c, /a%20b/c",
    "/parley/, ''",
    "/parley/api/v1, ''",
    "/n2/parley, /n2",
    "/parley/n2, /parley/n2"
  })
  void anAddressKeepsItsPath(String path, String prefix) throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(URI.create(node.uri() + path))) {
      parley.counter("entries").add(1);
      CompletableFuture<BigInteger> watched = new CompletableFuture<>();
      parley.counter("entries").watch(watched::complete);
      assertEquals(BigInteger.ONE, watched.join());
      String api = prefix + "/parley/api/v1/";
      assertEquals(
          Set.of(api + "status", api + "batch", api + "watch"),
          node.received().stream()
              .map(request -> request.uri().getRawPath())
              .collect(Collectors.toSet()));
    }
  }

  /** A server that closes an idle connection just as a request arrives sends no response. */
  @Test
  void aWriteOnAClosingConnectionIsRetriedWithItsNumber() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        Parley parley = connect(node.uri())) {
      parley.counter("first").add(1);
      List<Runnable> writes =
          List.of(
              () -> parley.counter("count").add(1),
              () -> parley.maximum("peak").raise(1),
              () -> parley.revokeToken("id"));
      for (Runnable write : writes) {
        int before = node.received().size();
        node.failNext(Fault.LOST_BEFORE);
        write.run();
        List<String> numbers =
            node.received().stream()
                .skip(before)
                .map(request -> request.headers().getFirst("Parley-Lane"))
                .filter(Objects::nonNull)
                .toList();
        assertEquals(List.of(numbers.get(0), numbers.get(0)), numbers);
      }
      assertEquals(List.of("first", "count", "peak"), node.entries());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCheckpointWriteIsRetriedThroughABalancer(boolean perRequest) throws IOException {
    try (Balancer balancer = new Balancer(perRequest, false);
        Parley parley = connect(balancer.uri())) {
      parley.counter("first").add(1);
      balancer.node(0).failNext(Fault.LOST_BEFORE);
      assertEquals("r", parley.checkpoints().submit("c", "n1", 1, new byte[1]));
      assertEquals(
          2,
          balancer.node(0).received().stream()
              .filter(request -> request.uri().getPath().contains("checkpoints"))
              .count());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NONE", "LOST_BEFORE", "LOST_AFTER", "BUSY", "UNCONFIRMED_AFTER"})
  void anAtomicBatchSharesARequestAndTakesEffectOnce(Fault fault) throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        Parley parley = connect(node.uri())) {
      node.freeze();
      node.failNext(fault);
      CompletableFuture<BatchResult> batch =
          parley.batch().append("a", Codec.text()).add(parley.counter("b"), 1).commitAsync();
      CompletableFuture<BigInteger> single = parley.counter("c").addAsync(1);
      node.thaw();
      assertEquals(Map.of("b", single.join()), batch.join().counters());
      assertEquals(List.of("a", "b", "c"), node.entries().stream().sorted().toList());
      // Writes that a node has refused for now are queued anew, and may then be divided.
      assertTrue(fault == Fault.BUSY || Set.copyOf(node.batches()).equals(Set.of(4)));
      node.failNext(fault);
      parley.batch().append("d", Codec.text()).commit();
      assertThrows(
          RefusedException.class,
          parley.batch().append("e", Codec.text()).append("poison", Codec.text())::commit);
      assertEquals(List.of(), parley.batch().commit().entries());
      assertEquals(4, node.entries().size());
    }
  }

  @Test
  void errorsNameTheNode() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        Parley parley = connect(node.uri());
        Parley hasty =
            Parley.at(node.uri()).login("test", "test").timeout(Duration.ofMillis(300)).connect()) {
      RefusedException refusal =
          assertThrows(RefusedException.class, () -> parley.log().append("poison", Codec.text()));
      assertEquals("why (node n1 at " + node.uri() + ")", refusal.getMessage());
      assertEquals(Optional.of(node.uri()), refusal.node());
      node.refuse(503);
      Counter counter = hasty.counter("x");
      for (Runnable call : List.<Runnable>of(counter::value, () -> counter.add(1))) {
        String error = assertThrows(UnavailableException.class, call::run).getMessage();
        assertTrue(error.contains("tried " + node.uri()), error);
      }
    }
  }
}
