package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.local.Call;
import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.StateHasher;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StateRoutesTest {
  private static final String P = "groups/g/partitions/0/";
  private static final byte[] FIRST = random(1, 3 * Chunk.SIZE + 5);
  private static final byte[] SECOND = random(2, 10);
  private static final List<String> ALL = List.of("n1", "n2", "n3");

  private final MemoryNodes nodes = new MemoryNodes(ALL);
  private String epoch;

  @BeforeEach
  void join() {
    call("n1", "PUT", "groups/g", "{'streams':['orders'],'partitions':2,'lease':'PT1H'}");
    epoch = call("n1", "PUT", "groups/g/members/m", "").getString("epoch");
  }

  private byte[] send(String node, String method, String path, byte[] body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(MemoryNodes.address(node) + "/parley/api/v1/" + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    return assertDoesNotThrow(() -> nodes.serve(new Call(request, body))).body();
  }

  private static JsonObject json(byte[] body) {
    try (var reader = Json.createReader(new ByteArrayInputStream(body))) {
      return reader.readObject();
    }
  }

  private JsonObject call(String node, String method, String path, String body) {
    return json(send(node, method, path, body.replace('\'', '"').getBytes(UTF_8)));
  }

  private byte[] get(String node, String path) {
    return send(node, "GET", P + path, new byte[0]);
  }

  private JsonObject upload(String query, byte[] body) {
    return json(send("n1", "POST", P + "states" + query, body));
  }

  private String unit(String states) {
    return "{'epoch':'%s','member':'m','cursor':'AQ','states':[%s]}".formatted(epoch, states);
  }

  private static String named(JsonObject upload) {
    return Json.createObjectBuilder(upload).add("name", "s").build().toString();
  }

  private JsonObject checkpoint(String unit) {
    return call("n1", "POST", P + "checkpoints", unit);
  }

  private JsonObject store(byte[] state) {
    return checkpoint(unit(named(upload("", state))));
  }

  private static String root(byte[] state) {
    StateHasher hasher = new StateHasher(chunk -> {});
    hasher.update(state);
    return hasher.head().root().hex();
  }

  private static byte[] random(int seed, int size) {
    byte[] bytes = new byte[size];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private static void assertProblem(String type, String detail, JsonObject problem) {
    assertEquals("urn:parley:problem:" + type, problem.getString("type", ""), problem::toString);
    assertTrue(problem.getString("detail").contains(detail), problem::toString);
  }

  @Test
  void bytesFollowSplitsAndHeals() {
    assertEquals("none", json(get("n2", "restore")).getString("result"));
    JsonObject first = store(FIRST);
    nodes.split(List.of(Set.of("n1")));
    JsonObject second = store(SECOND);
    assertEquals(first, json(get("n2", "restore")).get("checkpoint"));
    assertArrayEquals(FIRST, get("n2", "states/s"));

    nodes.split(List.of());
    nodes.split(List.of(Set.of("n3")));
    assertEquals(List.of(second, first), json(get("n3", "checkpoints")).get("items"));
    assertArrayEquals(SECOND, get("n3", "states/s"));
    assertArrayEquals(FIRST, get("n3", "states/s?root=" + root(FIRST)));
  }

  @Test
  void aRestoreRepairsOrFallsBackAndSaysSo() {
    JsonObject first = store(FIRST);
    byte[] longer = Arrays.copyOf(FIRST, FIRST.length + 1);
    JsonObject second = store(longer);
    nodes.damageCheckpoint("g", 0, List.of("n2"));
    assertEquals(second, json(get("n2", "restore")).get("checkpoint"));

    nodes.damageCheckpoint("g", 0, ALL);
    for (String node : ALL) {
      JsonObject restored = json(get(node, "restore"));
      assertEquals(first, restored.get("checkpoint"));
      assertEquals(second.get("id"), restored.get("latest"));
      assertEquals(
          "damaged", restored.getJsonArray("skipped").getJsonObject(0).getString("reason"));
    }
    assertProblem(
        "checkpoint-verification-failed", "\"s\" is damaged", json(get("n1", "states/s")));

    nodes.damageCheckpoint("g", 0, ALL);
    assertEquals("damaged", json(get("n2", "restore")).getString("result"));
    assertThrows(IllegalStateException.class, () -> nodes.damageCheckpoint("g", 0, ALL));
    store(longer);
    assertArrayEquals(longer, get("n3", "states/s"));
  }

  @Test
  void aCheckpointCarriesItsCursorAndParkedEntries() {
    call("n1", "POST", "batch", "{'op':'append','stream':'orders','text':'one'}");
    JsonObject page = call("n1", "POST", "groups/g/members/m/poll", "");
    JsonObject item = page.getJsonArray("items").getJsonObject(0);
    String path = "groups/g/partitions/" + item.get("partition");
    String cursor = page.getJsonObject("cursors").getString(item.get("partition").toString());
    String parked = "[{\"ref\":%s,\"tries\":5,\"error\":\"bad\"}]".formatted(item.get("ref"));
    call(
        "n1",
        "POST",
        path + "/checkpoints",
        unit("").replace("'AQ'", "'" + cursor + "','parked':" + parked));

    JsonObject restored = call("n2", "GET", path + "/restore", "");
    assertEquals(cursor, restored.getString("cursor"));
    assertEquals(parked, restored.get("parked").toString());
  }

  @Test
  void anEmptyStateHasNoRoot() {
    assertEquals("{\"size\":0}", upload("", new byte[0]).toString());
    assertEquals(store(new byte[0]), json(get("n2", "restore")).get("checkpoint"));
    assertArrayEquals(new byte[0], get("n2", "states/s"));
  }

  @Test
  void anUploadTakesUnchangedChunksFromItsBase() {
    store(FIRST);
    String base = "?base=" + root(FIRST) + "&size=";
    byte[] grown = Arrays.copyOf(FIRST, 5 * Chunk.SIZE - 1);
    grown[Chunk.SIZE]++;
    ByteArrayOutputStream changed = new ByteArrayOutputStream();
    changed.write(grown, Chunk.SIZE, Chunk.SIZE);
    changed.write(grown, 3 * Chunk.SIZE, 2 * Chunk.SIZE - 1);
    checkpoint(unit(named(upload(base + grown.length + "&chunks=1,3-4", changed.toByteArray()))));
    assertArrayEquals(grown, get("n2", "states/s"));
    assertEquals(
        root(Arrays.copyOf(FIRST, Chunk.SIZE)),
        upload(base + Chunk.SIZE + "&chunks=", new byte[0]).getString("root"));

    nodes.damageCheckpoint("g", 0, ALL);
    assertProblem(
        "state-missing",
        "whole",
        upload("?base=" + root(grown) + "&size=" + grown.length, new byte[0]));
  }

  @Test
  void aRootCountsOnlyForItsPartitionAndNodeAndForSomeMinutes() {
    JsonObject other = json(send("n1", "POST", "groups/g/partitions/1/states", FIRST));
    assertProblem("state-missing", "upload", checkpoint(unit(named(other))));
    assertProblem(
        "state-missing", "upload", upload("?size=65536&base=" + root(FIRST), new byte[0]));
    assertProblem("state-missing", "restore", json(get("n1", "states/s?root=" + root(FIRST))));

    String unit = unit(named(upload("", SECOND)));
    assertProblem("state-missing", "upload", call("n2", "POST", P + "checkpoints", unit));
    assertProblem("state-missing", "11 bytes", checkpoint(unit.replace(":10,", ":11,")));
    nodes.advance(Duration.ofMinutes(6));
    assertProblem("state-missing", "upload", checkpoint(unit));
    assertProblem("not-owner", "x", checkpoint(unit.replace("'m'", "'x'")));
    assertProblem("stale-epoch", "rewound", checkpoint(unit.replace(epoch, "0")));
    assertEquals(store(SECOND), checkpoint(unit), "a retry");
  }

  @Test
  void theOldestUnusedUploadGivesWay() {
    List<JsonObject> uploads =
        IntStream.rangeClosed(1, 65).mapToObj(size -> upload("", new byte[size])).toList();
    assertProblem("state-missing", "upload", checkpoint(unit(named(uploads.get(0)))));
    assertEquals(2, checkpoint(unit(named(uploads.get(1)))).getInt("bytes"));
  }

  @Test
  void badInputIsRefusedByNameAndTheCheckpointStays() {
    JsonObject stored = store(FIRST);
    String base = "?base=" + root(FIRST);
    Map.of(
            "?size=1",
            "base:",
            "?base=x&size=1",
            "base:",
            base,
            "size:",
            base + "&size=-1",
            "size:",
            base + "&size=10",
            "chunks:",
            base + "&size=9&chunks=0",
            "body:",
            base + "&size=11&chunks=0",
            "body:")
        .forEach((query, field) -> assertProblem("invalid-request", field, upload(query, SECOND)));
    for (String chunks : List.of("x", "1,0", "0,0", "1-0", "0-2", "0,", "99999999999")) {
      assertProblem(
          "invalid-request", "chunks:", upload(base + "&size=70000&chunks=" + chunks, SECOND));
    }
    Map.of(
            "{'size':0}",
            "name:",
            "{'name':'a b','size':0}",
            "state:",
            "{'name':'s'}",
            "size:",
            "{'name':'s','size':1}",
            "root:",
            "{'name':'s','size':0,'root':'x'}",
            "root:",
            "{'name':'s','size':0},{'name':'s','size':0}",
            "states:")
        .forEach(
            (states, field) -> assertProblem("invalid-request", field, checkpoint(unit(states))));
    String large = "{'name':'s','size':40000000,'root':'" + root(FIRST) + "'}";
    String limit = "parley.groups.max-state";
    assertProblem("too-large", limit, checkpoint(unit(large + "," + large.replace("'s'", "'t'"))));
    assertProblem("too-large", limit, upload(base + "&size=70000000", SECOND));
    assertProblem("too-large", limit, upload("", new byte[(64 << 20) + 1]));
    assertProblem("unknown-name", "[s]", json(get("n1", "states/t")));
    assertProblem(
        "invalid-request", "partition:", call("n1", "GET", "groups/g/partitions/2/restore", ""));
    assertEquals(stored, json(get("n1", "restore")).get("checkpoint"));
  }
}
