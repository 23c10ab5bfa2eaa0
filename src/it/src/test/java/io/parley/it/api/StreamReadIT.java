package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.stream.FeedCursor;
import io.parley.crdt.Origin;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads of the log by stream, key and time, within the caller's rights. */
@Tag(Tier.DEFAULT)
class StreamReadIT extends ApiTest {
  private static final String TEXT = "text/plain";

  private final String root = "read-" + UUID.randomUUID();
  private final String mine = "stream=" + root + ".**";

  private JsonObject append(String stream, String text, String... headers) {
    return api.post("/streams/" + root + "." + stream + "/entries", TEXT, text, headers)
        .is(201)
        .json();
  }

  private static String id(JsonObject entry) {
    return entry.getString("origin") + "/" + entry.getInt("sequence");
  }

  private static List<JsonObject> items(Answer page) {
    return page.is(200).json().getJsonArray("items").getValuesAs(JsonObject.class);
  }

  private static String texts(Answer page) {
    return items(page).stream().map(item -> item.getString("text")).collect(Collectors.joining());
  }

  /** Follows {@code next} to the end of a list. */
  private String listed(String query, String... headers) {
    StringBuilder all = new StringBuilder();
    for (String after = ""; after != null; ) {
      Answer page = api.get("/log/entries?limit=2&" + query + "&after=" + after, headers);
      all.append(texts(page));
      after = page.json().getString("next", null);
    }
    return all.toString();
  }

  /** Each letter is the payload of one entry. */
  private void assertEveryReadSelects(String letters, String query, String... headers) {
    String reversed = new StringBuilder(letters).reverse().toString();
    String origin = "&origin=" + api.get("/status").json().getString("origin");
    assertEquals(letters, texts(api.get("/log/feed?" + query, headers)), query);
    assertEquals(letters, texts(api.post("/log/feed?" + query, TEXT, "", headers)), query);
    assertEquals(letters, listed(query, headers), query);
    assertEquals(letters, listed(query + origin, headers), query);
    assertEquals(reversed, listed(query + "&order=desc", headers), query);
    assertEquals(reversed, listed(query + origin + "&order=desc", headers), query);
    assertEquals(reversed, texts(api.get("/log/latest?" + query, headers)), query);
    for (Answer lag :
        List.of(
            api.get("/log/lag?" + query, headers),
            api.post("/log/lag?" + query, TEXT, "", headers))) {
      assertEquals(letters.length(), lag.is(200).json().getInt("entries"), query);
    }
    for (String route : List.of("feed", "events", "entries", "latest", "lag")) {
      api.call("HEAD", "/log/" + route + "?" + query, null, headers).is(200);
    }
  }

  private BufferedReader events(String query, String... headers) throws Exception {
    HttpResponse<InputStream> response = api.stream("/log/events?" + query, headers);
    assertEquals(200, response.statusCode());
    return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
  }

  /** The fields of the next event that has an id. */
  private static Map<String, String> next(BufferedReader events) {
    return assertTimeoutPreemptively(
        Eventually.DEADLINE,
        () -> {
          Map<String, String> fields = new HashMap<>();
          while (!fields.containsKey("id")) {
            fields.clear();
            for (String line = events.readLine(); !line.isEmpty(); line = events.readLine()) {
              int colon = line.indexOf(':');
              fields.put(line.substring(0, colon), line.substring(colon + 1).strip());
            }
          }
          return fields;
        });
  }

  private static void assertNextEntry(String text, BufferedReader events) {
    Map<String, String> event = next(events);
    while ("skipped".equals(event.get("event"))) {
      event = next(events);
    }
    assertTrue(event.get("data").endsWith("\"text\":\"" + text + "\"}"), event.toString());
  }

  @Test
  void everyReadFiltersByStreamKeyAndTime() {
    String key = root + "%20%C3%A4%2B";
    append("orders.berlin", "a", "Parley-Key", key);
    String b = append("orders.paris", "b").getString("timestamp");
    append("audit", "c", "Parley-Key", key);
    JsonObject d = append("orders.berlin", "d", "Parley-Key", "other");
    append("orders", "e");

    assertEveryReadSelects("abcde", mine);
    assertEveryReadSelects("abd", "stream=" + root + ".orders.*");
    assertEveryReadSelects("ce", "stream=" + root + ".audit&stream=" + root + ".orders");
    assertEveryReadSelects("ac", "key=" + key);
    assertEveryReadSelects("bc", "from=" + b + "&to=" + d.getString("timestamp"));
    assertEveryReadSelects("c", mine + "&key=" + key + "&from=" + b);
    assertEveryReadSelects("", "stream=" + root + ".unknown");
    assertEveryReadSelects("", "from=" + b + "&to=" + b);
    assertEquals("ca", texts(api.get("/log/latest?key=" + key + "&before=" + id(d))));
    assertEquals("ed", texts(api.get("/log/entries?order=desc&limit=2")));

    String rest = mine + "&after=" + api.get("/log/feed?limit=2&" + mine).json().getString("next");
    assertEquals("cde", texts(api.get("/log/feed?" + rest)));
    assertEquals(3, api.get("/log/lag?" + rest).json().getInt("entries"));
  }

  @Test
  void itemsAndPayloadsShowTheAttributes() {
    JsonObject first = append("s", "a", "Parley-Key", "k%C3%A4", "Parley-Id", "one");
    append("s", "b", "Parley-Source", root, "Parley-Source-Sequence", "7");

    List<JsonObject> items = items(api.get("/log/feed?" + mine));
    assertEquals(items, items(api.get("/log/entries?" + mine)));
    assertEquals(
        List.of(root + ".s", "kä", Admin.NAME, "one"),
        Stream.of("stream", "key", "writer", "id").map(items.get(0)::getString).toList());
    assertEquals(root, items.get(1).getString("source"));
    assertEquals(7, items.get(1).getInt("sourceSequence"));
    assertFalse(Stream.of("key", "id", "conflict").anyMatch(items.get(1)::containsKey));

    Answer payload = api.get("/log/entries/" + id(first)).is(200);
    assertEquals(
        List.of(root + ".s", "k%C3%A4", Admin.NAME, "one"),
        Stream.of("Stream", "Key", "Writer", "Id")
            .map(name -> payload.header("Parley-" + name))
            .toList());
  }

  @Test
  void theFeedIsJsonUnlessCloudEventsArePreferred() {
    String batch = "application/cloudevents-batch+json";
    append("s", "a");
    Answer json = api.get("/log/feed?" + mine, "Accept", "*/*");
    assertEquals("a", texts(json));
    assertEquals("Accept", json.header("Vary"));
    Answer events = api.get("/log/feed?" + mine, "Accept", batch + ", */*").is(200);
    assertEquals(batch, events.header("Content-Type"));
    assertTrue(events.text().startsWith("[{"), events::text);
    assertEquals(
        "", texts(api.get("/log/feed?" + mine + "&after=" + events.header("Parley-Next"))));
  }

  @Test
  void aCallerSeesOnlyTheStreamsThatItMayRead() throws Exception {
    String hidden = id(append("salaries", "x", "Parley-Key", root));
    String shown = id(append("orders", "a", "Parley-Key", root));
    String user =
        """
        {"password":"%1$s-secret","roles":["parley-reader"],"rights":{"readStreams":["%1$s.orders"]}}"""
            .formatted(root);
    api.call("PUT", "/users/order-reader", bytes(user), "Content-Type", JSON).is(201);
    String[] login = {Admin.HEADER, Admin.basic("order-reader", root + "-secret")};
    try (BufferedReader restricted = events("stream=", login);
        BufferedReader all = events(mine)) {
      assertEveryReadSelects("a", "stream=", login);
      assertEveryReadSelects("a", "stream=**&key=" + root, login);
      assertEveryReadSelects("", "stream=" + root + ".salaries", login);
      api.get("/log/entries/" + shown, login).is(200);
      for (String path : List.of("/log/entries/" + hidden, "/log/latest?before=" + hidden)) {
        assertFalse(api.get(path, login).is(403).text().contains("salaries"));
        assertNull(api.call("HEAD", path, null, login).is(403).header("Parley-Stream"));
      }

      append("salaries", "y");
      append("orders", "b");
      List.of("x", "a", "y", "b").forEach(text -> assertNextEntry(text, all));
      List.of("a", "b").forEach(text -> assertNextEntry(text, restricted));
    } finally {
      api.call("DELETE", "/users/order-reader", null).is(204);
    }
  }

  @Test
  void anEventStreamResumesAfterWhatItSkipped() throws Exception {
    String end = api.get("/log/latest?limit=1").json().getString("feed");
    String query = "stream=" + root + ".orders&after=" + end;
    try (BufferedReader events = events(query)) {
      api.post("/streams/" + root + ".noise/entries", LINES, "1\n".repeat(256)).is(201);
      Map<String, String> skipped = next(events);
      assertEquals("skipped", skipped.get("event"));
      assertNull(skipped.get("data"));
      assertEquals(0, api.get("/log/lag?after=" + skipped.get("id")).json().getInt("entries"));

      append("orders", "a");
      assertNextEntry("a", events);
      try (BufferedReader resumed = events(query, "Last-Event-ID", skipped.get("id"))) {
        assertNextEntry("a", resumed);
      }
    }
  }

  private void pauseGossip(boolean paused) {
    api.call("PATCH", "/gossip", bytes("{\"paused\":" + paused + "}"), "Content-Type", JSON)
        .is(200);
  }

  @Test
  void anEntryWithAnIdentityWaitsForTheWritesThatTheCursorCovers() throws Exception {
    String end = api.get("/log/latest?limit=1").json().getString("feed");
    String ahead = FeedCursor.encode(FeedCursor.decode(end).with(new Origin("lost", 1), 1));
    // Without rounds, the node cannot find out that nobody has that write.
    pauseGossip(true);
    String feed = "/log/feed?" + mine;
    String next;
    try {
      append("s", "a");
      append("s", "b", "Parley-Id", "b");
      Answer first = api.get(feed + "&after=" + ahead);
      assertEquals("a", texts(first));
      next = first.json().getString("next");
      someAtOnce(
          List.<Runnable>of(
              () -> assertNull(fault(api.get(feed + "&after=" + next), 503, "behind")),
              () -> assertNull(fault(api.post(feed, TEXT, next), 503, "behind")),
              () ->
                  assertNull(
                      fault(
                          api.chunked("POST", feed, new ByteArrayInputStream(bytes(next))),
                          503,
                          "behind")),
              () -> api.call("HEAD", feed + "&after=" + next, null).is(503)),
          Runnable::run);
      assertEquals(
          1, api.get("/log/lag?" + mine + "&after=" + next).is(200).json().getInt("entries"));
    } finally {
      pauseGossip(false);
    }
    Answer page =
        Eventually.eventually(
            "the write counts as lost",
            () -> api.get(feed + "&after=" + next),
            response -> response.status() != 503);
    assertEquals("b", texts(page));
    assertEquals(1, page.json().getJsonObject("lost").getInt("writes"));
    Answer session = api.call("GET", feed, null, "Parley-Cursor", new Origin("lost", 1) + "=1");
    assertTrue(session.is(503).json().getString("detail").contains("no node has 1"));
    assertEquals(List.of(JSON), page.headers().get("content-type"));
  }

  @Test
  void aBadFilterIsRefusedByName() {
    for (String query :
        List.of(
            "stream=a..b",
            "key=" + "k".repeat(513),
            "key=a&key=b",
            "to=today",
            "from=2026-03-01T08:00:00+02:00",
            "from=2026-03-02T00:00:00Z&to=2026-03-01T00:00:00Z")) {
      for (String route : List.of("feed", "events", "entries", "latest", "lag")) {
        String path = "/log/" + route + "?" + query;
        String detail = api.get(path).is(400).json().getString("detail");
        assertTrue(detail.startsWith(query.substring(0, query.indexOf('='))), path + " " + detail);
        api.call("HEAD", path, null).is(400);
      }
      api.post("/log/feed?" + query, TEXT, "").is(400);
      api.post("/log/lag?" + query, TEXT, "").is(400);
    }
    assertTrue(api.get("/log/entries?order=up").is(400).text().contains("asc or desc"));
  }
}
