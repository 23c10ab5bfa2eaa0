package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches as a client sends them. */
@NullMarked
class BatchRoutesTest {
  private static final String LANE = "Parley-Lane";
  private static final String BATCH = "POST batch?atomic=false";
  private static final String ADD = "{'op':'increment','name':'c'}\n";

  private final MemoryNodes nodes = new MemoryNodes(List.of("n1"));

  private JsonObject call(int status, String route, String body, String... headers) {
    String[] parts = route.split(" ", 2);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(MemoryNodes.address("n1").resolve("/parley/api/v1/" + parts[1]))
            .method(parts[0], HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    Reply reply =
        assertDoesNotThrow(
            () -> nodes.serve(new Call(request.build(), body.replace('\'', '"').getBytes(UTF_8))));
    String text = new String(reply.body(), UTF_8);
    assertEquals(status, reply.statusCode(), text);
    return Json.createReader(new StringReader(text)).readObject();
  }

  private void assertConflict(String type, String body, String lane) {
    assertEquals(
        "urn:parley:problem:" + type, call(409, BATCH, body, LANE, lane).getString("type"));
  }

  private String count() {
    return call(200, "GET counters/c", "").getString("value");
  }

  @ParameterizedTest
  @ValueSource(strings = {ADD, "{'op':'append','text':'plain'}\n"})
  void aLaneRepeatsItsLastResponseUntilItExpires(String line) {
    assertConflict("unknown-lane", line, "x/2");
    call(200, BATCH, line, LANE, "x/1");
    JsonObject second = call(200, BATCH, line, LANE, "x/2");
    assertEquals(second, call(200, BATCH, line, LANE, "x/2"));
    assertConflict("merge-conflict", line + line, "x/2");
    assertConflict("stale-state", line, "x/1");

    nodes.advance(Duration.ofHours(25));
    assertConflict("unknown-lane", line, "x/2");
  }

  @Test
  void aMalformedLaneOrOneWithAKeyIsRefused() {
    for (String lane :
        List.of(
            "", "x", "x/", "/1", "x/0", "x/01", "x/-1", "a b/1", "x/1/1", "x/" + "9".repeat(19))) {
      call(400, BATCH, ADD, LANE, lane);
    }
    call(400, BATCH, ADD, LANE, "x/1", "Idempotency-Key", "k");
    call(200, BATCH, ADD, LANE, "x/1");
    assertEquals("1", count());
  }
}
