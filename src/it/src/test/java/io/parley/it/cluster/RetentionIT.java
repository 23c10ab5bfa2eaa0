package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Needs fresh nodes, because the entries of other tests would block the cut. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class RetentionIT {
  @ArquillianResource private ContainerController containers;
  private Cluster cluster;
  private NodeClient writer;
  private String origin;

  @Test
  void logsAreCutAndBodiesErasedOnNodesThatStayReturnOrStartEmpty() throws Exception {
    cluster =
        Cluster.started(
            List.of(
                new Server("n1", ServerSetup.of("wildfly"), containers),
                new Server("n2", ServerSetup.of("payara"), containers),
                new Server("n3", ServerSetup.of("wildfly"), containers)));
    writer = cluster.client(0);
    origin = writer.origin();
    Server third = cluster.server(2);
    cutBehindAGroup();

    String personal =
        third
            .client()
            .call("POST", "/streams/people/entries", "text/plain", "Ann", "Parley-Key", "ann")
            .expect(201)
            .json()
            .getString("origin");
    cluster.awaitEqual();
    third.stop();
    send("POST", "/log/erasures", "{'key':'ann','reason':'asked'}").expect(200);
    overrunAPeerAndAGroup();

    third.start();
    assertAllAgree(personal);
    third.kill();
    third.wipe();
    third.start();
    assertAllAgree(personal);
  }

  private void cutBehindAGroup() {
    send("PUT", "/groups/slow", "{'streams':['clicks'],'partitions':2,'lease':'1h'}").expect(201);
    append(600);
    String early = writer.feed(null, 1).getString("next");
    String policy = "{'retention':{'entries':50}}";
    assertEquals(
        550, send("PATCH", "/streams/clicks", policy).expect(409).json().getInt("entries"));
    send("PATCH", "/streams/clicks?confirm=true", policy).expect(200);
    awaitHold("group", "slow");
    assertEquals(600, read(writer, "/streams/clicks").getInt("entries"));

    assertEquals(600, consume().getJsonArray("items").size());
    for (Server server : cluster.servers()) {
      awaitCut(server.client(), 512);
      assertCursorExpired(server.client(), early);
    }
  }

  private void assertCursorExpired(NodeClient node, String cursor) {
    for (String route : List.of("feed", "lag", "events")) {
      JsonObject problem = get(node, "/log/" + route + "?after=" + cursor).expect(410).json();
      assertEquals("urn:parley:problem:cursor-expired", problem.getString("type"));
      assertEquals(512, first(node.feed(problem.getString("first"), 1)).getInt("sequence"));
    }
    for (String list : List.of("feed", "entries", "entries?origin=" + origin)) {
      JsonObject oldest = first(read(node, "/log/" + list));
      assertEquals(512, oldest.getInt("sequence"), list);
      assertTrue(oldest.containsKey("expired"), list);
    }
    assertEquals(88, read(node, "/log/latest").getJsonArray("items").size());
    assertEquals(88, read(node, "/log/lag").getInt("entries"));
    get(node, "/log/latest?before=" + origin + "/3").expect(410);
  }

  private void overrunAPeerAndAGroup() {
    append(600);
    assertFalse(consume().containsKey("overrun"));
    awaitHold("peer", "n3");
    get(writer, "/log/entries/" + origin + "/600").expect(200);

    append(650);
    send("PATCH", "/streams/clicks?confirm=true", "{'hardLimit':{'entries':50}}").expect(200);
    awaitCut(writer, 1792);
    awaitCut(cluster.client(1), 1792);
    assertTrue(read(writer, "/groups/slow").getBoolean("overrun"));
    send("PUT", "/groups/slow/members/m", "{}").expect(200);
    send("POST", "/groups/slow/members/m/poll", "{}").expect(410);
    JsonObject page = consume();
    assertTrue(page.getBoolean("overrun"));
    assertEquals(1792, first(page).getInt("sequence"));
    assertFalse(read(writer, "/groups/slow").containsKey("overrun"));
  }

  private void assertAllAgree(String personal) {
    cluster.awaitEqual();
    for (Server server : cluster.servers()) {
      NodeClient node = server.client();
      awaitCut(node, 1792);
      JsonObject entry =
          eventually(
                  "the erasure at " + server,
                  () -> get(node, "/log/entries/" + personal + "/0"),
                  response -> response.status() != 503)
              .expect(410)
              .json()
              .getJsonObject("entry");
      assertEquals("asked", entry.getJsonObject("erased").getString("reason"));
      eventually(
          "the feed of " + server,
          () -> assertEquals(59, node.feed(null, 100).getJsonArray("items").size()));
      get(node, "/log/entries/" + origin + "/1849/receipt?wait=20s").expect(200);
      assertEquals(JsonValue.EMPTY_JSON_ARRAY, node.verify().get("mismatches"));
    }
  }

  private void awaitCut(NodeClient node, int first) {
    eventually(
        "the cut at " + first,
        () -> {
          assertEquals(
              first,
              get(node, "/log/entries/" + origin + "/0")
                  .expect(410)
                  .json()
                  .getInt("firstSequence", 0));
          assertEquals(50, read(node, "/streams/clicks").getInt("entries"));
        });
  }

  private void awaitHold(String kind, String name) {
    String hold = "\"kind\":\"%s\",\"name\":\"%s\"".formatted(kind, name);
    for (String path : List.of("/retention", "/streams/clicks")) {
      eventually(hold, () -> get(writer, path).body(), body -> body.contains(hold));
    }
    String series =
        "parley_retention_hold_seconds{kind=\"%s\",name=\"%s\",stream=\"clicks\"}"
            .formatted(kind, name);
    assertTrue(get(writer, "/metrics").body().contains(series), series);
  }

  /** Polls one page, and acknowledges it. */
  private JsonObject consume() {
    String member = "/groups/slow/members/m";
    send("PUT", member, "{}").expect(200);
    JsonObject page =
        send("POST", member + "/poll?limit=1000&partial=true", "{}").expect(200).json();
    send(
            "POST",
            member + "/acks",
            "{'epoch':%s,'cursors':%s}".formatted(page.get("epoch"), page.get("cursors")))
        .expect(204);
    return page;
  }

  private void append(int count) {
    writer
        .call("POST", "/streams/clicks/entries", "application/x-ndjson", "{}\n".repeat(count))
        .expect(201);
  }

  private Answer send(String method, String path, String json) {
    return writer.call(method, path, NodeClient.JSON, json.replace('\'', '"'));
  }

  private static Answer get(NodeClient node, String path) {
    return node.call("GET", path, null, null);
  }

  private static JsonObject read(NodeClient node, String path) {
    return get(node, path).expect(200).json();
  }

  private static JsonObject first(JsonObject page) {
    return page.getJsonArray("items").getJsonObject(0);
  }

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.stop();
    }
  }
}
