package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.parley.Program;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Consumer groups over HTTP. Bodies are JSON with single quotes. */
@Tag(Tier.DEFAULT)
class ApiGroupIT extends ApiTest {
  private final String id = "g" + UUID.randomUUID();
  private final String group = "/groups/" + id;
  private final String member = group + "/members/a";

  private Answer send(String method, String path, String body, String... headers) {
    return api.call(
        method,
        path,
        bytes(body.replace('\'', '"')),
        Stream.concat(Stream.of("Content-Type", JSON), Stream.of(headers)).toArray(String[]::new));
  }

  private Answer put(String... headers) {
    return send(
        "PUT", group, "{'streams':['%s.*'],'partitions':2,'lease':'1h'}".formatted(id), headers);
  }

  private String read(String path, String pointer) {
    return api.get(path).is(200).json().getValue(pointer).toString().replace("\"", "");
  }

  @AfterEach
  void deleteTheGroup() {
    api.call("DELETE", group, null);
  }

  @Test
  void theDocumentedConsumerHandlesParksReplaysAndLeaves(@TempDir Path folder) throws Exception {
    assumeTrue(Program.works("bash", "-c", "curl --version && jq --version"), "needs curl and jq");
    String entries = "/streams/" + id + ".berlin/entries";
    api.post(entries, JSON, "{\"tea\":1}", "Parley-Key", "k").is(201);
    api.post(entries, "application/octet-stream", "binary", "Parley-Key", "k").is(201);
    api.post(entries, "text/plain", "milk", "Parley-Key", "k").is(201);
    Process consumer = startConsumer(folder);
    try {
      eventually(
          "all is acknowledged",
          () -> {
            assertEquals("0", read(group, "/lag/entries"));
          });
      assertEquals("not text", read(group + "/parked", "/items/0/error"));
      assertEquals("3", read(group + "/parked", "/items/0/tries"));
      send("POST", group + "/parked/replay", "{'all':true}").is(200);
      eventually(
          "the replay has failed", () -> read(group + "/parked", "/items/0/tries"), "4"::equals);
    } finally {
      List<ProcessHandle> children = consumer.descendants().toList();
      consumer.destroy();
      children.forEach(ProcessHandle::destroy);
      consumer.waitFor();
    }
    // A slow machine may let the lease end, which repeats entries.
    assertEquals(
        List.of("{\"tea\":1}", "null", "\"milk\""),
        Files.readAllLines(folder.resolve("output")).stream().distinct().toList());
    eventually("the member has left", () -> read(group, "/members"), "[]"::equals);
    assertEquals(
        1, send("POST", group + "/parked/discard", "{'all':true}").is(200).json().getInt("count"));
  }

  private Process startConsumer(Path folder) throws IOException {
    String script =
        Files.readString(Path.of("src/docs/guides/groups.md")).split("```(bash)?", -1)[1];
    Files.writeString(
        folder.resolve(".curlrc"),
        "noproxy = \"*\"\nheader = \"Authorization: " + Admin.authorization() + "\"\n");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", script.replaceAll("mailer|orders", id));
    builder
        .environment()
        .putAll(Map.of("A", api.uri("").toString(), "CURL_HOME", folder.toString()));
    return builder
        .redirectOutput(folder.resolve("output").toFile())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  @Test
  void administrationTakesEffectAndIsAudited() {
    assertTrue(read("/status", "/features").contains("groups"));
    String epoch = put().is(201).json().getString("epoch");
    api.call("PUT", member, null).is(200);
    assertEquals("c", read(group + "/rebalance?join=b&join=c&leave=a&assign=0:c", "/moves/0/to"));
    assertEquals("unowned", read(group + "/moves", "/items/1/reason"));
    send("PUT", group + "/partitions/1/owner", "{'member':'a'}").is(204);
    assertEquals("a", read(group, "/assignments/1/assigned"));
    api.call("DELETE", group + "/partitions/1/owner", null).is(204);
    api.call("POST", group + "/checkpoints", null).is(202);
    assertEquals(
        send("POST", group + "/rewind", "{'start':'now'}", "Idempotency-Key", id).is(200).json(),
        send("POST", group + "/rewind", "{'start':'now'}", "Idempotency-Key", id).is(200).json());
    assertNull(
        fault(
            send("POST", member + "/acks", "{'epoch':'" + epoch + "','cursors':{}}"),
            409,
            "stale-epoch"));
    api.call("DELETE", group, null).is(204);
    assertNull(fault(api.get(group), 404, "unknown-name"));
    eventually(
        "the rewind is audited",
        () -> api.get("/audit").text(),
        text -> text.contains(group + "/rewind"));
  }

  @Test
  void responsesWithoutContentHaveSessionCursorsAndLevels() {
    put().is(201);
    String joined = api.call("PUT", member, null).is(200).header("Parley-Cursor");
    Answer left =
        api.call("DELETE", member, null, "Parley-Nodes", "1", "Parley-Cursor", joined).is(204);
    assertEquals("n1", left.header("Parley-Nodes"));
    assertNotEquals(joined, left.header("Parley-Cursor"));
    Answer after = api.get(group, "Parley-Cursor", left.header("Parley-Cursor")).is(200);
    assertEquals(List.of(), after.json().getJsonArray("members"));
    api.call("DELETE", member, null, "Parley-Nodes", "2", "Prefer", "wait=1").is(202);
  }

  @Test
  void aRestrictedCallerNeedsTheNameAndAllStreams() {
    String[] allowed = caller("readNames=ID writeNames=ID readStreams=ID.**");
    String[] reader = caller("readNames=ID readStreams=ID.*");
    String[] narrow = caller("readNames=ID writeNames=ID readStreams=ID.berlin");
    put(narrow).is(403);
    put(reader).is(403);
    send("PUT", group, "{}", allowed).is(403);
    put(allowed).is(201);
    send("PUT", group, "{}", allowed).is(200);
    send("PUT", group, "{'streams':['" + id + ".berlin']}", narrow).is(403);
    send("PUT", member, "{}", allowed).is(200);
    send("PUT", member, "{}", reader).is(403);
    send("PUT", member, "{}", narrow).is(403);
    api.get(group, reader).is(200);
    api.get(group, narrow).is(403);
    assertEquals(1, api.get("/groups", reader).is(200).json().getJsonArray("items").size());
    assertEquals(0, api.get("/groups", narrow).is(200).json().getJsonArray("items").size());
  }

  private String[] caller(String rights) {
    return new String[] {Admin.HEADER, Tokens.restricted(rights.replace("ID", id))};
  }
}
