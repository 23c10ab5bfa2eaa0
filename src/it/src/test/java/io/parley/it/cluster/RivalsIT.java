package io.parley.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Concurrent writes of one key at WildFly and at Payara. */
@NullMarked
@Tag(Tier.DEFAULT)
class RivalsIT extends ClusterTest {
  private static final int ROUNDS = 40;

  private final String map = "/maps/rivals-" + UUID.randomUUID();

  private Answer put(Server server, String key, String... headers) {
    return server
        .client()
        .call("PUT", map + "/entries/" + key, "text/plain", server.name(), headers);
  }

  private Answer claim(Server server, String key, String level) {
    return put(server, key, "If-None-Match", "*", "Parley-Nodes", level);
  }

  private static boolean isAlone(Answer claim) {
    return claim.status() != 412 && claim.expect(200).json().getBoolean("alone");
  }

  private JsonObject values(Server server, String key) {
    return server
        .client()
        .call("GET", map + "/entries/" + key + "/values", null, null)
        .expect(200)
        .json();
  }

  @ParameterizedTest
  @ValueSource(strings = {"majority", "all"})
  void twoConcurrentClaimsAreNeverBothAloneAndNoneVanishes(String level) throws Exception {
    List<Server> both = List.of(cluster.on("wildfly"), cluster.on("payara"));
    ExecutorService callers = Executors.newFixedThreadPool(2);
    List<Integer> stored = new ArrayList<>();
    try {
      for (int round = 0; round < ROUNDS; round++) {
        String key = "k" + round;
        List<Callable<Answer>> claims = new ArrayList<>();
        both.forEach(server -> claims.add(() -> claim(server, key, level)));
        List<Future<Answer>> responses = callers.invokeAll(claims);
        Answer one = responses.get(0).get();
        Answer other = responses.get(1).get();
        assertFalse(isAlone(one) && isAlone(other), () -> one.body() + other.body());
        assertTrue(one.status() == 200 || other.status() == 200, key);
        boolean concurrent = one.status() == other.status();
        // A claim that was refused has written nothing, so the other one has no rival.
        assertTrue(concurrent || isAlone(one) || isAlone(other), () -> one.body() + other.body());
        stored.add(concurrent ? 2 : 1);
      }
    } finally {
      callers.shutdown();
    }
    assertTrue(stored.contains(2), "no round was concurrent");
    cluster.awaitEqual();
    for (int round = 0; round < ROUNDS; round++) {
      assertEquals(
          stored.get(round), values(cluster.server(round % 3), "k" + round).getInt("values"));
    }
    for (int round = 0; round < ROUNDS; round++) {
      put(both.get(0), "k" + round).expect(200);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"majority", "all"})
  void aWriteWithoutARivalIsAloneAlsoInABatchAndOnARetry(String level) {
    for (Server server : cluster.servers()) {
      String key = server.name();
      String[] headers = {"Parley-Nodes", level, "Idempotency-Key", map + key};
      assertTrue(isAlone(put(server, key, headers)), key);
      assertTrue(isAlone(put(server, key, headers)), key);
      // This write has seen the one before, so that is no rival.
      assertTrue(isAlone(put(server, key, "Parley-Nodes", level)), key);
      String line = "[{\"op\":\"add\",\"name\":\"%s\",\"member\":\"%s\"}]".formatted(map, key);
      Answer batch =
          server.client().call("POST", "/batch", NodeClient.JSON, line, "Parley-Nodes", level);
      assertEquals(JsonValue.TRUE, batch.expect(200).json().getValue("/items/0/body/alone"));
    }
  }

  @Test
  void aSplitKeepsBothValuesAndAnAddSurvivesTheRemoval() {
    Server alone = cluster.on("payara");
    Server other = cluster.without(alone).get(0);
    String member = map.replace("/maps/", "/sets/") + "/members/ann";
    other.client().call("PUT", member, null, null, "Parley-Nodes", "all").expect(200);
    cluster.split(alone);
    try {
      Answer cutOff = put(alone, "k", "Parley-Nodes", "majority", "Prefer", "wait=1").expect(202);
      assertFalse(cutOff.json().containsKey("alone"), cutOff::body);
      assertTrue(isAlone(claim(other, "k", "majority")));
      alone.client().call("PUT", member, null, null).expect(200);
      other.client().call("DELETE", member, null, null).expect(200);
    } finally {
      cluster.heal();
    }
    cluster.awaitEqual();
    String version = values(alone, "k").getString("version");
    for (Server server : cluster.servers()) {
      assertEquals(2, values(server, "k").getInt("values"));
      assertEquals(version, values(server, "k").getString("version"));
      server.client().call("GET", member, null, null).expect(200);
    }
    assertTrue(isAlone(put(other, "k", "Parley-Replaces", version, "Parley-Nodes", "all")));
    assertEquals(1, values(alone, "k").getInt("values"));
  }
}
