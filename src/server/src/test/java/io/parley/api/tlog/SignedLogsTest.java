package io.parley.api.tlog;

import static io.parley.api.tlog.SigningNode.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.head.Evidence;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.PrefixProof;
import io.parley.merkle.ConsistencyProof;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.node.head.WitnessStatus;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.tlog.Bundle;
import io.parley.tlog.Policy;
import io.parley.tlog.SignedNote;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerifierKey;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignedLogsTest {
  private final SigningNode node = new SigningNode();
  private final SignedLogs logs = node.logs;
  private final String origin = node.origin.toString();

  private static JsonObject first(JsonObjectBuilder json, String list) {
    return json.build().getJsonArray(list).getJsonObject(0);
  }

  @Test
  void theCheckpointIsTheLatestHead() {
    assertRefused("not-signed", "retry", () -> logs.checkpoint(origin));
    assertRefused("unknown-name", "no entry", () -> logs.checkpoint("n9~0000000000000001"));
    assertRefused("invalid-request", "origin", () -> logs.checkpoint("n9"));
    Head latest = node.head(20, "n1");
    node.publish(node.head(10, "n1", "n2"), latest);
    assertEquals(latest.note().toString(), new String(logs.checkpoint(origin), UTF_8));
  }

  @ParameterizedTest
  @CsvSource({"000,0,256", "000.p/5,0,5", "001.p/34,256,290"})
  void aBundleHashesToItsTile(String index, int from, int to) {
    node.publish(node.head(290, "n1"));
    List<Hash> leaves = node.node.entries().subList(from, to).stream().map(Entry::leaf).toList();
    assertEquals(leaves, Tile.decode(logs.tile(origin, "0", index)));
    assertEquals(
        leaves,
        Bundle.decode(logs.bundle(origin, index, Rights.ALL)).stream()
            .map(MerkleTree::leafHash)
            .toList());
    assertRefused(
        "forbidden",
        "all streams",
        () -> logs.bundle(origin, index, RightsFormat.parse("readStreams=orders")));
  }

  @ParameterizedTest
  @CsvSource({
    "001.p/35,unknown-name",
    "001,unknown-name",
    "x001/000,unknown-name",
    "0,invalid-request",
    "000.p/0,invalid-request",
    "000.p/256,invalid-request",
    "x999/x999/x999/x999/x999/x999/x999/999,invalid-request"
  })
  void nothingBeyondTheHeadOrMalformedIsServed(String index, String problem) {
    node.publish(node.head(290, "n1"));
    assertRefused(problem, "got", () -> logs.tile(origin, "0", index));
    assertRefused(problem, "got", () -> logs.tile(origin, "63", index));
    assertRefused(problem, "got", () -> logs.bundle(origin, index, Rights.ALL));
  }

  @Test
  void whatIsPrunedIsGoneAndTheRestIsUnchanged() {
    node.publish(node.head(290, "n1"));
    byte[] upper = logs.tile(origin, "1", "000.p/1");
    byte[] bundle = logs.bundle(origin, "001.p/34", Rights.ALL);
    node.cutFirstTile();
    node.dropBody(260, new Absence(Absence.Cause.ERASED, 1, "asked"));
    for (String index : List.of("000", "000.p/5")) {
      assertRefused("expired", "begins at entry 256", () -> logs.tile(origin, "0", index));
      assertRefused("expired", "begins at entry 256", () -> logs.bundle(origin, index, Rights.ALL));
    }
    assertArrayEquals(upper, logs.tile(origin, "1", "000.p/1"));
    assertArrayEquals(bundle, logs.bundle(origin, "001.p/34", Rights.ALL));
    assertEquals(256, first(TlogJson.logs(node.logs, null, null), "items").getInt("firstIndex"));
  }

  @Test
  void theListSaysWhoVouchesAndHowMuchIsUnsigned() {
    Head head = node.head(290, "n2", "n3");
    node.publish(head);
    JsonObject log = first(TlogJson.logs(node.logs, null, null), "items");
    assertEquals("n2", log.getString("signer"));
    assertEquals("custodian", log.getString("role"));
    assertEquals(10, log.getInt("unsigned"));
    assertEquals("parley/witness/n3", log.getJsonArray("witnesses").getString(0));
    assertEquals(
        new TreeHead(log.getString("name"), log.getInt("size"), Hash.parse(log.getString("root"))),
        Policy.of(VerifierKey.parse(log.getString("vkey"))).verify(head.note()).head());
  }

  @Test
  void keysShowWhichAreCurrentAndHowWitnessesFare() {
    node.keys.add(SigningNode.keysOf("n1", 1).publicKeys());
    node.outside.add(
        new WitnessStatus(
            node.keys.get(0).witness().withName("notary"),
            URI.create("https://notary.invalid"),
            Instant.EPOCH,
            null,
            2));
    assertEquals(
        List.of("n1 false", "n1 true", "n2 true", "n3 true"),
        TlogJson.keys(node)
            .build()
            .getJsonArray("items")
            .getValuesAs((JsonObject key) -> key.getString("node") + " " + key.get("current")));
    JsonObject witness = first(TlogJson.keys(node), "witnesses");
    assertEquals(Set.of("vkey", "url", "lastSuccess", "pendingLogs"), witness.keySet());
    assertEquals("1970-01-01T00:00:00.000000Z", witness.getString("lastSuccess"));
  }

  @Test
  void evidenceCanBeCheckedFromItsJson() {
    Head other =
        SigningNode.keysOf("n1", 0)
            .sign(
                new Head(node.origin, 10, Hash.sha256(new byte[1]), List.of()),
                HeadSignature.Role.WRITER,
                0);
    PrefixProof own = PrefixProof.of(node.head(20, "n1"), 10, node.tiles);
    node.evidence.add(
        new Evidence(
            Evidence.Kind.FORK, "n2", 0, List.of(other, own.head()), 10, own.root(), own.path()));

    JsonObject found = first(TlogJson.evidence(node.state()), "items");
    List<TreeHead> heads =
        found
            .getJsonArray("heads")
            .getValuesAs(
                (JsonString note) ->
                    node.policy("none").verify(SignedNote.parse(note.getString())).head());
    List<Hash> path =
        found.getJsonArray("proof").getValuesAs((JsonString hex) -> Hash.parse(hex.getString()));
    Hash root = Hash.parse(found.getString("foundRoot"));
    assertEquals("fork", found.getString("kind"));
    assertNotEquals(heads.get(0).root(), root);
    assertTrue(
        new ConsistencyProof(found.getInt("size"), heads.get(1).size(), path)
            .verify(root, heads.get(1).root()));
  }
}
