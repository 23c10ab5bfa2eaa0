package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiClient;
import io.parley.it.server.Server;
import io.parley.it.support.CheckpointClient;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cut-off node's writes are carried to the others by hand. */
@Tag(Tier.DEFAULT)
class ExportIT extends ClusterTest {
  private static final String IMPORT = "/replica/import";

  private static ApiClient api(Server server) {
    return new ApiClient(URI.create(server.url()).getPort());
  }

  @AfterEach
  void heal() {
    cluster.heal();
    cluster.awaitEqual();
  }

  @Test
  void fromWildFlyToPayara() {
    carry(cluster.on("wildfly"), cluster.on("payara"));
  }

  @Test
  @Tag(Tier.FULL)
  void fromPayaraToWildFly() {
    carry(cluster.on("payara"), cluster.on("wildfly"));
  }

  private void carry(Server from, Server to) {
    String name = "export-" + from.name();
    String cursor = to.client().replica().getString("cursor");
    cluster.split(from);
    JsonObject entry = from.client().append("{\"id\":\"" + name + "\"}");
    from.client().put(name, "carried");
    CheckpointClient.State state = new CheckpointClient.State(name.hashCode(), 40, -1);
    CheckpointClient checkpoints = new CheckpointClient(from);
    checkpoints.open(name, false, CheckpointClient.LONG);
    // Later than the checkpoints that other tests have completed.
    assertEquals(200, checkpoints.submit(name, from.name(), Integer.MAX_VALUE, state));
    byte[] file = api(from).get("/replica/export?after=" + cursor).is(200).body();
    assertEquals(0, api(from).call("HEAD", "/replica/export", null).is(200).body().length);
    api(from).get("/replica/export?after=x").is(400);

    ApiClient target = api(to);
    byte[] damaged = file.clone();
    damaged[25] ^= 1;
    assertEquals(16, target.call("POST", IMPORT, damaged).is(400).json().getInt("position"));
    assertEquals(
        100_000,
        target
            .call("POST", IMPORT, Arrays.copyOf(file, 100_000))
            .is(400)
            .json()
            .getInt("position"));
    target.call("POST", IMPORT, null).is(400);
    target.call("PUT", "/drain", null).is(200);
    try {
      target.call("POST", IMPORT, file).is(503);
    } finally {
      target.call("DELETE", "/drain", null).is(200);
    }
    assertEquals(Optional.empty(), to.client().register(name));

    // The type that curl sends by default.
    assertEquals(
        1,
        target
            .call("POST", IMPORT, file, "Content-Type", "application/x-www-form-urlencoded")
            .is(200)
            .json()
            .getInt("entries"));
    assertEquals(
        0,
        target
            .chunked(
                "POST",
                IMPORT,
                new ByteArrayInputStream(file),
                "Content-Type",
                "application/octet-stream")
            .is(200)
            .json()
            .getInt("entries"));
    for (Server server : cluster.without(from)) {
      eventually(
          server + " has the writes", () -> server.client().register(name), Optional::isPresent);
      assertTrue(
          server.client().payload(entry.getString("origin"), entry.getInt("sequence")).isPresent());
      assertEquals(state.head(), new CheckpointClient(server).read(name, from.name()));
    }
    from.client().call("DELETE", "/checkpoints/" + name, null, null).expect(200);
  }
}
