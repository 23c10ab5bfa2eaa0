package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Closes a month at real nodes, and checks the result as a customer and an auditor would. */
@Tag(Tier.DEFAULT)
@Order(Integer.MAX_VALUE) // Other tests read the whole log, and count the commits in it.
class StatementsIT extends ClusterTest {
  private static final String VIEW = "/views/billing";
  private static final String STATEMENTS = VIEW + "/periods/2025-01/statements";

  @TempDir Path folder;

  @Test
  void aCustomersFileVerifiesOfflineAndFailsOnceADigitIsChanged() throws IOException {
    String definition =
        "{'streams':['billing'],'time':'/t','key':'/who','period':'month','values':{'units':{'sum':'/n'}}}";
    cluster.client(0).call("PUT", VIEW, NodeClient.JSON, definition.replace('\'', '"')).expect(201);
    try {
      use(1, "acme", 1000);
      use(2, "acme", 363);
      use(2, "globex", 77);
      assertEquals("final", close(0).expect(201).json().getString("status"));
      cluster.awaitEqual();
      assertEquals(1, close(1).expect(200).json().getInt("number"));
      use(1, "acme", 1000);
      assertEquals(2, close(1).expect(201).json().getInt("number"));

      String file = download(2, STATEMENTS + "/1/receipt?key=acme&entries=true&witnesses=2");
      assertFalse(file.contains("globex"));
      Path policy = save(download(2, "/tlog/policy?quorum=2"));
      Run.of("verify", save(file), "--policy", policy).expect(0, "1363");
      Run.of("verify", save(file.replace("\"1363\"", "\"2363\"")), "--policy", policy)
          .expect(1, "units", "1363", "2363");

      download(2, STATEMENTS + "/2/receipt?key=acme&witnesses=2");
      Run.of(
              "recompute",
              cluster.server(2).url(),
              "billing",
              "2025-01",
              "--partial",
              "--policy",
              save(download(2, "/tlog/policy?quorum=none")),
              "--user",
              Admin.NAME,
              "--password-file",
              Admin.file())
          .expect(0);
    } finally {
      cluster.client(0).call("DELETE", VIEW + "?confirm=true", null, null).expect(204);
    }
  }

  @Test
  void aPriceThatLosesInASplitIsReportedUntilItIsSettled() {
    String view = "/views/rivals";
    String priced =
        "{'streams':['rivals'],'period':'month','computed':{'net':'n * %d'},'values':{'net':{'sum':'net'}}}";
    put(0, view, priced.formatted(1)).expect(201);
    cluster.awaitEqual();
    try {
      cluster.split(cluster.server(1));
      put(0, view + "?from=2025-02", priced.formatted(3)).expect(200);
      put(1, view + "?from=2025-02", priced.formatted(2)).expect(200);
      cluster.heal();
      cluster.awaitEqual();

      awaitConflicts(1);
      String price = "computed.net changes from \"n * 3\" to \"n * 2\"";
      command("status").expect(0, price);
      JsonObject status = cluster.client(2).call("GET", view, null, null).expect(200).json();
      assertTrue(status.getString("definitionConflict").contains(price), status::toString);
      assertTrue(download(1, view + "/periods/2025-02").contains("has a conflict"));

      put(2, view + "?from=2025-02&confirm=true", priced.formatted(3)).expect(200);
      awaitConflicts(0);
    } finally {
      cluster.heal();
      cluster.awaitEqual();
      cluster.client(0).call("DELETE", view + "?confirm=true", null, null);
    }
  }

  private NodeClient.Answer put(int node, String path, String json) {
    return cluster.client(node).call("PUT", path, NodeClient.JSON, json.replace('\'', '"'));
  }

  private Run command(String... words) {
    Stream<Object> login =
        Stream.of(
            "--url",
            cluster.server(1).url(),
            "--user",
            Admin.NAME,
            "--password-file",
            Admin.file());
    return Run.of(Stream.concat(Stream.of(words), login).toArray());
  }

  private void awaitConflicts(int count) {
    for (Server server : cluster.servers()) {
      eventually(
          server + " has " + count + " conflicts",
          () -> server.client().call("GET", "/status", null, null).expect(200).json(),
          status ->
              status.getOrDefault("conflicts", JsonValue.EMPTY_JSON_ARRAY).asJsonArray().size()
                  == count);
      String metrics = server.client().call("GET", "/metrics", null, null).expect(200).body();
      assertTrue(metrics.matches("(?s).*\\nparley_definition_conflicts\\S* " + count + "\\b.*"));
    }
  }

  private void use(int node, String customer, int units) {
    String json =
        "{\"t\":\"2025-01-05T10:00:00Z\",\"who\":\"%s\",\"n\":%d}".formatted(customer, units);
    cluster
        .client(node)
        .call("POST", "/streams/billing/entries", NodeClient.JSON, json)
        .expect(201);
  }

  private NodeClient.Answer close(int node) {
    return cluster.client(node).call("POST", STATEMENTS, null, null);
  }

  private String download(int node, String path) {
    return eventually(
            path,
            () -> cluster.client(node).call("GET", path, null, null),
            response -> response.status() == 200)
        .body();
  }

  private Path save(String text) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "", ""), text);
  }
}
