package io.parley.it.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.node.oidc.MockProvider;
import jakarta.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The shared cluster cannot show this, because its users come from a file. */
@NullMarked
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.FULL)
class IdentitiesIT {
  private static final String ANN = "/users/ann?scope=cluster";
  private static final String PASSWORD = "a good password";

  @ArquillianResource private ContainerController containers;

  @Test
  void nobodyGetsAccessByASplitOrByRenaming() throws Exception {
    try (MockProvider provider = new MockProvider()) {
      Map<String, String> settings =
          Map.of(
              "parley.admin-password-file",
              Admin.file().toString(),
              "parley.oidc.issuer",
              provider.issuer,
              "parley.oidc.client-id",
              "parley",
              "parley.oidc.groups",
              "staff: parley-reader");
      ServerSetup setup =
          new ServerSetup("wildfly", ServerSetup.of("wildfly").installation(), settings);
      Cluster cluster =
          Cluster.started(
              List.of(new Server("n1", setup, containers), new Server("n2", setup, containers)));
      try {
        signOn(cluster.server(0), provider);
        removeAndChange(cluster);
      } finally {
        cluster.stop();
      }
    }
  }

  private static JsonObject send(NodeClient node, String method, String path, String json) {
    NodeClient.Answer answer = node.call(method, path, NodeClient.JSON, json.replace('\'', '"'));
    assertEquals(2, answer.status() / 100, answer::body);
    return answer.json();
  }

  private static NodeClient.Answer index(Server server, String authorization) {
    // A whole URL goes without the administrator's login.
    return server
        .client()
        .call("GET", server.url() + "/parley/api/v1/", null, null, Admin.HEADER, authorization);
  }

  private static void signOn(Server server, MockProvider provider) throws Exception {
    NodeClient node = server.client();
    String page = "'redirectUri':'http://127.0.0.1/parley/'";
    JsonObject started = send(node, "POST", "/sign-on/start", "{" + page + "}");
    String code = provider.authorize(URI.create(started.getString("url")));
    String finish =
        "{%s,'code':'%s','verifier':'%s'}".formatted(page, code, started.getString("verifier"));
    String token = send(node, "POST", "/sign-on/finish", finish).getString("token");
    JsonObject caller = index(server, "Bearer " + token).expect(200).json().getJsonObject("caller");
    assertEquals("sso:17", caller.getString("name"));
    assertEquals("ann", caller.getString("alias"));
  }

  private static void removeAndChange(Cluster cluster) {
    String user = "{'password':'%s','roles':['parley-reader']}".formatted(PASSWORD);
    send(cluster.client(0), "PUT", ANN, user);
    cluster.awaitEqual();
    assertLogins(cluster, 200);
    cluster.split(cluster.server(1));
    cluster.client(0).call("DELETE", ANN, null, null).expect(204);
    send(cluster.client(1), "PUT", ANN, "{'roles':['parley-writer']}");
    cluster.heal();
    cluster.awaitEqual();
    assertLogins(cluster, 401);

    cluster.server(1).kill();
    cluster.server(1).restart();
    cluster.awaitEqual();
    assertLogins(cluster, 401);

    send(cluster.client(0), "PUT", ANN, "{'roles':['parley-writer']}");
    cluster.awaitEqual();
    assertLogins(cluster, 200);
  }

  private static void assertLogins(Cluster cluster, int status) {
    for (Server server : cluster.servers()) {
      index(server, Admin.basic("ann", PASSWORD)).expect(status);
    }
  }
}
