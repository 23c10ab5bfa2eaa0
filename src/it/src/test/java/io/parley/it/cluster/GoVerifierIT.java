package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.tlog.GoVerifier;
import io.parley.tlog.Receipt;
import io.parley.tlog.SignedNote;
import io.parley.tlog.Tile;
import io.parley.tlog.TiledTree;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerifierKey;
import jakarta.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Go's {@code sumdb/tlog} and {@code note} check what each node serves of each node's log. */
@NullMarked
@Tag(Tier.FULL)
class GoVerifierIT extends ClusterTest {
  private static final int QUORUM = 2;
  private static final String PAYLOAD = "{\"tea\":\"grün\"}";

  @TempDir private Path files;

  @Test
  void acceptsWhatNodesServeAndRejectsTampering() throws Exception {
    List<String> witnesses =
        cluster.servers().stream().map(server -> ownKey(server, "witness")).toList();
    for (Server writer : cluster.servers()) {
      SignedNote older = Receipt.parse(receipt(writer, writer.client().append("{}"), true)).note();
      TreeHead old = TreeHead.parse(older.text());
      String key = VerifierKey.parse(ownKey(writer, "log")).withName(old.name()).toString();
      writer.client().appendLines(Collections.nCopies(2 * Tile.WIDTH, "{}"));
      JsonObject entry = writer.client().append(PAYLOAD);
      long index = entry.getJsonNumber("sequence").longValueExact();
      String log = "/tlog/" + entry.getString("origin");

      for (Server server : cluster.servers()) {
        GoVerifier go =
            new GoVerifier(files.resolve(writer.name() + "-at-" + server.name()), key, witnesses);
        String receipt = receipt(server, entry, true);
        go.checkReceipt(receipt, QUORUM, index, PAYLOAD);
        assertEquals("accepted: " + index, go.verdict(receipt(server, entry, false), QUORUM));

        URI prefix = URI.create(server.url()).resolve("/parley/api/v1" + log);
        assertTrue(
            go.checkLog("-url=" + prefix, "-authorization=" + Admin.authorization()) > index);

        SignedNote newer = Receipt.parse(receipt).note();
        ApiClient api = new ApiClient(prefix.getPort());
        TiledTree tree =
            new TiledTree(
                tile -> Tile.decode(api.get(log + "/" + tile.path()).is(200).body()),
                TreeHead.parse(newer.text()).size());
        go.checkConsistency(older, newer, tree.consistency(old.size()));
      }
    }
  }

  private static String ownKey(Server server, String kind) {
    return get(server, "/tlog/keys")
        .json()
        .getJsonArray("items")
        .getValuesAs(JsonObject.class)
        .stream()
        .filter(keys -> keys.getString("node").equals(server.name()) && keys.getBoolean("current"))
        .findFirst()
        .orElseThrow()
        .getString(kind);
  }

  private static String receipt(Server server, JsonObject entry, boolean payload) {
    return get(
            server,
            "/log/entries/%s/%s/receipt?witnesses=%s&payload=%s"
                .formatted(entry.getString("origin"), entry.get("sequence"), QUORUM, payload))
        .text();
  }

  private static ApiClient.Answer get(Server server, String path) {
    ApiClient api = new ApiClient(URI.create(server.url()).getPort());
    return eventually(
            path,
            () -> api.get(path),
            response -> response.status() != 404 && response.status() != 503)
        .is(200);
  }
}
