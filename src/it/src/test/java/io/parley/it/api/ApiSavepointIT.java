package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.Run;
import io.parley.it.PayaraShortSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes and commands of savepoints. Bodies are JSON with single quotes. */
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class ApiSavepointIT extends ApiTest {
  private static final String BYTES = "application/octet-stream";

  private final String id = "g" + UUID.randomUUID();
  private final String group = "/groups/" + id;
  private final String member = group + "/members/a";
  private final String partition = group + "/partitions/0";
  private final String savepoint = group + "/savepoint";
  @TempDir Path folder;

  @BeforeEach
  void create() {
    send("PUT", group, "{'streams':['%s'],'partitions':1,'lease':'1h'}".formatted(id)).is(201);
    api.call("PUT", member, null).is(200);
  }

  @AfterEach
  void delete() {
    api.call("DELETE", group, null);
  }

  private Answer send(String method, String path, String body) {
    return api.call(method, path, bytes(body.replace('\'', '"')), "Content-Type", JSON);
  }

  /** Appends an entry, and stores a state that has passed it. */
  private void handleEntry(byte[] state) {
    api.post("/streams/" + id + "/entries", JSON, "{}").is(201);
    JsonObject page = api.call("POST", member + "/poll", null).is(200).json();
    JsonObject stored =
        api.call("POST", partition + "/states", state, "Content-Type", BYTES).is(200).json();
    send(
            "POST",
            partition + "/checkpoints",
            "{'epoch':'%s','member':'a','cursor':'%s','states':[{'name':'s','size':%d,'root':'%s'}]}"
                .formatted(
                    page.getString("epoch"),
                    page.getJsonObject("cursors").getString("0"),
                    state.length,
                    stored.getString("root")))
        .is(200);
  }

  private byte[] state() {
    return api.get(partition + "/states/s").is(200).body();
  }

  private JsonObject status() {
    return api.get(group).is(200).json();
  }

  private Run parley(String action, Path file) {
    return Run.in(
        Map.of(
            "PARLEY_URL",
            server.url(),
            "PARLEY_USER",
            Admin.NAME,
            "PARLEY_PASSWORD_FILE",
            Admin.file().toString()),
        false,
        "groups",
        action,
        id,
        file);
  }

  @Test
  void aLoadPutsTheStateBackOnceAndIsAudited() {
    handleEntry(bytes("good"));
    Answer saved = api.get(savepoint).is(200);
    assertEquals(
        "attachment; filename=\"" + id + ".savepoint\"", saved.header("Content-Disposition"));
    assertTrue(saved.header("Cache-Control").contains("no-store"));
    byte[] file = saved.body();
    handleEntry(bytes("faulty"));
    String epoch = status().getString("epoch");

    byte[] truncated = Arrays.copyOf(file, file.length - 1);
    assertNull(
        fault(
            api.call("POST", savepoint, truncated, "Content-Type", BYTES), 400, "invalid-request"));
    api.call("POST", savepoint, null).is(400);
    assertEquals(epoch, status().getString("epoch"));

    // That is the type which curl gives a file.
    String[] headers = {
      "Content-Type",
      "application/x-www-form-urlencoded",
      "Idempotency-Key",
      id,
      "Parley-Nodes",
      "1"
    };
    JsonObject loaded = api.call("POST", savepoint, file, headers).is(200).json();
    assertEquals(loaded, api.call("POST", savepoint, file, headers).is(200).json());
    assertNotEquals(epoch, loaded.getString("epoch"));
    assertEquals(loaded.getString("epoch"), status().getString("epoch"));
    assertArrayEquals(bytes("good"), state());
    assertEquals(1, status().getJsonObject("lag").getInt("entries"));
    assertNull(
        fault(
            send("POST", member + "/acks", "{'epoch':'" + epoch + "','cursors':{}}"),
            409,
            "stale-epoch"));
    eventually(
        "the load is audited", () -> api.get("/audit").text(), all -> all.contains(savepoint));
  }

  @Test
  void theCommandsBringBackADeletedGroupWithALargeState() {
    byte[] large = new byte[12 << 20];
    new Random(1).nextBytes(large);
    handleEntry(large);
    Path file = folder.resolve("before.savepoint");
    parley("save", file).expect(0, "Saved " + id);
    api.call("DELETE", group, null).is(204);
    parley("save", folder.resolve("none")).expect(6, id);

    parley("load", file).expect(0, "Loaded " + id);
    assertArrayEquals(large, state());
    assertEquals(0, status().getJsonObject("lag").getInt("entries"));
  }

  @Test
  void aRestrictedCallerSavesWhatItMayReadAndLoadsNothing() {
    api.get(savepoint, caller("readNames=ID readStreams=other")).is(403);
    api.get(savepoint, caller("readNames=other readStreams=ID")).is(403);
    String[] allowed = caller("readNames=ID writeNames=ID readStreams=ID");
    byte[] file = api.get(savepoint, allowed).is(200).body();
    api.call("POST", savepoint, file, allowed[0], allowed[1], "Content-Type", BYTES).is(403);
  }

  private String[] caller(String rights) {
    return new String[] {Admin.HEADER, Tokens.restricted(rights.replace("ID", id))};
  }
}
