package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.api.ApiTest;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.tlog.Bundle;
import io.parley.tlog.Policy;
import io.parley.tlog.ProvedEntry;
import io.parley.tlog.Receipt;
import io.parley.tlog.SignedNote;
import io.parley.tlog.Tile;
import io.parley.tlog.TiledTree;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerifierKey;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Signed heads, tiles and receipts, from both products. */
@Tag(Tier.DEFAULT)
class TilesIT extends ClusterTest {
  private static final String CACHING = "Cache-Control";

  private static ApiClient client(Server server) {
    return new ApiClient(URI.create(server.url()).getPort());
  }

  private static String text(Answer response) {
    assertEquals(
        "text/plain;charset=utf-8",
        response.is(200).header("Content-Type").replace(" ", "").toLowerCase(Locale.ROOT));
    assertEquals(List.of("no-store"), response.headers().get(CACHING));
    return response.text();
  }

  private static byte[] immutable(Answer response) {
    assertEquals("application/octet-stream", response.is(200).header("Content-Type"));
    assertEquals(List.of("private, max-age=604800, immutable"), response.headers().get(CACHING));
    return response.body();
  }

  private static void assertRefused(Answer response, int status, String type) {
    assertNull(ApiTest.fault(response, status, type));
    assertEquals(List.of("no-store"), response.headers().get(CACHING));
  }

  private static String receiptPath(JsonObject entry) {
    return "/log/entries/" + entry.getString("origin") + "/" + entry.get("sequence") + "/receipt";
  }

  private static String awaitReceipt(ApiClient api, String path) {
    return text(
        eventually(
            "the entry is signed",
            () -> api.get(path),
            response -> response.status() != 404 && response.status() != 503));
  }

  @Test
  void everyNodeServesEveryOrigin() throws IOException {
    for (Server writer : cluster.servers()) {
      writer.client().appendLines(Collections.nCopies(Tile.WIDTH, "{}"));
      String payload = "\"" + UUID.randomUUID() + "\"";
      JsonObject entry = writer.client().append(payload);
      for (Server server : cluster.servers()) {
        ApiClient api = client(server);
        Receipt receipt = Receipt.parse(awaitReceipt(api, receiptPath(entry) + "?witnesses=2"));
        Policy policy =
            Policy.parse(
                eventually(
                    "all keys are known",
                    () -> api.get("/tlog/policy?quorum=2").text(),
                    text ->
                        cluster.servers().stream()
                            .allMatch(node -> text.contains("parley/witness/" + node.name()))));
        ProvedEntry proved = receipt.verify(policy);
        assertEquals(payload, new String(proved.payload(), UTF_8));
        assertEquals(Admin.NAME, proved.writer());
        assertTilesLeadToTheHead(api, entry.getString("origin"));
      }
    }
  }

  private static void assertTilesLeadToTheHead(ApiClient api, String origin) throws IOException {
    JsonObject listed =
        api
            .get("/tlog?limit=1000")
            .is(200)
            .json()
            .getJsonArray("items")
            .getValuesAs(JsonObject.class)
            .stream()
            .filter(item -> item.getString("origin").equals(origin))
            .findFirst()
            .orElseThrow();
    String log = "/tlog/" + origin + "/";
    TreeHead head =
        Policy.of(VerifierKey.parse(listed.getString("vkey")))
            .verify(SignedNote.parse(text(api.get(log + "checkpoint"))))
            .head();
    TiledTree tree =
        new TiledTree(tile -> Tile.decode(immutable(api.get(log + tile.path()))), head.size());
    assertEquals(head.root(), tree.root());

    for (long last : List.of(Tile.WIDTH - 1L, head.size() - 1)) {
      Tile tile = new Tile(0, last / Tile.WIDTH, (int) (last % Tile.WIDTH) + 1);
      byte[] bundle = immutable(api.get(log + tile.bundlePath()));
      List<Hash> leaves = Bundle.decode(bundle).stream().map(MerkleTree::leafHash).toList();
      assertEquals(Tile.decode(immutable(api.get(log + tile.path()))), leaves);
      assertTrue(tree.inclusion(last).verify(leaves.get(tile.width() - 1), head.root()));

      Answer compressed = api.get(log + tile.bundlePath(), "Accept-Encoding", "gzip");
      assertEquals("gzip", compressed.header("Content-Encoding"));
      assertTrue(compressed.headers().get("Vary").toString().contains("Accept-Encoding"));
      assertArrayEquals(
          bundle,
          new GZIPInputStream(new ByteArrayInputStream(immutable(compressed))).readAllBytes());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void errorsNameTheirCauseAndAreNotCached(String product) {
    ApiClient api = client(cluster.on(product));
    JsonObject entry = cluster.on(product).client().append("{}");
    awaitReceipt(api, receiptPath(entry));
    String tiles = "/tlog/" + entry.getString("origin") + "/tile/";
    assertEquals(Hash.SIZE, immutable(api.get(tiles + "0/000.p%2F1")).length);
    assertEquals(0, immutable(api.call("HEAD", tiles + "entries/000.p/1", null)).length);
    assertRefused(api.get(tiles + "0/x999/999"), 404, "unknown-name");
    assertRefused(api.get(tiles + "entries/x999/999.p/1"), 404, "unknown-name");
    assertRefused(api.get(tiles + "0/1"), 400, "invalid-request");

    String unwitnessed = receiptPath(entry) + "?witnesses=40&wait=200ms";
    Answer late = api.get(unwitnessed);
    assertRefused(late, 503, "not-signed");
    assertEquals("1", late.header("Retry-After"));
    api.call("HEAD", unwitnessed, null).is(503);
  }
}
