package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Polls of a group's member, and the group's metrics. */
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class GroupPollIT extends ApiTest {
  private final String name = "poll-" + UUID.randomUUID();
  private final String group = "/groups/" + name;
  private final String member = group + "/members/m";

  @BeforeEach
  void join() {
    api.call(
            "PUT",
            group,
            bytes("{\"streams\":[\"%s\"],\"lease\":\"PT1H\",\"maxTries\":1}".formatted(name)),
            "Content-Type",
            JSON)
        .is(201);
    api.call("PUT", member, null).is(200);
  }

  @AfterEach
  void delete() {
    api.call("DELETE", group, null).is(204);
  }

  private void append(String mediaType, String payload) {
    api.post("/streams/" + name + "/entries", mediaType, payload, "Parley-Key", "k").is(201);
  }

  private Answer poll(String query) {
    return api.call("POST", member + "/poll" + query, null);
  }

  private static List<JsonObject> items(Answer page) {
    return page.is(200).json().getJsonArray("items").getValuesAs(JsonObject.class);
  }

  /** A short poll, which must time out, gives the long one time to begin its wait. */
  private Answer pollDuring(Runnable action) {
    CompletableFuture<Answer> waiting = CompletableFuture.supplyAsync(() -> poll("?wait=PT1M"));
    assertEquals(List.of(), items(poll("?wait=PT0.5S")));
    assertFalse(waiting.isDone());
    action.run();
    // Only the action can end it before the longest wait of 25 s.
    return waiting.orTimeout(20, TimeUnit.SECONDS).join();
  }

  @Test
  void itemsAreThoseOfTheFeed() {
    append(JSON, "{\"a\":1}");
    append("text/plain", "zwölf");
    append("application/octet-stream", "x".repeat(60_000));

    assertEquals(
        items(api.get("/log/feed?stream=" + name)),
        items(poll("")).stream()
            .map(item -> Json.createObjectBuilder(item).remove("partition").remove("ref").build())
            .toList());
    assertTrue(poll("?limit=2").json().getBoolean("more"));
  }

  @Test
  void aWaitEndsWithAnEntryAndWithItsReplay() {
    Answer page = pollDuring(() -> append("text/plain", "one"));
    JsonObject item = items(page).get(0);
    String epoch = "{\"epoch\":" + page.json().get("epoch");
    assertMetric("lag_entries", 1);
    api.post(
            member + "/failures",
            JSON,
            epoch + ",\"error\":\"no\",\"ref\":" + item.get("ref") + "}")
        .is(200);
    api.post(member + "/acks", JSON, epoch + ",\"cursors\":" + page.json().get("cursors") + "}")
        .is(204);
    Map.of(
            "lag_entries",
            0,
            "lag_seconds",
            0,
            "lag_exact",
            1,
            "parked",
            1,
            "members",
            1,
            "checkpoints_total",
            0,
            "checkpoint_mean_seconds",
            0,
            "state_bytes",
            0)
        .forEach(this::assertMetric);
    assertMetric("moves_total", api.get(group).json().getJsonObject("statistics").getInt("moves"));

    Answer again =
        pollDuring(() -> api.post(group + "/parked/replay", JSON, "{\"all\":true}").is(200));

    assertEquals(List.of(Json.createObjectBuilder(item).add("replay", true).build()), items(again));
    assertEquals(List.of(item.get("ref")), again.json().getJsonArray("replayed"));
  }

  private void assertMetric(String metric, int value) {
    String series = "parley_group_%s{group=\"%s\"} ".formatted(metric, name);
    assertEquals(
        List.of(series + value + ".0"),
        api.get("/metrics")
            .is(200)
            .text()
            .lines()
            .filter(line -> line.startsWith(series))
            .toList());
  }

  @Test
  void aWaitEndsWhenMembersChange() {
    assertEquals(
        List.of(),
        items(pollDuring(() -> api.call("PUT", group + "/members/other", null).is(200))));
    assertNull(fault(pollDuring(() -> api.call("DELETE", member, null).is(204)), 409, "not-owner"));
  }

  @Test
  void aNodeThatLacksAnEntryToReplayIsBehind() {
    String body =
        "{\"epoch\":%s,\"cursors\":{},\"replay\":[\"far~0000000000000001~1\"]}"
            .formatted(poll("").json().get("epoch"));

    assertEquals(
        "urn:parley:problem:behind",
        api.post(member + "/poll", JSON, body).json().getString("type"));
  }
}
