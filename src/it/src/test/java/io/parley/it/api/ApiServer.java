package io.parley.it.api;

import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.ContainerController;

/** One node, alone, with an empty database: shared by the tests of the API. */
public final class ApiServer {
  private static final String READ_PATIENCE = "PT10S";

  /** The proxy that the node trusts: another address of this machine, which no other test uses. */
  static final String PROXY = "127.0.0.9";

  private static ApiServer shared;

  private final Server server;
  private final ApiClient client = new ApiClient(Ports.of("n1", "http"));

  private ApiServer(Server server) {
    this.server = server;
  }

  /** Returns the ready node. If it is not running, stops the other servers and starts it. */
  static ApiServer running(ContainerController containers) throws Exception {
    if (shared == null) {
      for (String other : List.of("n1", "n2", "n3")) {
        if (containers.isStarted(other)) {
          containers.stop(other);
        }
      }
      ServerSetup tested = ServerSetup.tested();
      Server server =
          new Server(
              "n1",
              new ServerSetup(tested.product(), tested.installation(), settings()),
              containers);
      server.wipe();
      server.boot();
      shared = new ApiServer(server);
    }
    if (!shared.server.isAlive()) {
      shared.server.boot();
    }
    if (!shared.server.isDeployed()) {
      shared.server.deploy();
    }
    return shared;
  }

  private static Map<String, String> settings() throws IOException {
    return Map.of(
        "parley.admin-password-file",
        Admin.file().toString(),
        "parley.read-patience",
        READ_PATIENCE,
        "parley.http.hosts",
        "parley.example.org",
        "parley.http.advertised",
        "http://n1.localhost:" + Ports.of("n1", "http"),
        "parley.http.public-url",
        "http://127.0.0.1:" + Ports.of("n1", "http"),
        "parley.http.proxies",
        PROXY,
        "parley.http.embed",
        "http://localhost:" + embeddingPort(),
        "parley.jwt.issuer",
        Tokens.ISSUER,
        "parley.jwt.audience",
        Tokens.AUDIENCE,
        "parley.jwt.keys",
        Tokens.keys().toString());
  }

  /** The port of the application on localhost that may frame the customer's page. */
  public static int embeddingPort() {
    return Ports.of("n1", "embedding");
  }

  /** Makes room for the tests that have another use for the servers. */
  public static void stop() {
    if (shared != null) {
      if (shared.server.isAlive()) {
        shared.server.stop();
      }
      shared = null;
    }
  }

  ApiClient client() {
    return client;
  }

  Server server() {
    return server;
  }
}
