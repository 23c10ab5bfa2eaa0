package io.parley.it.api;

import static io.parley.text.Utf8.BOM;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.server.ServerSetup;
import jakarta.json.JsonObject;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests as people type them, and bodies as their tools save them. */
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class ApiInputIT extends ApiTest {
  private static final String NAMES = "input-" + RUN;
  private static final String APPEND = "{\"op\":\"append\",\"json\":{\"n\": 1.0}}";

  private static void assertDetail(String expected, Answer response) {
    String detail = response.json().getString("detail");
    assertTrue(detail.contains(expected), detail);
  }

  private Answer entry(JsonObject appended, String sequence) {
    return api.get("/log/entries/" + appended.getString("origin") + "/" + appended.getInt(sequence))
        .is(200);
  }

  private static List<JsonObject> items(Answer response) {
    return response.is(200).json().getJsonArray("items").getValuesAs(JsonObject.class);
  }

  @Test
  void jsonLinesAreSplitUnderEveryMediaType() {
    for (String subtype :
        List.of(
            "x-ndjson",
            "ndjson",
            "jsonl",
            "jsonlines",
            "x-jsonlines",
            "json-seq",
            "JSONL; charset=utf-8")) {
      for (String form : List.of("@\n@\n", BOM + "@\r\n \r\n@\r\n\r\n", "\036@\n\036@\n")) {
        String type = "application/" + subtype;
        JsonObject appended =
            api.post("/log/entries", type, form.replace("@", "{\"n\":1}")).is(201).json();
        assertEquals(2, appended.getInt("count"), type);
        assertEquals("{\"n\":1}", entry(appended, "first").text());
        assertEquals(2, items(api.post("/batch", type, form.replace("@", APPEND))).size());
      }
    }
  }

  @Test
  void jsonLosesItsByteOrderMarkAndOpaquePayloadsKeepEveryByte() {
    Answer counted = api.post("/counters/" + NAMES + "/increments", JSON, BOM + "{\"by\":5}\r\n");
    assertEquals("5", counted.is(200).json().getString("value"));
    assertEquals(
        "[1,2]",
        entry(api.post("/log/entries", JSON, BOM + "[1,2]").is(201).json(), "sequence").text());
    String saved = BOM + "1 \r\n\r\n";
    for (String type : List.of("text/plain", "application/octet-stream")) {
      assertArrayEquals(
          bytes(saved),
          entry(api.post("/log/entries", type, saved).is(201).json(), "sequence").body());
    }
    api.call("PUT", "/registers/" + NAMES, bytes(saved), "Content-Type", JSON).is(200);
    assertArrayEquals(bytes(saved), api.get("/registers/" + NAMES).is(200).body());
  }

  @Test
  void anArrayIsABatchAndCanBeRetried() {
    String array =
        BOM
            + "[\r\n  "
            + APPEND
            + ",\r\n  {\"op\": \"increment\",\r\n \"name\": \""
            + NAMES
            + "a\"}\r\n]";
    List<JsonObject> items = items(api.post("/batch", JSON, array, "Idempotency-Key", NAMES));
    assertEquals("{\"n\": 1.0}", entry(items.get(0).getJsonObject("body"), "sequence").text());
    assertEquals("1", items.get(1).getJsonObject("body").getString("value"));
    assertEquals(items, items(api.post("/batch", JSON, array, "Idempotency-Key", NAMES)));
  }

  @Test
  void aFailedBatchNamesTheLineOrItemAndWritesNothing() {
    long before = entries();
    String conflict = "{\"op\":\"increment\",\"name\":\"events\"}";
    assertDetail("line 4: op", api.post("/batch", LINES, "\n" + APPEND + "\n\n{}").is(400));
    assertDetail("item 2: op", api.post("/batch", JSON, "[" + APPEND + ",{}]").is(400));
    assertDetail(
        "line 3: ", api.post("/batch?atomic=True", LINES, APPEND + "\n\n" + conflict).is(409));
    assertDetail(
        "item 2: ",
        api.post(
                "/batch?atomic=TRUE",
                JSON,
                "[" + APPEND + "," + conflict + "]",
                "Idempotency-Key",
                NAMES + "k")
            .is(409));
    api.post("/batch?atomic", LINES, APPEND).is(400);
    assertEquals(before, entries());
  }

  @Test
  void aBatchDeletesOnlyRegisters() {
    String counter = "/counters/" + NAMES + "d";
    api.post(counter + "/increments", JSON, "\n").is(200);
    api.post("/batch", LINES, "{\"op\":\"delete\",\"name\":\"" + NAMES + "d\"}").is(200);
    assertEquals("1", api.get(counter).is(200).json().getString("value"));
  }

  @Test
  void malformedBodiesSayWhatWasFoundAndWhere() {
    for (String path : List.of("/log/entries", "/batch", "/counters/" + NAMES + "/increments")) {
      Map.of(
              "{\"by\":NaN}",
              "NaN at line 1, column 7",
              "{\"by\":1,\n}",
              "a trailing comma at line 1, column 8",
              "{\n // one\n}",
              "a comment at line 2, column 2",
              "{}\n{}\n",
              "a second value at line 2, column 1")
          .forEach((body, found) -> assertDetail(found, api.post(path, JSON, body).is(400)));
      byte[] utf16 = (BOM + "{}\r\n").getBytes(StandardCharsets.UTF_16LE);
      assertDetail(
          "not UTF-8, perhaps UTF-16", api.call("POST", path, utf16, "Content-Type", JSON).is(400));
    }
    assertDetail("got nothing", api.post("/log/entries", JSON, "").is(400));
  }

  @Test
  void anEmptyParameterIsAbsent() {
    api.post("/batch?atomic=", LINES, APPEND + "\n" + APPEND).is(200);
    for (String list :
        List.of("/log/entries", "/log/feed", "/counters", "/registers", "/peers", "/checkpoints")) {
      assertEquals(
          items(api.get(list)).size(), items(api.get(list + "?after=&limit=")).size(), list);
    }
    List<JsonObject> first = items(api.get("/log/feed?limit=1"));
    assertEquals(first, items(api.get("/log/feed?after=&limit=1")));
    assertEquals(first, items(api.post("/log/feed?limit=1", "text/plain", BOM + "\r\n")));
    api.get("/checkpoints?status=").is(200);
  }

  @Test
  void aLevelTakesAnyLetterCase() {
    for (String level : List.of("ALL", "Majority")) {
      // Other tests may have registered peers, so the level need not be reached.
      Answer response =
          api.post("/log/entries", JSON, "1", "Parley-Nodes", level, "Prefer", "Wait=1");
      assertEquals("n1", response.header("Parley-Nodes"), response.text());
    }
  }

  @Test
  void durationsTakeUnits() {
    String before = api.get("/checkpoints/policy").is(200).json().getString("timeout");
    try {
      assertEquals("PT10M", setTimeout("10m"));
      assertEquals("PT30S", setTimeout("30s"));
    } finally {
      setTimeout(before);
    }
  }

  private String setTimeout(String timeout) {
    return api.call(
            "PATCH",
            "/checkpoints/policy",
            bytes("{\"timeout\":\"" + timeout + "\"}"),
            "Content-Type",
            JSON)
        .is(200)
        .json()
        .getString("timeout");
  }

  @Test
  void aBareSlashInANameGetsAdviceThatWorks() {
    assertDetail("%2F", api.call("PUT", "/registers/" + NAMES + "/db/url", bytes("x")).is(404));
    assertDetail("%2F", api.post("/counters/a/b/increments", JSON, "{}").is(404));
    Answer put = api.call("PUT", "/registers/" + NAMES + "%2Fdb%2Furl", bytes("x")).is(200);
    assertEquals(NAMES + "/db/url", put.json().getString("name"));
  }

  @Test
  void streamsTellProxiesNotToBuffer() throws Exception {
    for (String path :
        List.of(
            "/log/events?after=",
            "/watch?maxima=&synced=true",
            "/watch?counters=&after=&synced=True")) {
      HttpResponse<InputStream> stream = api.stream(path);
      stream.body().close();
      assertEquals(200, stream.statusCode());
      assertEquals(List.of("no-cache, no-transform"), stream.headers().allValues("Cache-Control"));
      assertEquals(List.of("no"), stream.headers().allValues("X-Accel-Buffering"));
    }
  }

  /** The server's own parsers refuse text with a plain IllegalArgumentException. */
  @Test
  void headersThatTheServerParsesNeverCauseA500() throws Exception {
    String[][] headers = {
      {"Content-Type", "text/plain;"},
      {"Content-Type", "text/plain;;a=b"},
      {"Content-Type", "text/plain;a=b;a=c"},
      {"Content-Type", "text/plain;charset=unknown"},
      {"Content-Type", "text/plain;charset=\"a b\""},
      {"Content-Type", "text/plain;a=\"\";b=\";=,\""},
      {"Content-Type", "a!#$%&/b^`|~"},
      {"Accept-Language", "x;q=y"},
      {"Accept-Encoding", "x;q=y"},
      {"Cookie", "$Version=x; =;"},
      {"If-Modified-Since", "x"}
    };
    List<String> failed = new ArrayList<>();
    for (String[] header : headers) {
      String path = "/registers/odd-headers";
      for (var response :
          List.of(api.call("PUT", path, new byte[] {'a'}, header), api.get(path, header))) {
        if (response.status() >= 500) {
          failed.add(String.join(": ", header) + " " + response.text());
        }
      }
    }
    assertEquals(List.of(), failed);
    // Payara's router responds to this with 500 without asking the application.
    if (ServerSetup.tested().product().equals("wildfly")) {
      api.get("/registers/odd-headers", "Content-Type", "text/plain;q=x").is(400);
    }
  }
}
