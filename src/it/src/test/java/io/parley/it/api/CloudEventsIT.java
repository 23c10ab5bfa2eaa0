package io.parley.it.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cloudevents.CloudEvent;
import io.cloudevents.jackson.JsonFormat;
import io.parley.api.cloudevents.SdkRequest;
import io.parley.api.stream.FeedCursor;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The official SDK writes the requests and reads the feed. */
@Tag(Tier.DEFAULT)
class CloudEventsIT extends ApiTest {
  private static final String BATCH = "application/cloudevents-batch+json";
  private static final CloudEvent ONE =
      SdkRequest.event("1").withData("text/plain", bytes("one")).build();
  private static final CloudEvent TWO = SdkRequest.event("2").build();

  private final String stream = "events-" + UUID.randomUUID();
  private final String path = "/streams/" + stream + "/events";
  private final String feed = "/log/feed?stream=" + stream;

  private Answer send(String to, SdkRequest request, String... more) {
    List<String> headers = new ArrayList<>(List.of(more));
    request.headers().forEach((name, value) -> headers.addAll(List.of(name, value)));
    return api.call("POST", to, request.body(), headers.toArray(String[]::new));
  }

  private static List<CloudEvent> events(Answer page) throws IOException {
    assertEquals(BATCH, page.is(200).header("Content-Type"));
    return SdkRequest.readBatch(page.body());
  }

  private static void assertProblem(int status, String part, Answer answer) {
    assertTrue(answer.is(status).json().getString("detail").contains(part), answer.text());
  }

  @Test
  void anEventCountsOnceInAnyModeAndIsReadBack() throws IOException {
    List<CloudEvent> events = SdkRequest.samples();
    for (CloudEvent event : events) {
      Answer first = send(path, SdkRequest.binary(event)).is(201);
      Answer repeat = send(path, SdkRequest.structured(event)).is(200);
      assertFalse(first.json().containsKey("warning"));
      assertTrue(repeat.json().getBoolean("duplicate"));
      assertEquals(first.json().get("sequence"), repeat.json().get("sequence"));
    }
    assertEquals(
        events.size(), send(path, SdkRequest.batch(events)).is(200).json().getInt("duplicates"));
    assertEquals(events, events(api.get(feed, "Accept", BATCH)));
    assertEquals(events.subList(0, 1), events(api.get(feed + "&key=customer-42", "Accept", BATCH)));
  }

  @Test
  void aBatchIsWrittenWholeOrNotAtAll() throws IOException {
    assertEquals(0, send(path, SdkRequest.batch(List.of())).is(200).json().getInt("count"));
    send(path, SdkRequest.structured(ONE)).is(201);
    assertProblem(
        409,
        "\"1\" of source \"/shop\"",
        send(path, SdkRequest.batch(List.of(TWO, SdkRequest.event("1").build()))));
    // The SDK builds no event with an empty subject.
    SdkRequest valid =
        SdkRequest.batch(List.of(TWO, SdkRequest.event("3").withSubject("cut").build()));
    byte[] invalid = new String(valid.body(), UTF_8).replace("\"cut\"", "\"\"").getBytes(UTF_8);
    assertProblem(400, "event 2: subject", send(path, new SdkRequest(valid.headers(), invalid)));
    JsonObject result = send(path, SdkRequest.batch(List.of(ONE, TWO, TWO))).is(201).json();
    assertEquals(
        List.of(true, false, true),
        result
            .getJsonArray("items")
            .getValuesAs(item -> item.asJsonObject().getBoolean("duplicate")));
    assertEquals(1, result.getInt("count"));
    assertEquals(List.of(ONE, TWO), events(api.get(feed, "Accept", BATCH)));
  }

  @Test
  void theFeedPagesByAHeaderAndWrapsOtherEntries() throws IOException {
    send(path, SdkRequest.structured(ONE)).is(201);
    String line =
        """
        [{"op":"append","stream":"%s","mediaType":"%s","base64":"eyJpZCI6N30="}]"""
            .formatted(stream, JsonFormat.CONTENT_TYPE);
    api.post("/batch?atomic=true", JSON, line).is(200);
    Answer first = api.get(feed + "&limit=1", "Accept", BATCH);
    assertEquals(List.of(ONE), events(first));
    assertEquals("true", first.header("Parley-More"));
    Answer second =
        api.post(feed, "text/plain", first.header("Parley-Next"), "Accept", BATCH + ", */*");
    assertEquals(stream, events(second).get(0).getType());
    assertArrayEquals(bytes("{\"id\":7}"), events(second).get(0).getData().toBytes());
    assertEquals("false", second.header("Parley-More"));
    assertEquals(
        List.of(),
        events(api.get(feed + "&after=" + second.header("Parley-Next"), "Accept", BATCH)));
    assertEquals(2, api.get(feed, "Accept", "*/*").is(200).json().getJsonArray("items").size());
  }

  @Test
  void theLongestCursorFitsItsHeader() throws IOException {
    Map<Origin, Long> versions = new HashMap<>();
    for (int i = 0; i < 290; i++) {
      versions.put(new Origin("other", i), 1L);
    }
    String cursor = FeedCursor.encode(VersionVector.of(versions));
    assertTrue(
        api.post(feed, "text/plain", cursor, "Accept", BATCH).is(200).header("Parley-Next").length()
            >= cursor.length());
    for (int i = 0; i < 100; i++) {
      versions.put(new Origin("third", i), 1L);
    }
    assertProblem(
        406,
        "Parley-Next",
        api.post(
            feed, "text/plain", FeedCursor.encode(VersionVector.of(versions)), "Accept", BATCH));
  }

  @Test
  void otherRoutesSayThatTheyDoNotStoreTheHeaders() {
    // With a final slash, a request goes through JAX-RS.
    for (String end : List.of("/entries", "/entries/")) {
      for (String name : List.of(stream, "default")) {
        assertProblem(
            400,
            "/streams/" + name + "/events",
            send("/streams/" + name + end, SdkRequest.binary(ONE)));
        assertProblem(
            400,
            "/streams/" + name + "/events",
            send("/streams/" + name + end, SdkRequest.structured(ONE)));
      }
      assertProblem(400, "/streams/default/events", send("/log" + end, SdkRequest.binary(ONE)));
    }
    api.get("/streams/" + stream).is(404);
  }

  @Test
  void badRequestsWriteNothing() {
    SdkRequest request = SdkRequest.binary(ONE);
    assertProblem(400, "ce-id: got 2", send(path, request, "CE-ID", "2"));
    assertProblem(400, "ce-time: got", send(path, request, "Ce-Time", "yesterday"));
    // Payara reports a header's name in lower case.
    assertProblem(400, "parley-key", send(path, request, "parley-key", "k"));
    assertProblem(400, "stream: got", send("/streams/a..b/events", request));
    assertProblem(
        413, "parley.max-value", send(path, new SdkRequest(request.headers(), new byte[200_000])));
    assertProblem(415, BATCH, api.post(path, "application/cloudevents+xml", "<event/>"));
    api.get("/streams/" + stream).is(404);
  }

  @Test
  @Tag(Tier.FULL)
  void rightsTheWriterAndLevelsApply() throws IOException {
    String user =
        """
        {"password":"%s","roles":["parley-writer"],"rights":{"appendStreams":["%s"]}}"""
            .formatted(stream, stream);
    api.call("PUT", "/users/event-producer", bytes(user), "Content-Type", JSON).is(201);
    try {
      String login = Admin.basic("event-producer", stream);
      send("/streams/salaries/events", SdkRequest.binary(ONE), Admin.HEADER, login).is(403);
      send(
              path,
              SdkRequest.binary(ONE),
              Admin.HEADER,
              login,
              "Parley-Nodes",
              "2",
              "Prefer",
              "wait=1")
          .is(202);
      assertEquals(List.of(), events(api.get(feed, "Accept", BATCH, Admin.HEADER, login)));
      assertEquals(
          "event-producer",
          api.get(feed).json().getJsonArray("items").getJsonObject(0).getString("writer"));
    } finally {
      api.call("DELETE", "/users/event-producer", null).is(204);
    }
  }

  @Test
  void aWebhookSenderGetsConsentAndDelivers() {
    String sender = "emitter.example.com";
    Answer consent = api.call("OPTIONS", path, null, "WebHook-Request-Origin", sender).is(200);
    assertEquals(sender, consent.header("WebHook-Allowed-Origin"));
    assertEquals("*", consent.header("WebHook-Allowed-Rate"));
    assertTrue(consent.header("Allow").contains("POST"));
    send(path, SdkRequest.structured(ONE), "Origin", "https://" + sender).is(403);
    send(path, SdkRequest.structured(ONE), "Origin", sender).is(201);
  }

  @Test
  void onlyKnativeGetsNoBody() {
    Answer first = send(path, SdkRequest.binary(ONE), "Prefer", "reply", "ce-traceparent", "a");
    assertEquals("", first.is(201).text());
    assertTrue(first.header("Location").contains("/log/entries/"));
    Answer retry = send(path, SdkRequest.binary(ONE), "Prefer", "reply", "ce-traceparent", "b");
    assertEquals("", retry.is(200).text());
    assertTrue(send(path, SdkRequest.binary(ONE)).is(200).json().getBoolean("duplicate"));
  }

  @Test
  void noRouteAppendsWhatTheHardLimitWouldDropAtOnce() throws IOException {
    String entries = "/streams/" + stream + "/entries";
    byte[] policy = bytes("{\"hardLimit\":{\"bytes\":1000,\"entries\":1}}");
    api.call("PATCH", "/streams/" + stream, policy, "Content-Type", JSON).is(200);
    CloudEvent large = SdkRequest.event("3").withData("text/plain", new byte[2002]).build();
    assertProblem(413, "hardLimit", send(path, SdkRequest.structured(large)));
    assertProblem(413, "hardLimit", send(path, SdkRequest.batch(List.of(ONE, TWO))));
    assertProblem(413, "hardLimit", api.post(entries, "text/plain", "x".repeat(2002)));
    assertProblem(413, "hardLimit", api.post(entries, "application/x-ndjson", "1\n2\n"));
    api.post(entries, "text/plain", "x".repeat(1000)).is(201);
  }
}
