package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import jakarta.json.JsonObject;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Floors of decrements, and the expiry of idle counters. */
@NullMarked
@Tag(Tier.DEFAULT)
class ApiCounterLimitsIT extends ApiTest {
  private final String name = "f" + UUID.randomUUID();
  private final String counter = "/counters/" + name;

  @BeforeEach
  void beTheOnlyNode() {
    enableFloors();
  }

  /** The JSON has single quotes, and @ stands for this test's name. */
  private Answer send(String method, String path, String json, String... headers) {
    String[] all =
        Stream.concat(Stream.of("Content-Type", JSON), Stream.of(headers)).toArray(String[]::new);
    return api.call(method, path, bytes(json.replace('\'', '"').replace("@", name)), all);
  }

  private Answer take(String json, String... headers) {
    return send("POST", counter + "/decrements", json, headers);
  }

  @Test
  void concurrentBuyersTakeExactlyTheStock() {
    assertNull(fault(take("{'atLeast':0}"), 409, "below-floor"));
    send("POST", counter + "/increments", "{'by':10}").is(200);
    List<Integer> statuses = new CopyOnWriteArrayList<>();
    someAtOnce(Collections.nCopies(30, "{'atLeast':0}"), body -> statuses.add(take(body).status()));
    assertEquals(10, Collections.frequency(statuses, 200));
    assertEquals(20, Collections.frequency(statuses, 409));
    assertEquals(0, server.client().counter(name));

    Answer first = take("{'atLeast':'-1'}", "Idempotency-Key", name).is(200);
    assertEquals(first.json(), take("{'atLeast':-1}", "Idempotency-Key", name).is(200).json());
    assertNull(fault(take("{'atLeast':-2}", "Idempotency-Key", name), 409, "merge-conflict"));
    assertEquals(-1, server.client().counter(name));
  }

  @Test
  void anAtomicBatchTakesAllOrNothing() {
    send("POST", counter + "/increments", "{'by':3}").is(200);
    String line = "{'op':'decrement','name':'@','by':2,'atLeast':0}";
    String both = "[" + line + "," + line + "]";
    assertNull(fault(send("POST", "/batch?atomic=true", both), 409, "below-floor"));
    assertEquals(3, server.client().counter(name));
    JsonObject results = send("POST", "/batch?atomic=false", both).is(200).json();
    assertEquals(409, results.getJsonArray("items").getJsonObject(1).getInt("status"));
    assertEquals(1, server.client().counter(name));
  }

  @Test
  void aFloorNeedsANumberADecrementAndTheRightToRead() {
    assertNull(fault(take("{'atLeast':0.5}"), 400, "invalid-request"));
    assertNull(
        fault(send("POST", counter + "/increments", "{'atLeast':0}"), 400, "invalid-request"));
    String[] writer = {Admin.HEADER, Tokens.restricted("writeNames=" + name)};
    take("{'atLeast':-9}", writer).is(403);
    send("POST", "/batch?atomic=true", "[{'op':'decrement','name':'@','atLeast':-9}]", writer)
        .is(403);
    api.get(counter).is(404);
  }

  @Test
  void idleCountersUnderAPrefixExpire() {
    String rule = "/counter-expiries/" + name + ".";
    for (String bad :
        List.of("{}", "{'idle':'soon'}", "{'idle':'PT0.5S'}", "{'idle':'1s','x':1}")) {
      assertNull(fault(send("PUT", rule, bad), 400, "invalid-request"), bad);
    }
    server.client().increment(name, 1);
    server.client().increment(name + ".idle", 5);
    assertEquals("PT1H", send("PUT", rule, "{'idle':'1h'}").is(200).json().getString("idle"));
    send("PUT", rule + "?confirm=true", "{'idle':'1s'}").is(200);
    try {
      assertTrue(api.get("/counter-expiries").is(200).text().contains(name));
      String stranger = Tokens.restricted("readNames=other");
      assertFalse(
          api.get("/counter-expiries", Admin.HEADER, stranger).is(200).text().contains(name));
      eventually("it expires", () -> api.get(counter + ".idle").status(), status -> status == 404);
      assertEquals(1, server.client().counter(name));
    } finally {
      api.call("DELETE", rule, null).is(204);
    }
    assertNull(fault(api.call("DELETE", rule, null), 404, "unknown-name"));
    assertEquals("1", server.client().increment(name + ".idle", 1).getString("value"));
  }
}
