package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SignedHeads;
import jakarta.json.JsonObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.DEFAULT)
class TokensIT extends ClusterTest {
  private static int status(Server server, JsonObject issued) {
    String url = server.url() + "/parley/api/v1/counters";
    return server
        .client()
        .call("GET", url, null, null, Admin.HEADER, "Bearer " + issued.getString("token"))
        .status();
  }

  private static JsonObject issue(Server server) {
    String request = "{\"name\":\"reports\",\"roles\":[\"parley-reader\"]}";
    return server.client().call("POST", "/tokens", NodeClient.JSON, request).expect(201).json();
  }

  @Test
  void aTokenWorksAcrossASplitAndARevocationReachesAllNodes() {
    Server issuer = cluster.on("payara");
    Server other = cluster.on("wildfly");
    // The nodes learn each other's keys with the signed heads.
    issuer.client().append("{}");
    cluster.awaitEqual();
    SignedHeads.awaitAll(other.client());
    JsonObject issued;
    cluster.split(issuer);
    try {
      issued = issue(issuer);
      assertEquals(200, status(other, issued));
      other.client().call("DELETE", "/tokens/" + issued.getString("id"), null, null).expect(204);
      assertEquals(401, status(other, issued));
      assertEquals(200, status(issuer, issued));
    } finally {
      cluster.heal();
    }
    for (Server server : cluster.servers()) {
      eventually("the revocation at " + server, () -> status(server, issued), got -> got == 401);
    }
  }
}
