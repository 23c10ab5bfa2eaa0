package io.parley.it.upgrade;

import io.parley.it.Tier;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.node.oidc.MockProvider;
import io.parley.run.Secrets;
import jakarta.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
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
import org.junit.jupiter.api.io.TempDir;

/** As {@link ReleasedApiIT}, for single sign-on, which needs a node with a provider. */
@NullMarked
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(Tier.FULL)
class ReleasedSignOnApiIT {
  @ArquillianResource private ContainerController containers;

  @Test
  void everyResponseHasWhatTheReleaseHad(@TempDir Path folder) throws Exception {
    try (MockProvider provider = new MockProvider()) {
      Map<String, String> settings =
          Map.of(
              "parley.oidc.issuer",
              provider.issuer,
              "parley.oidc.client-id",
              "parley",
              "parley.oidc.client-secret-file",
              Secrets.file(folder.resolve("secret")).toString(),
              "parley.oidc.groups",
              "staff: parley-reader");
      Server server =
          new Server(
              "n1",
              new ServerSetup("wildfly", ServerSetup.of("wildfly").installation(), settings),
              containers);
      Cluster cluster = Cluster.started(List.of(server));
      try {
        signOn(new ResponseShapes(server, server.url() + "/parley/"), provider);
      } finally {
        cluster.stop();
      }
    }
  }

  private static void signOn(ResponseShapes shapes, MockProvider provider) throws Exception {
    String[] anonymous = {Admin.HEADER, ""};
    shapes.get("/sign-on", anonymous).is(200);
    JsonObject started =
        shapes.json("POST", "/sign-on/start", "{'redirectUri':'@'}", anonymous).is(200).json();
    shapes.let("code", provider.authorize(URI.create(started.getString("url"))));
    shapes.let("verifier", started.getString("verifier"));
    String finish = "{'redirectUri':'@','code':'{code}','verifier':'{verifier}'}";
    shapes.json("POST", "/sign-on/finish", finish, anonymous).is(200);
    shapes.json("POST", "/sign-on/finish#again", finish, anonymous).is(403);
    shapes.assertCover("responses-of-sign-on.txt");
  }
}
