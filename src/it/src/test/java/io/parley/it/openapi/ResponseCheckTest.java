package io.parley.it.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import com.sun.net.httpserver.HttpServer;
import io.parley.it.api.ApiClient;
import io.parley.it.support.NodeClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs tests against a server whose every response has a status that is not described. */
class ResponseCheckTest {
  @Test
  void aTestFailsAfterwardsWithEachMismatchOnce() {
    assertEquals(
        List.of(
            "GET /api/v1/counters/{name} 203: the status is not described",
            "GET /api/v1/status 203: the status is not described"),
        reportedBy("usesBothClients"));
  }

  @Test
  void aReleasedNodeIsCheckedOnlyAfterItsUpgrade() {
    assertEquals(
        List.of("GET /api/v1/stats 203: the status is not described"), reportedBy("upgrades"));
  }

  private static List<String> reportedBy(String method) {
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(Calls.class, method))
                .configurationParameter("junit.jupiter.conditions.deactivate", "*DisabledCondition")
                .build(),
            results);
    assertEquals(1, results.getSummary().getTestsFailedCount());
    String message = results.getSummary().getFailures().get(0).getException().getMessage();
    return message.lines().filter(line -> line.startsWith("GET")).toList();
  }

  @Disabled("These fail on purpose, and only the enclosing class runs them")
  static class Calls {
    private HttpServer server;
    private int port;

    @BeforeEach
    void start() throws IOException {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext(
          "/",
          exchange -> {
            exchange.sendResponseHeaders(203, -1);
            exchange.close();
          });
      server.start();
      port = server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
      server.stop(0);
    }

    private void get(String path) {
      new ApiClient(port).get(path, "Authorization", "none").is(203);
    }

    @Test
    void usesBothClients() {
      get("/counters/a");
      get("/counters/b");
      String status = new ApiClient(port).uri("/status").toString();
      new NodeClient(port, port).call("GET", status, null, null).expect(203);
    }

    @Test
    void upgrades() {
      ResponseCheck.setReleased(port, true);
      get("/status");
      ResponseCheck.setReleased(port, false);
      get("/stats");
    }
  }
}
