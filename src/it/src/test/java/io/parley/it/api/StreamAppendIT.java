package io.parley.it.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import jakarta.json.JsonObject;
import java.net.URLEncoder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Appends with streams, keys and identities, and the totals of streams and sources. */
@Tag(Tier.DEFAULT)
class StreamAppendIT extends ApiTest {
  private static final String KEY = "Parley-Key";
  private static final String ID = "Parley-Id";
  private static final String SOURCE = "Parley-Source";
  private static final String SEQUENCE = "Parley-Source-Sequence";

  private final String name = "s" + UUID.randomUUID();
  private final String path = "/streams/" + name + "/entries";

  private JsonObject read(String resource) {
    return api.get(resource).is(200).json();
  }

  private static List<JsonObject> items(JsonObject page) {
    return page.getJsonArray("items").getValuesAs(JsonObject.class);
  }

  private static List<String> texts(JsonObject page, String field) {
    return items(page).stream().map(item -> item.getString(field)).toList();
  }

  private static String line(String fields) {
    return ("{'op':'append','json':1," + fields + "}\n").replace('\'', '"');
  }

  private static void assertInvalid(String start, Answer response) {
    assertNull(fault(response, 400, "invalid-request"));
    assertTrue(response.json().getString("detail").startsWith(start), response.text());
  }

  @Test
  void anIdCountsOnceAndOtherContentConflicts() {
    JsonObject before = read("/stats").getJsonObject("log");
    Answer first = api.post(path, JSON, "12", ID, "a", KEY, "Zo%C3%AB+1").is(201);
    assertEquals(name, first.json().getString("stream"));
    assertFalse(first.json().getBoolean("duplicate"));
    // The second spelling goes through JAX-RS.
    for (String spelling : List.of(path, path.replace("-", "%2D"))) {
      Answer again =
          api.post(spelling, JSON, "12", ID, "%61", KEY, "Zo%C3%AB+1", "Parley-Nodes", "1").is(200);
      assertEquals(first.text().replace("false", "true"), again.text());
      assertEquals(first.header("Location"), again.header("Location"));
      assertEquals(read("/status").getString("node"), again.header("Parley-Nodes"));
    }
    assertNull(fault(api.post(path, JSON, "13", ID, "a"), 409, "merge-conflict"));

    JsonObject after = read("/stats").getJsonObject("log");
    Map.of("accepted", 1, "duplicates", 2, "conflicts", 1, "streams", 1)
        .forEach(
            (field, more) -> assertEquals(before.getInt(field) + more, after.getInt(field), field));
    String metrics = api.get("/metrics").is(200).text();
    assertTrue(metrics.contains("parley_appends_duplicates_total " + after.getInt("duplicates")));
    assertTrue(metrics.contains("parley_stream_bytes{stream=\""), metrics);
    JsonObject stored = read("/log/entries?stream=" + name);
    assertEquals(List.of("Zoë+1"), texts(stored, "key"));
    assertEquals(
        List.of(read("/").getJsonObject("caller").getString("name")), texts(stored, "writer"));
    assertTrue(read("/status").getJsonArray("features").toString().contains("\"streams\""));
  }

  @Test
  void anEventIsCorrectedListedAndErased() {
    String corrections = "/streams/" + name + "/corrections";
    JsonObject event = api.post(path, JSON, "91", ID, "a").is(201).json();
    String replace = "{\"id\":\"a\",\"reason\":\"typo\",\"json\":19.00}";
    Answer dryRun =
        api.post(corrections + "?dryRun=true", "application/x-ndjson", replace + "\n" + replace);
    assertEquals(List.of("replaced", "unchanged"), texts(dryRun.is(200).json(), "outcome"));
    Answer replaced = api.post(corrections, JSON, replace, "Parley-Nodes", "1").is(201);
    assertEquals(read("/status").getString("node"), replaced.header("Parley-Nodes"));
    assertEquals("typo", api.post(corrections, JSON, replace).is(200).json().getString("reason"));
    assertNull(
        fault(api.post(corrections, JSON, replace.replace("\"a\"", "\"b\"")), 404, "unknown-name"));
    assertEquals("19.00", items(read(corrections)).get(0).get("json").toString());
    for (String list : List.of("/log/feed", "/log/entries", "/log/latest")) {
      assertEquals(1, items(read(list + "?stream=" + name)).size(), list);
      assertEquals(2, items(read(list + "?corrections=true&stream=" + name)).size(), list);
    }
    assertTrue(api.get("/metrics").is(200).text().contains("parley_corrections_total "));

    api.call(
            "DELETE",
            "/log/entries/%s/%s/payload?reason=asked"
                .formatted(event.getString("origin"), event.get("sequence")),
            null)
        .is(200);
    assertTrue(items(read(corrections)).get(0).containsKey("erased"));
    assertTrue(api.post(path, JSON, "91", ID, "a").is(200).json().getBoolean("erased"));
  }

  @Test
  void concurrentRetriesMakeOneEntryAndAnIdempotencyKeyKeepsItsResponse() {
    long before = entries();
    someAtOnce(
        Collections.nCopies(32, name),
        id ->
            assertEquals(
                "default", api.post("/log/entries", JSON, "1", ID, id).json().getString("stream")));
    assertEquals(before + 1, entries());
    String[] both = {ID, name, "Idempotency-Key", name};
    assertEquals(
        api.post(path, JSON, "1", both).is(201).text(),
        api.post(path, JSON, "1", both).is(201).text());
  }

  @Test
  void aSourceFillsItsGapsAndKnownLinesAreSkipped() {
    String source = "https://shop.example/" + name + "?a=1";
    String progress = "/sources/" + URLEncoder.encode(source, UTF_8);
    assertEquals("0", read(progress).getString("highWater"));
    api.post(path, JSON, "5", SOURCE, source, SEQUENCE, "5").is(201);
    assertEquals(source, read(progress).getString("source"));
    assertEquals("0", read(progress).getString("highWater"));
    assertEquals("[{\"from\":\"1\",\"to\":\"4\"}]", read(progress).get("gaps").toString());

    JsonObject some =
        api.post(path, LINES, "1\n2\n3\n4\n5\n6", SOURCE, source, SEQUENCE, "1").is(201).json();
    assertEquals(
        List.of(5, 1, 4),
        List.of(
            some.getInt("count"),
            some.getInt("duplicates"),
            some.getInt("last") - some.getInt("first")));
    assertEquals(List.of(), read(progress).getJsonArray("gaps"));
    JsonObject none = api.post(path, LINES, "2\n3", SOURCE, source, SEQUENCE, "2").is(200).json();
    assertEquals(List.of(0, 2), List.of(none.getInt("count"), none.getInt("duplicates")));
    api.post("/log/entries", JSON, "5", SOURCE, source, SEQUENCE, "5").is(409);

    String max = Long.toString(Long.MAX_VALUE);
    api.post(path, JSON, "7", SOURCE, source, SEQUENCE, max).is(201);
    assertEquals("6", read(progress).getString("highWater"));
    assertEquals(max, read(progress).getString("highest"));
  }

  @Test
  void linesDeriveTheirIds() {
    api.post(path, LINES, "1\n1", ID, "file").is(201);
    api.post(path, LINES, "1\n1\n2", ID, "file").is(201);
    assertEquals(
        List.of("file#1", "file#2", "file#3"), texts(read("/log/entries?stream=" + name), "id"));
  }

  @Test
  void eachLineOfABatchHasItsOwnOutcome() {
    String id = "'stream':'" + name + "','id':'a'";
    String body =
        line(id)
            + line(id)
            + line(id + ",'entryKey':'k'")
            + line("'source':'" + name + "','sourceSequence':1");
    api.post("/batch?atomic=true", LINES, body).is(409);
    api.get("/streams/" + name).is(404);
    Answer first = api.post("/batch?atomic=false", LINES, body, "Idempotency-Key", name).is(200);
    assertEquals(List.of(201, 200, 409, 201), statuses(first));
    assertEquals(
        first.text(), api.post("/batch?atomic=false", LINES, body, "Idempotency-Key", name).text());
    assertEquals(
        List.of(200, 200, 409, 200), statuses(api.post("/batch?atomic=false", LINES, body)));
  }

  private static List<Integer> statuses(Answer batch) {
    return items(batch.json()).stream().map(item -> item.getInt("status")).toList();
  }

  @Test
  void streamsAreListedByPatternInPages() {
    for (String suffix : List.of(".c", ".a.deep", ".b", ".a")) {
      api.post("/streams/" + name + suffix + "/entries", JSON, "12").is(201);
    }
    JsonObject last = api.post("/streams/" + name + ".a/entries", JSON, "345").is(201).json();
    String list = "/streams?limit=2&stream=" + name + ".*";
    JsonObject page = read(list);
    assertEquals(List.of(name + ".a", name + ".b"), texts(page, "name"));
    JsonObject rest = read(list + "&after=" + page.getString("next"));
    assertEquals(List.of(name + ".c"), texts(rest, "name"));
    assertFalse(rest.containsKey("next"));
    JsonObject one = read("/streams/" + name + ".a");
    assertEquals(items(page).get(0), one);
    assertEquals(List.of(2, 5), List.of(one.getInt("entries"), one.getInt("bytes")));
    assertEquals(last.get("timestamp"), one.get("lastWrite"));
    assertTrue(read("/").getJsonObject("paths").containsKey("streams"));
  }

  @Test
  void badNamesAndQueriesAreNamed() {
    long before = entries();
    for (String bad :
        List.of("a..b", ".a", "a.", "a.*", "a%20b", "a%2Fb", "%C3%BC", "a".repeat(129))) {
      assertInvalid("stream: ", api.post("/streams/" + bad + "/entries", JSON, "1"));
      if (!bad.contains("*")) {
        assertInvalid("stream: ", api.get("/streams/" + bad));
      }
    }
    assertNull(fault(api.get("/streams/a.*"), 404, "unknown-name"));
    assertInvalid("stream: ", api.get("/streams?stream=**.a"));
    assertInvalid("limit: ", api.get("/streams?limit=0"));
    assertInvalid("after: ", api.get("/streams?after=x"));
    assertInvalid("source: ", api.get("/sources/" + "a".repeat(513)));
    assertInvalid("query parameter", api.post(path + "?key=a", JSON, "1"));
    assertEquals(before, entries());
  }

  @Test
  void badHeadersAreNamed() {
    long before = entries();
    for (String header : List.of(KEY, ID, SOURCE)) {
      for (String bad : List.of("", "100%", "%FF", "a%0Ab", "a".repeat(513))) {
        assertInvalid(header + ": ", api.post(path, JSON, "1", header, bad));
      }
      assertInvalid(header + ": ", api.post(path, JSON, "1", header, "a", header, "b"));
      assertInvalid("header: ", api.post("/batch", LINES, line("'id':'a'"), header, "a"));
    }
    for (String bad :
        List.of(
            "",
            "0",
            "-1",
            "1.5",
            "x",
            "9223372036854775807",
            "9223372036854775808",
            "9".repeat(20))) {
      assertInvalid(SEQUENCE + ": ", api.post(path, LINES, "1\n2", SOURCE, name, SEQUENCE, bad));
    }
    assertInvalid(SEQUENCE + ": ", api.post(path, JSON, "1", SOURCE, name));
    assertInvalid(SOURCE + ": ", api.post(path, JSON, "1", SEQUENCE, "1"));
    assertInvalid(SEQUENCE + ": ", api.post(path, JSON, "1", ID, "a", SOURCE, name, SEQUENCE, "1"));
    assertInvalid(ID, api.post(path, LINES, "1", ID, "a".repeat(512)));
    assertEquals(before, entries());
  }

  @Test
  void aBadFieldRefusesTheWholeBatch() {
    long before = entries();
    Map.of(
            "'stream':'a b'",
            "stream",
            "'stream':1",
            "stream",
            "'entryKey':''",
            "entryKey",
            "'id':1",
            "id",
            "'source':'s'",
            "sourceSequence",
            "'sourceSequence':1",
            "source",
            "'source':'s','sourceSequence':0",
            "sourceSequence",
            "'id':'a','source':'s','sourceSequence':1",
            "sourceSequence")
        .forEach(
            (fields, field) ->
                assertInvalid(
                    "line 2: " + field + ": ",
                    api.post("/batch", LINES, line("'entryKey':'k'") + line(fields))));
    assertEquals(before, entries());
  }
}
