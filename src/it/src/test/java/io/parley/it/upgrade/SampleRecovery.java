package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.items;
import static io.parley.it.upgrade.Calls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.api.ApiClient;
import io.parley.it.support.NodeClient;
import io.parley.released.SavedFiles;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The part of {@link SampleData} that undoes mistakes: a reverted counter, and a savepoint of a
 * group that has handled the first of two entries. It needs the checkpoint {@code automatic}.
 */
@NullMarked
record SampleRecovery(NodeClient node, String url, SavedFiles saved) {
  private static final String COUNTER = "reverted";

  void write() throws IOException {
    makeAndRevertMistake();
    send(node, "PUT", "/groups/saved", "{'streams':['saved'],'partitions':1}").expect(201);
    send(node, "POST", "/streams/saved/entries", "{'n':1}").expect(201);
    String member = "/groups/saved/members/w1";
    JsonObject page = joinAndPoll(member);
    String ack = "{'epoch':%s,'cursors':%s}".formatted(page.get("epoch"), page.get("cursors"));
    send(node, "POST", member + "/acks", ack).expect(204);
    node.call("DELETE", member, null, null).expect(204);
    send(node, "POST", "/streams/saved/entries", "{'n':2}").expect(201);
    Files.write(saved.savepoint(), api().get("/groups/saved/savepoint").is(200).body());
  }

  void assertTheSavepointLoads() throws IOException {
    byte[] file = Files.readAllBytes(saved.savepoint());
    api()
        .call("POST", "/groups/loaded/savepoint", file, "Content-Type", "application/octet-stream")
        .is(200);
    List<JsonObject> unhandled = items(joinAndPoll("/groups/loaded/members/w1"));
    assertEquals(
        List.of(2),
        unhandled.stream().map(item -> item.getJsonObject("json").getInt("n")).toList());
  }

  private void makeAndRevertMistake() {
    node.increment(COUNTER, 1000);
    String checkpoint = "/checkpoints/automatic";
    JsonObject diff = end(node.call("GET", checkpoint + "/diff?name=" + COUNTER, null, null));
    String preview = "{'preview':'" + diff.getString("preview") + "'}";
    JsonObject revert = end(send(node, "POST", checkpoint + "/revert", preview));
    assertEquals(0, revert.getJsonObject("skipped").size(), revert::toString);
    assertEquals(0, node.counter(COUNTER));
  }

  private JsonObject joinAndPoll(String member) {
    node.call("PUT", member, null, null).expect(200);
    return eventually(
        "the member gets an entry",
        () -> send(node, "POST", member + "/poll", "{}").expect(200).json(),
        page -> !items(page).isEmpty());
  }

  private ApiClient api() {
    return new ApiClient(URI.create(url).getPort());
  }

  private static JsonObject end(NodeClient.Answer response) {
    List<String> lines = response.expect(200).body().lines().toList();
    try (JsonReader reader = Json.createReader(new StringReader(lines.get(lines.size() - 1)))) {
      return reader.readObject().getJsonObject("end");
    }
  }
}
