package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.head.HeadsState;
import io.parley.local.LocalNetwork;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.tlog.Bundle;
import io.parley.tlog.Policy;
import io.parley.tlog.ProvedEntry;
import io.parley.tlog.Receipt;
import io.parley.tlog.SignedNote;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TlogRoutesTest {
  private static final List<String> IDS = List.of("n1", "n2", "n3");

  private final MemoryNodes nodes = new MemoryNodes(IDS);

  private Reply call(String node, String method, String path, String body) throws ConnectException {
    URI uri = URI.create(MemoryNodes.address(node) + "/parley/api/v1/" + path);
    return nodes.serve(
        new Call(
            HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build(),
            body.getBytes(UTF_8)));
  }

  private byte[] get(String node, String path) throws ConnectException {
    Reply reply = call(node, "GET", path, "");
    assertEquals(200, reply.statusCode(), new String(reply.body(), UTF_8));
    return reply.body();
  }

  private String text(String node, String path) throws ConnectException {
    return new String(get(node, path), UTF_8);
  }

  private JsonObject json(String path) throws ConnectException {
    return Json.createReader(new StringReader(text("n1", path))).readObject();
  }

  /** Appends the node's id, and returns its origin. */
  private String append(String node) throws ConnectException {
    return call(node, "POST", "batch", "{\"op\":\"append\",\"text\":\"" + node + "\"}")
        .headers()
        .firstValue("Parley-Served-By")
        .orElseThrow();
  }

  @Test
  void everyNodeServesEveryOrigin() throws ConnectException {
    for (String writer : IDS) {
      String origin = append(writer);
      String log = "tlog/" + origin;
      for (String node : IDS) {
        Policy policy = Policy.parse(text(node, "tlog/policy?quorum=2"));
        ProvedEntry entry =
            Receipt.parse(text(node, "log/entries/" + origin + "/0/receipt")).verify(policy);
        assertEquals(writer, new String(entry.payload(), UTF_8));
        Hash root = policy.verify(SignedNote.parse(text(node, log + "/checkpoint"))).head().root();
        assertArrayEquals(root.bytes(), get(node, log + "/tile/0/000.p/1"));
        assertEquals(
            root,
            MerkleTree.leafHash(Bundle.decode(get(node, log + "/tile/entries/000.p/1")).get(0)));
      }
    }
    JsonObject last = json("tlog?after=" + json("tlog?limit=2").getString("next"));
    assertEquals("n3", last.getJsonArray("items").getJsonObject(0).getString("signer"));
    assertFalse(last.containsKey("next"));
    assertEquals(3, json("tlog/keys").getJsonArray("items").size());
    assertEquals(List.of(), json("tlog/evidence").getJsonArray("items"));
  }

  @Test
  void witnessesBeyondASplitCosignAfterIt() throws ConnectException {
    Policy policy = Policy.parse(text("n1", "tlog/policy?quorum=2"));
    String entries = "log/entries/" + append("n1");
    nodes.split(List.of(Set.of("n3")));
    append("n1");
    assertEquals(
        1, Receipt.parse(text("n3", entries + "/0/receipt")).verify(policy).signed().head().size());
    assertEquals(503, call("n1", "GET", entries + "/1/receipt?witnesses=2", "").statusCode());
    nodes.split(List.of());
    assertEquals(
        2, Receipt.parse(text("n1", entries + "/1/receipt")).verify(policy).signed().head().size());
  }

  @Test
  void aNodeHasNoKeysUntilAProofIsAskedFor() {
    LocalNetwork network = new LocalNetwork(1_700_000_000_000_000L, 1);
    MemoryNode node = new MemoryNode("n1", network, null);
    MemoryHeads heads = new MemoryHeads(network, List.of(node));
    node.local().write(batch -> batch.append("text/plain", new byte[1]));
    heads.settle();
    assertEquals(HeadsState.EMPTY, node.local().heads());
    assertEquals(1, heads.of(node).heads().state().log(node.state().current()).size());
  }
}
