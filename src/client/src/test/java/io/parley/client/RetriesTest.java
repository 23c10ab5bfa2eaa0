package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.UnreliableNode.Fault;
import io.parley.client.internal.http.Directory;
import io.parley.client.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A retry takes effect once, whatever stands between the client and the nodes. */
class RetriesTest {
  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void aRetryThroughABalancerReachesTheSameNode(boolean perRequest, boolean advertised)
      throws IOException {
    try (Balancer balancer = new Balancer(perRequest, advertised);
        Parley parley = connect(balancer.uri())) {
      balancer.node(0).failNext(Fault.LOST_AFTER);
      parley.log().append("a", Codec.text(), AppendOptions.DEFAULT.withIdempotencyKey("key"));
      assertEquals(List.of("a"), balancer.entries());
      balancer.node(0).failNext(Fault.LOST_AFTER);
      parley.counter("b").add(1);
      assertEquals(List.of("a", "b"), balancer.entries());
    }
  }

  @Test
  void newWritesPassANodeThatABalancerHasDropped() throws IOException {
    try (Balancer balancer = new Balancer(false, false);
        Parley parley = connect(balancer.uri())) {
      parley.log().append("a", Codec.text());
      balancer.node(0).close();
      parley.log().append("b", Codec.text());
      assertEquals(List.of("a", "b"), balancer.entries());
    }
  }

  @Test
  void oneAddressIsEnoughToFindTheOthers() throws IOException {
    try (Balancer cluster = new Balancer(false, true);
        Parley parley = connect(cluster.node(0).uri())) {
      parley.log().append("a", Codec.text());
      cluster.node(0).close();
      assertEquals(BigInteger.valueOf(7), parley.counter("x").value());
      parley.log().append("b", Codec.text());
      assertEquals(List.of("a", "b"), cluster.entries());
    }
  }

  @Test
  void credentialsForHttpsGoToNoPlainAddress() {
    Directory directory = new Directory();
    directory.listed(
        Json.members(
            """
            {"nodes":[{"node":"n1","address":"http://n1"},{"node":"n2","address":"https://n2"}]}
            """),
        URI.create("https://parley"));
    assertEquals(Set.of("n2"), directory.members().keySet());
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "LOST_BEFORE",
        "LOST_AFTER",
        "UNCONFIRMED_AFTER",
        "LOST_BEHIND_PROXY",
        "LOST_BEHIND_GATEWAY"
      })
  void countersAndRegistersAreRetriedInTheirLane(Fault fault) throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        Parley parley = connect(node.uri())) {
      node.failNext(fault);
      parley.counter("count").add(1);
      node.failNext(fault);
      parley.register("register", Codec.text()).create("value");
      node.failNext(fault);
      parley.register("register", Codec.text()).delete();
      assertEquals(List.of("count", "value", "register"), node.entries());
    }
  }

  @Test
  void aNodeThatHasLostItsKeysGetsNewWritesButNoRetry() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        Parley parley = connect(node.uri())) {
      node.failNext(Fault.WIPED_AFTER);
      assertThrows(UnconfirmedException.class, () -> parley.counter("a").add(1));
      node.wipe();
      parley.counter("b").add(1);
      assertEquals(List.of("a", "b"), node.entries());
    }
  }
}
