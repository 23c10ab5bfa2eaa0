package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.client.Appended;
import io.parley.client.Parley;
import io.parley.client.TrustPolicy;
import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.Eventually;
import io.parley.node.head.MockWitness;
import jakarta.json.JsonObject;
import java.net.URI;
import java.time.Instant;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node collects an outside witness's cosignature, and its peers serve it. */
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class OutsideWitnessIT extends ClusterTest {
  private static final String SETTING = "parley.tlog.witnesses";

  @Test
  void oneWitnessCosignsWhileAnotherHangs() throws Exception {
    Server server = cluster.on("payara");
    try (MockWitness working = new MockWitness("working.example");
        MockWitness hanging = new MockWitness("hanging.example");
        Parley reader = client(cluster.without(server).get(0))) {
      hanging.hold();
      server.deployments().undeploy("parley.war");
      server.deployments().setProperty(SETTING, working.setting() + "," + hanging.setting());
      try {
        server.deploy();
        String log = "parley/" + append(server).origin();
        Pattern named = Pattern.compile(Pattern.quote(log + "+") + "\\S+");
        String vkey =
            eventually(
                "the error names the key",
                () ->
                    named
                        .matcher(status(server, 0).getString("error"))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(),
                found -> true);
        working.register(vkey);
        TrustPolicy policy =
            TrustPolicy.parse(
                "log " + vkey + "\nwitness outside " + working.vkey() + "\nquorum outside\n");
        // The second head needs a consistency proof.
        for (int i = 0; i < 2; i++) {
          Appended id = append(server);
          assertEquals(id, reader.receipts().withWitnesses(3).fetch(id).verify(policy).id());
        }
        eventually(
            "the other is reported",
            () -> status(server, 1).getString("error"),
            error -> error.contains("timed out"));
      } finally {
        server.deployments().undeploy("parley.war");
        server.deployments().clearProperty(SETTING);
        server.deploy();
      }
      eventually(
          "its threads are gone",
          () -> assertFalse(server.process().jcmd("Thread.print").contains("parley-witness")));
    }
    cluster.awaitEqual();
  }

  /** Not through the Java client, which fails over to a peer while this node restarts. */
  private static Appended append(Server server) {
    JsonObject entry = server.client().append("{}");
    return new Appended(
        entry.getString("origin"),
        entry.getInt("sequence"),
        Instant.parse(entry.getString("timestamp")));
  }

  private static JsonObject status(Server server, int witness) {
    return server
        .client()
        .call("GET", "/tlog/keys", null, null)
        .expect(200)
        .json()
        .getJsonArray("witnesses")
        .getJsonObject(witness);
  }

  private static Parley client(Server server) {
    return Parley.at(URI.create(server.url()))
        .login(Admin.NAME, Admin.password())
        .timeout(Eventually.DEADLINE)
        .connect();
  }
}
