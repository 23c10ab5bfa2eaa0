package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.local.Call;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PollRoutesTest {
  private static final String POLL = "groups/g/members/m/poll";

  private final MemoryNodes nodes = new MemoryNodes(List.of("n1", "n2"));

  private JsonObject call(String node, String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(MemoryNodes.address(node) + "/parley/api/v1/" + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    try (var reader =
        Json.createReader(
            new ByteArrayInputStream(
                nodes.serve(new Call(request, body.replace('\'', '"').getBytes(UTF_8))).body()))) {
      return reader.readObject();
    } catch (ConnectException e) {
      throw new AssertionError(e);
    }
  }

  @BeforeEach
  void join() {
    call("n1", "PUT", "groups/g", "{'streams':['orders'],'partitions':1,'lease':'PT1H'}");
    call("n1", "PUT", "groups/g/members/m", "");
  }

  /** The lock lets the action run only once the poll waits. */
  private JsonObject pollDuring(Runnable action) {
    synchronized (nodes) {
      var _ = CompletableFuture.runAsync(action);
      return call("n1", "POST", POLL + "?wait=PT20S", "");
    }
  }

  private void append(String node) {
    call(node, "POST", "batch", "{'op':'append','stream':'orders','id':'1','text':'one'}");
  }

  @Test
  void aWaitEndsWithAnEntryFromAnotherNode() {
    JsonObject page = pollDuring(() -> append("n2"));

    assertEquals("one", page.getJsonArray("items").getJsonObject(0).getString("text"));
  }

  @Test
  void aWaitEndsWithItsTimeOrItsLease() {
    assertEquals(
        List.of(), pollDuring(() -> nodes.advance(Duration.ofMinutes(1))).getJsonArray("items"));
    assertEquals(
        "urn:parley:problem:not-owner",
        pollDuring(() -> nodes.advance(Duration.ofHours(1))).getString("type"));
  }

  @Test
  void aNodeThatLacksPartOfACursorIsBehindAndThenSkipsTheCopy() {
    nodes.split(List.of(Set.of("n1"), Set.of("n2")));
    append("n1");
    append("n2");
    JsonObject page = call("n2", "POST", POLL, "");
    String position = "{'epoch':%s,'cursors':%s}".formatted(page.get("epoch"), page.get("cursors"));

    assertEquals("urn:parley:problem:behind", call("n1", "POST", POLL, position).getString("type"));
    nodes.split(List.of());
    assertEquals(List.of(), call("n1", "POST", POLL, position).getJsonArray("items"));
  }

  @Test
  void badInputIsRefusedByName() {
    String epoch = "{'epoch':" + call("n1", "POST", POLL, "").get("epoch");
    assertInvalid("wait", "?wait=soon", "");
    assertInvalid("wait", "?wait=-PT1S", "");
    assertInvalid("limit", "?limit=0", "");
    assertInvalid("epoch", "", "{'cursors':{'0':'AQ'}}");
    assertInvalid("cursors", "", "{'replay':['n1~0000000000000001~1']}");
    assertInvalid("cursors.0", "", epoch + ",'cursors':{'0':'?'}}");
    assertInvalid("partition", "", epoch + ",'cursors':{'1':'AQ'}}");
    assertInvalid("ref", "", epoch + ",'cursors':{},'replay':['x']}");
  }

  private void assertInvalid(String field, String query, String body) {
    JsonObject problem = call("n1", "POST", POLL + query, body);
    assertEquals(400, problem.getInt("status"));
    assertTrue(problem.getString("detail").startsWith(field + ":"), problem.toString());
  }
}
