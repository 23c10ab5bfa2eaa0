package io.parley.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.it.support.NodeClient;
import io.parley.released.ReleasedClient;
import jakarta.json.JsonObject;
import java.math.BigInteger;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client may rely on, whichever node it reaches. */
@Tag(Tier.DEFAULT)
class AnyNodeIT extends ClusterTest {
  private static String address(Server server) {
    return "http://127.0.0.1:" + Ports.of(server.name(), "http");
  }

  @Test
  void everyNodeListsAllAddresses() {
    Map<String, String> all =
        cluster.servers().stream().collect(Collectors.toMap(Server::name, AnyNodeIT::address));
    for (Server server : cluster.servers()) {
      Eventually.eventually(server + " lists all", () -> listed(server), all::equals);
    }
  }

  private static Map<String, String> listed(Server server) {
    return server
        .client()
        .call("GET", "/status", null, null)
        .expect(200)
        .json()
        .getJsonArray("nodes")
        .getValuesAs(JsonObject.class)
        .stream()
        .collect(
            Collectors.toMap(
                node -> node.getString("node"), node -> node.getString("address", "")));
  }

  @Test
  @Tag(Tier.FULL)
  void aCursorCoversTheValueThatItComesWith() {
    NodeClient node = cluster.client(0);
    Runnable put = () -> node.call("PUT", "/registers/covered", "text/plain", "x").expect(200);
    put.run();
    CompletableFuture<Void> writes =
        CompletableFuture.runAsync(() -> Collections.nCopies(300, put).forEach(Runnable::run));
    try {
      do {
        var headers = node.call("GET", "/registers/covered", null, null).expect(200).headers();
        String[] stamp = headers.firstValue("ETag").orElseThrow().replace("\"", "").split(":", 2);
        Matcher cursor =
            Pattern.compile(stamp[0] + "=([0-9]+)")
                .matcher(headers.firstValue("Parley-Cursor").orElseThrow());
        assertTrue(
            cursor.find() && Long.parseLong(cursor.group(1)) >= Long.parseLong(stamp[1]),
            headers::toString);
      } while (!writes.isDone());
    } finally {
      writes.join();
    }
    cluster.awaitEqual();
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void theReleasedClientWritesReadsAndWatches(String product) throws Exception {
    String counter = "released-" + UUID.randomUUID();
    AtomicReference<BigInteger> watched = new AtomicReference<>(BigInteger.ZERO);
    try (ReleasedClient client =
        new ReleasedClient(
            URI.create(address(cluster.on(product))), Admin.NAME, Admin.password())) {
      client.watch(counter, watched::set);
      for (BigInteger count : List.of(BigInteger.ONE, BigInteger.TWO)) {
        client.increment(counter);
        assertEquals(count, client.value(counter));
        Eventually.eventually("the watch follows", watched::get, count::equals);
      }
    }
    cluster.awaitEqual();
  }
}
