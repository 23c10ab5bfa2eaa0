package io.parley.it.support;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.cloudevents.CloudEventFeed;
import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.tlog.Policy;
import io.parley.tlog.ProvedEntry;
import io.parley.tlog.Receipt;
import io.parley.tlog.Tile;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A new stream whose first entries have moved to a node's archive, and checks of its reads. */
public final class ArchivedStream {
  public static final int ENTRIES = 600;

  public final String name = "cold-" + UUID.randomUUID();
  private final NodeClient node;
  private final String origin;
  private final int first;

  public ArchivedStream(NodeClient node) {
    this.node = node;
    String stream = "/streams/" + name;
    String lines =
        IntStream.range(0, ENTRIES)
            .mapToObj(n -> "{\"n\":" + n + "}\n")
            .collect(Collectors.joining());
    node.call("POST", stream + "/entries", "application/x-ndjson", lines, "Parley-Key", name)
        .expect(201);
    JsonObject oldest = items(get("/log/feed?limit=1&stream=" + name)).get(0);
    origin = oldest.getString("origin");
    first = oldest.getInt("sequence");
    send("PATCH", stream, "{'archive':{'entries':1}}").expect(200);
    awaitMoved(node);
  }

  /** The index loses the keys together with the bodies. */
  public void awaitMoved(NodeClient at) {
    eventually(
        "the bodies have moved",
        () ->
            items(at.call("GET", "/log/entries?limit=1&key=" + name, null, null))
                .get(0)
                .getInt("sequence"),
        local -> local == (first + ENTRIES - 1) / Tile.WIDTH * Tile.WIDTH);
  }

  public NodeClient.Answer get(String path, String... headers) {
    return node.call("GET", path, null, null, headers);
  }

  private NodeClient.Answer send(String method, String path, String json) {
    return node.call(method, path, NodeClient.JSON, json.replace('\'', '"'));
  }

  private static List<JsonObject> items(NodeClient.Answer page) {
    return page.expect(200).json().getJsonArray("items").getValuesAs(JsonObject.class);
  }

  public static void assertItems(int from, int to, NodeClient.Answer page) {
    assertEquals(
        IntStream.range(from, to).boxed().toList(),
        items(page).stream().map(item -> item.getJsonObject("json").getInt("n")).toList());
  }

  /** The path of the stream's entry at a position. */
  public String entry(int position) {
    return "/log/entries/" + origin + "/" + (first + position);
  }

  /** Call it first, because nodes cache what they have read. */
  public void assertAMissingObjectIsNamed(Path archive) throws IOException {
    Path bodies = archive.resolve(Layout.bodies(Origin.parse(origin), name));
    Path moved = Files.move(bodies, bodies.resolveSibling("moved"));
    try {
      for (String path : List.of(entry(0), entry(0) + "/receipt", "/log/feed?stream=" + name)) {
        NodeClient.Answer refusal = get(path).expect(503);
        assertEquals("urn:parley:problem:archive-unavailable", refusal.json().getString("type"));
        assertTrue(refusal.json().getString("detail").contains(archive.toString()), refusal.body());
        assertTrue(refusal.headers().firstValue("Retry-After").isPresent());
      }
      assertTrue(get("/log/events?stream=" + name).body().contains("archive-unavailable"));
      assertEquals(ENTRIES, get("/log/lag?stream=" + name).json().getInt("entries"));
      assertTrue(awaitState("failing").getString("problem").contains(name));
    } finally {
      Files.move(moved, bodies);
    }
    awaitState("ok");
  }

  private JsonObject awaitState(String state) {
    return eventually(
        "the archive is " + state,
        () -> get("/status").json().getJsonObject("archive"),
        archive -> archive.getString("state").equals(state));
  }

  public void assertFeedsAreWhole() {
    JsonObject totals = get("/streams/" + name).json();
    assertEquals(ENTRIES, totals.getInt("entries"));
    assertTrue(totals.getJsonObject("archived").getInt("entries") >= ENTRIES - Tile.WIDTH);
    assertItems(0, ENTRIES, get("/log/feed?limit=1000&stream=" + name));
    assertItems(
        0,
        ENTRIES,
        get(
            "/log/feed?limit=1000&stream="
                + name
                + "&key="
                + name
                + "&from="
                + totals.getString("firstWrite")));
    assertTrue(
        get("/log/feed?limit=1&stream=" + name, "Accept", CloudEventFeed.MEDIA_TYPE)
            .body()
            .contains("\"data\":{\"n\":0}"));
  }

  public void assertAGroupAdvances() {
    String group = "/groups/" + name;
    String member = group + "/members/m";
    send("PUT", group, "{'streams':['" + name + "'],'lease':'PT1H'}").expect(201);
    send("PUT", member, "{}").expect(200);
    for (int done = 0; done < ENTRIES; done += 200) {
      assertEquals(ENTRIES - done, get(group).json().getJsonObject("lag").getInt("entries"));
      NodeClient.Answer page = send("POST", member + "/poll?limit=200", "{}");
      assertItems(done, done + 200, page);
      send(
              "POST",
              member + "/acks",
              "{'epoch':%s,'cursors':%s}"
                  .formatted(page.json().get("epoch"), page.json().get("cursors")))
          .expect(204);
    }
    send("DELETE", group, "").expect(204);
  }

  public void assertEntriesAreProvedAndErased() {
    assertEquals("{\"n\":1}", get(entry(1)).expect(200).body());
    assertEquals(name, proved(1).key());
    get("/tlog/" + origin + "/" + new Tile(0, first / Tile.WIDTH, Tile.WIDTH).path()).expect(200);
    assertTrue(
        get("/tlog/" + origin + "/" + new Tile(0, first / Tile.WIDTH, Tile.WIDTH).bundlePath())
            .expect(200)
            .body()
            .contains(name));
    assertTrue(
        send("DELETE", entry(1) + "/payload?reason=asked", "")
            .expect(200)
            .json()
            .getBoolean("more"));
    assertEquals("urn:parley:problem:erased", get(entry(1)).json().getString("type"));
    assertNull(proved(1).payload());
  }

  private ProvedEntry proved(int position) {
    return Receipt.parse(get(entry(position) + "/receipt").expect(200).body())
        .verify(Policy.parse(get("/tlog/policy?quorum=none").body()));
  }
}
