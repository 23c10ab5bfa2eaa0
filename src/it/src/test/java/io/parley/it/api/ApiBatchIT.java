package io.parley.it.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.support.Admin;
import io.parley.released.ReleasedClient;
import jakarta.json.JsonObject;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many writes in one request. */
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class ApiBatchIT extends ApiTest {
  /** Keeps these names out of the lists that other classes fetch by this run's prefix. */
  private static final String NAMES = "batch-" + RUN;

  private static final String LINES = "application/x-ndjson";

  private List<JsonObject> write(String... lines) {
    return api.post("/batch?atomic=false", LINES, String.join("\n", lines))
        .is(200)
        .json()
        .getJsonArray("items")
        .getValuesAs(JsonObject.class);
  }

  private static List<Integer> statuses(List<JsonObject> items) {
    return items.stream().map(item -> item.getInt("status")).toList();
  }

  @Test
  void eachLineIsWrittenAndAnsweredAsItWouldBeAlone() {
    String name = NAMES + "b";
    List<JsonObject> items =
        write(
            "{\"op\":\"append\",\"json\":{\"n\": 1.0},\"key\":\"" + name + "\"}",
            "{\"op\":\"append\",\"json\":{\"n\": 1.0},\"key\":\"" + name + "\"}",
            "{\"op\":\"append\",\"text\":\"é\",\"mediaType\":\"text/markdown\"}",
            "{\"op\":\"increment\",\"name\":\"" + name + "\",\"by\":\"5\"}",
            "{\"op\":\"decrement\",\"name\":\"" + name + "\"}",
            "{\"op\":\"raise\",\"name\":\"" + name + "\",\"value\":7}",
            "{\"op\":\"put\",\"name\":\"" + name + "\",\"base64\":\"AAE=\",\"ifNoneMatch\":\"*\"}",
            "{\"op\":\"put\",\"name\":\"" + name + "\",\"text\":\"b\",\"ifNoneMatch\":\"*\"}",
            "{\"op\":\"increment\",\"name\":\"events\"}");
    assertEquals(List.of(201, 201, 201, 200, 200, 200, 200, 412, 409), statuses(items));
    JsonObject first = items.get(0).getJsonObject("body");
    assertEquals(first, items.get(1).getJsonObject("body"), "the same key, the same answer");
    assertEquals(
        "{\"n\": 1.0}",
        api.get("/log/entries/" + first.getString("origin") + "/" + first.getInt("sequence"))
            .is(200)
            .text());
    assertEquals("4", items.get(4).getJsonObject("body").getString("value"));
    assertEquals("7", items.get(5).getJsonObject("body").getString("value"));
    assertTrue(items.get(7).getJsonObject("body").getString("detail").contains(name));
    api.get("/registers/" + name).is(200);
  }

  @Test
  void manyNamesAreReadInOneRequestEachWithItsOwnStatus() {
    String name = NAMES + "r";
    write(
        "{\"op\":\"increment\",\"name\":\"" + name + "\",\"by\":5}",
        "{\"op\":\"put\",\"name\":\"" + name + "\",\"json\":[1, 2]}",
        "{\"op\":\"put\",\"name\":\"" + name + ".large\",\"text\":\"" + "x".repeat(99_000) + "\"}");
    String names =
        "{'registers':['@.large','@.large','@'],'maxima':['@'],'counters':['@']}"
            .replace('\'', '"')
            .replace("@", name);

    List<JsonObject> items =
        api.post("/reads", JSON, names)
            .is(200)
            .json()
            .getJsonArray("items")
            .getValuesAs(JsonObject.class);

    assertEquals(List.of(200, 404, 200, 413, 200), statuses(items));
    assertEquals("5", items.get(0).getJsonObject("body").getString("value"));
    assertEquals("WzEsIDJd", items.get(4).getJsonObject("body").getString("base64"));
    api.post("/reads", JSON, "{}").is(400);
    api.post("/reads", JSON, "{\"counters\":[\"\"]}").is(400);
    api.post("/reads", JSON, "{\"counters\":[" + "\"a\",".repeat(256) + "\"a\"]}").is(400);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/batch", "/batch?atomic=", "/batch?atomic=true"})
  void itIsWrittenAsAWholeOrNotAtAll(String path) {
    String name = NAMES + "a" + path.length();
    String count = "{\"op\":\"increment\",\"name\":\"" + name + "\"}\n";
    String put = "{\"op\":\"put\",\"name\":\"" + name + "\",\"json\":[],\"ifNoneMatch\":\"*\"}\n";
    api.post(path, LINES, count + put + count).is(200);
    String detail = api.post(path, LINES, count + put + count).is(412).json().getString("detail");
    assertTrue(detail.startsWith("line 2: register"), detail);
    assertEquals("2", api.get("/counters/" + name).is(200).json().getString("value"));
  }

  @Test
  void theReleasedClientsCallsDoNotShareARefusal() throws Exception {
    String name = NAMES + "released";
    try (ReleasedClient client =
        new ReleasedClient(URI.create(server.url()), Admin.NAME, Admin.password())) {
      client.increment(name);
      client.create(name);
      someAtOnce(
          IntStream.range(0, 96).boxed().toList(),
          i -> {
            String taken =
                assertThrows(RuntimeException.class, () -> client.create(name)).getMessage();
            assertTrue(taken.contains("exists at this node") && !taken.contains("atomic"), taken);
            client.create(name + i);
            client.increment(name);
          });
      String refusal = assertThrows(RuntimeException.class, () -> client.reset(name)).getMessage();
      assertTrue(refusal.contains("Upgrade the client"), refusal);
      assertEquals(BigInteger.valueOf(97), client.value(name));
    }
  }

  @Test
  void textIsStoredInTheCharsetThatItsMediaTypeSays() {
    String line =
        "{\"op\":\"put\",\"name\":\"%s\",\"text\":\"%s\",\"mediaType\":\"text/plain;charset=%s\"}";
    String name = NAMES + "latin";
    api.post("/batch", LINES, line.formatted(name, "é", "ISO-8859-1")).is(200);
    assertArrayEquals(new byte[] {(byte) 0xe9}, api.get("/registers/" + name).is(200).body());
    api.post("/batch", LINES, line.formatted(name, "€", "ISO-8859-1")).is(400);
    api.post("/batch", LINES, line.formatted(name, "e", "latin-one")).is(400);
    api.post("/batch", LINES, line.formatted(name, "\\ud800", "UTF-8")).is(400);
  }

  @Test
  void aMinimalResponseHasOnlyARegistersStampAndIsRepeatedAsItWasStored() {
    String name = NAMES + "minimal";
    String put = "{\"op\":\"put\",\"name\":\"" + name + "\",\"text\":\"a\"}\n";
    String lines = put + "{\"op\":\"increment\",\"name\":\"" + name + "\"}";
    ApiClient.Answer first =
        api.post(
                "/batch", LINES, lines, "Idempotency-Key", name, "Prefer", "wait=1, return=minimal")
            .is(200);

    List<JsonObject> items = first.json().getJsonArray("items").getValuesAs(JsonObject.class);
    JsonObject written = items.get(0).getJsonObject("body");
    assertEquals(Set.of("stamp"), written.keySet());
    api.call(
            "DELETE",
            "/registers/" + name,
            null,
            "If-Match",
            '"' + written.getString("stamp") + '"')
        .is(200);
    assertEquals("1", items.get(1).getJsonObject("body").getString("value"));
    assertEquals(
        first.text(), api.post("/batch", LINES, lines, "Idempotency-Key", name).is(200).text());
    assertEquals(name, write(put).get(0).getJsonObject("body").getString("name"));
  }

  @Test
  void aKeyStandsForAllAppendsOfABatch() {
    String key = NAMES + "k";
    String lines =
        """
        {"op":"append","json":1}
        {"op":"append","text":"b","mediaType":"text/markdown"}
        """;
    ApiClient.Answer first = api.post("/batch", LINES, lines, "Idempotency-Key", key).is(200);
    List<JsonObject> items = first.json().getJsonArray("items").getValuesAs(JsonObject.class);
    assertEquals(List.of(201, 201), statuses(items));
    for (JsonObject item : items) {
      JsonObject body = item.getJsonObject("body");
      String path = "/log/entries/" + body.getString("origin") + "/" + body.getInt("sequence");
      assertEquals(api.get(path).is(200).header("Parley-Timestamp"), body.getString("timestamp"));
    }
    assertEquals(
        first.text(), api.post("/batch", LINES, lines, "Idempotency-Key", key).is(200).text());
    api.post("/batch", LINES, lines + lines, "Idempotency-Key", key).is(409);
    String count = "{\"op\":\"increment\",\"name\":\"" + key + "\"}";
    api.post("/batch", LINES, lines + count, "Idempotency-Key", key).is(409);
  }

  @Test
  void aLineThatIsNoWriteRefusesAllAndIsNamed() {
    String name = NAMES + "c";
    String good = "{\"op\":\"increment\",\"name\":\"" + name + "\"}\n";
    for (String bad :
        List.of(
            "[]",
            "{\"op\":\"drop\"}",
            "{\"name\":\"x\"}",
            "{\"op\":\"increment\",\"name\":\"x\",\"bye\":1}",
            "{\"op\":\"increment\",\"name\":\"\"}",
            "{\"op\":\"append\"}",
            "{\"op\":\"append\",\"json\":1,\"text\":\"1\"}",
            "{\"op\":\"append\",\"base64\":\"?\"}",
            "{\"op\":\"put\",\"name\":\"x\",\"text\":\"{\",\"mediaType\":\"application/json\"}",
            "{\"op\":\"raise\",\"name\":\"x\"}",
            "{\"op\":\"delete\",\"name\":{}}",
            "{\"op\":")) {
      String detail = api.post("/batch", LINES, good + bad).is(400).json().getString("detail");
      assertTrue(detail.startsWith("line 2: "), bad + ": " + detail);
    }
    api.get("/counters/" + name).is(404);
    api.post("/batch", JSON, good).is(415);
    api.post("/batch?atomic=yes", LINES, good).is(400);
    api.post("/batch", LINES, "").is(400);
  }
}
