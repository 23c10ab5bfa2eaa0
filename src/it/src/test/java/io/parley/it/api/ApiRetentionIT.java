package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Policies and erasures on streams of this test, which is too little for a cut. */
@Tag(Tier.DEFAULT)
class ApiRetentionIT extends ApiTest {
  private final String name = "kept-" + UUID.randomUUID();
  private final String stream = "/streams/" + name;
  private final String key = "person-" + UUID.randomUUID();

  private Answer send(String method, String path, String json) {
    return api.call(
        method, path, bytes(json.replace('\'', '"')), "Content-Type", JSON, "Parley-Nodes", "1");
  }

  /** Returns the entry's path. */
  private String append(String id, int status) {
    JsonObject entry =
        api.post(stream + "/entries", "text/plain", "secret", "Parley-Key", key, "Parley-Id", id)
            .is(status)
            .json();
    return "/log/entries/" + entry.getString("origin") + "/" + entry.getInt("sequence");
  }

  @Test
  void anErasedPayloadIsInNoResponseAndItsRetryDoesNotBringItBack() {
    String entry = append("1", 201);
    append("2", 201);
    Answer before = api.get(entry).is(200);
    assertEquals("no-store", before.header("Cache-Control"));

    assertNull(fault(send("DELETE", entry + "/payload", ""), 400, "invalid-request"));
    assertEquals(
        1,
        send("DELETE", entry + "/payload?reason=by+mistake", "").is(200).json().getInt("entries"));
    Answer byKey = send("POST", "/log/erasures", "{'key':'" + key + "','reason':'asked'}").is(200);
    assertEquals(1, byKey.json().getInt("entries"));
    assertFalse(byKey.header("Parley-Cursor").isEmpty());

    assertFalse(api.get("/status").is(200).json().getJsonObject("erasures").getBoolean("finished"));
    assertEquals(entry, append("1", 200));
    api.post(
            stream + "/entries", "text/plain", "longer secret", "Parley-Key", key, "Parley-Id", "1")
        .is(409);
    assertNull(fault(api.get(entry, "If-None-Match", before.header("ETag")), 410, "erased"));
    api.call("HEAD", entry, null).is(410);
    for (String path : List.of("/log/feed", "/log/entries", "/log/latest")) {
      String page = api.get(path + "?stream=" + name).is(200).text();
      assertTrue(page.contains("by mistake") && page.contains("asked"), page);
      assertFalse(page.contains("secret") || page.contains(key), page);
    }
    assertTrue(api.get("/log/erasures").is(200).text().contains("by mistake"));
    String audit =
        eventually(
            "the audit",
            () -> api.get("/audit").text(),
            text -> text.contains(entry + "/payload") && text.contains("/log/erasures"));
    assertFalse(audit.contains(key));
  }

  @Test
  void aConfirmedLimitExpiresBodiesThatCannotBeErased() {
    assertTrue(api.get("/status").json().get("features").toString().contains("\"retention\""));
    assertFalse(send("PATCH", stream, "{'erasable':false}").is(200).json().getBoolean("erasable"));
    String old = append("1", 201);
    String recent = append("2", 201);
    assertNull(fault(send("DELETE", old + "/payload?reason=asked", ""), 409, "erasure-forbidden"));

    // Other tests leave groups that would hold a retention up.
    String policy = "{'hardLimit':{'entries':1}}";
    Answer refusal = send("PATCH", stream, policy);
    assertNull(fault(refusal, 409, "confirmation-required"));
    assertEquals(6, refusal.json().getInt("bytes"));
    send("PATCH", stream + "?confirm=true", policy).is(200);

    eventually("the expiry", () -> assertNull(fault(api.get(old), 410, "expired")));
    api.get(recent).is(200);
    eventually(
        "the count",
        () -> api.get("/metrics").text(),
        text -> text.matches("(?s).*\nparley_retention_expired_total [1-9].*"));
    assertTrue(api.get("/metrics").text().contains("\nparley_erasure_wipe_pending "));
    assertEquals(0, api.get("/retention").is(200).json().getInt("missingBodies"));
  }

  @Test
  void aPatternGivesItsPolicyToFutureStreamsUntilItIsDeleted() {
    String pattern = stream + ".*";
    // Other tests leave groups that would hold a retention up.
    JsonObject policy = send("PATCH", pattern, "{'hardLimit':{'entries':2}}").is(200).json();
    assertEquals(name + ".*", policy.getString("pattern"));
    assertEquals(policy, api.get(stream + ".%2A").is(200).json());
    send("PATCH", stream + ".own", "{'hardLimit':null}").is(200);
    for (int i = 0; i < 3; i++) {
      api.post(stream + ".own/entries", "text/plain", "kept").is(201);
      api.post(stream + ".new/entries", "text/plain", "limited").is(201);
    }
    eventually(
        "the expiry", () -> assertEquals(2, api.get(stream + ".new").json().getInt("entries")));
    assertEquals(name + ".*", api.get(stream + ".new").is(200).json().getString("policyFrom"));
    assertEquals(3, api.get(stream + ".own").is(200).json().getInt("entries"));
    assertEquals(
        List.of(policy),
        api.get("/streams?stream=" + name + ".new").is(200).json().getJsonArray("policies"));

    send("PATCH", stream + ".**", "{'hardLimit':{'entries':1}}").is(200);
    Answer refusal = send("DELETE", pattern, "");
    assertNull(fault(refusal, 409, "confirmation-required"));
    assertEquals(1, refusal.json().getInt("entries"));
    send("DELETE", pattern + "?confirm=true", "").is(200);
    assertNull(fault(api.get(pattern), 404, "unknown-name"));
    send("DELETE", stream + ".**", "").is(200);
    assertFalse(api.get(stream + ".new").is(200).json().containsKey("policyFrom"));
  }

  @Test
  void anErasureSparesTheStreamsOfALockedPattern() {
    send("PATCH", stream + ".*", "{'erasable':false}").is(200);
    api.post(stream + ".a/entries", "text/plain", "kept", "Parley-Key", key).is(201);
    append("1", 201);
    JsonObject result =
        send("POST", "/log/erasures", "{'key':'" + key + "','reason':'asked'}").is(200).json();
    assertEquals(1, result.getInt("entries"));
    assertTrue(result.get("skippedPatterns").toString().contains(name + ".*"));
    JsonObject spared = api.get(stream + ".a").is(200).json();
    assertEquals(1, spared.getInt("entries"));
    assertEquals(name + ".*", spared.getString("lockedBy"));
    assertNull(fault(send("DELETE", stream + ".*", ""), 409, "erasure-forbidden"));
  }

  @Test
  void aRetriedErasureLeavesNewerEntriesAlone() {
    append("1", 201);
    String body = "{\"key\":\"" + key + "\",\"reason\":\"asked\"}";
    JsonObject first =
        api.post("/log/erasures", JSON, body, "Idempotency-Key", name).is(200).json();
    String newer = append("2", 201);
    assertEquals(
        first, api.post("/log/erasures", JSON, body, "Idempotency-Key", name).is(200).json());
    api.get(newer).is(200);
  }
}
