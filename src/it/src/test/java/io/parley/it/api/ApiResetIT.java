package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.parley.it.Tier;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The headers and statuses of resets and expiry. */
@Tag(Tier.DEFAULT)
class ApiResetIT extends ApiTest {
  private static final String EXPIRES = "Parley-Expires";
  private static final String REMOVED = "Parley-Removed";

  private final String name = "reset-" + UUID.randomUUID();

  @Test
  void aResetReportsNoAmountAndItsRepeatKeepsLaterCounts() {
    String path = "/counters/" + name;
    api.post(path + "/increments", JSON, "{\"by\":5}").is(200);
    for (int i = 0; i < 2; i++) {
      var reset = api.call("DELETE", path, null, "Idempotency-Key", name).is(204);
      assertNull(reset.header(REMOVED));
      assertNotNull(reset.header("Parley-Cursor"));
      api.post(path + "/increments", JSON, "{}").is(200);
    }
    assertEquals("2", api.get(path).is(200).json().getString("value"));
    api.call("DELETE", path, null, "Parley-Nodes", "1").is(204);
    api.get(path).is(404);
    api.call("DELETE", "/counters/events", null).is(409);
  }

  @Test
  void aMaximumIsUnknownAfterItsReset() {
    String path = "/maxima/" + name;
    assertNull(api.call("DELETE", path, null).is(204).header(REMOVED));
    api.post(path, JSON, "{\"value\":-5}").is(200);
    assertNull(api.call("DELETE", path, null).is(204).header(REMOVED));
    api.get(path).is(404);
  }

  @Test
  void readsGiveTheExpiryAndCachesMustRevalidate() {
    String path = "/registers/" + name;
    assertNull(api.call("PUT", path, bytes("x")).is(200).header(EXPIRES));
    var put = api.call("PUT", path, bytes("x"), EXPIRES, "1d").is(200);
    String time = put.json().getString("expires");
    assertEquals(time, put.header(EXPIRES));
    assertEquals("x", api.get(path).text());
    for (var read :
        List.of(
            api.get(path).is(200),
            api.call("HEAD", path, null).is(200),
            api.get(path, "If-None-Match", put.header("ETag")).is(304))) {
      assertEquals(time, read.header(EXPIRES));
      assertEquals("no-cache", read.header("Cache-Control"));
    }
    JsonObject list = api.get("/registers?prefix=" + name).is(200).json();
    assertEquals(time, list.getJsonArray("items").getJsonObject(0).getString("expires"));

    api.call("PUT", path, bytes("x"), EXPIRES, "60").is(400);
    api.call("PUT", path, bytes("x"), EXPIRES, "1d", EXPIRES, "2h").is(400);
    api.call("DELETE", path, null, EXPIRES, "1d").is(400);
    var late = api.call("PUT", path, bytes("x"), EXPIRES, "2001-01-01T00:00:00Z").is(200);
    api.get(path, "If-None-Match", late.header("ETag")).is(404);
  }
}
