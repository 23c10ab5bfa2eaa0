package io.parley.it.deploy;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.WithOthersSuite;
import io.parley.it.cluster.Cluster;
import io.parley.it.server.Deployments;
import io.parley.it.server.Ports;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.CheckpointClient;
import io.parley.it.support.Eventually;
import io.parley.kiosk.Shop;
import io.parley.ledger.Ledger;
import io.parley.neighbour.Neighbour;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.h2.jdbcx.JdbcDataSource;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs Parley with minimal configuration beside another application. Each must work as if it were
 * alone.
 */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag(WithOthersSuite.TAG)
@Tag(Tier.FULL)
class BesideOthersIT {
  private static final WebArchive EXAMPLE =
      ShrinkWrap.create(WebArchive.class, "kiosk.war")
          .addPackage(Shop.class.getPackage())
          .addAsLibrary(Deployments.WAR.resolveSibling("parley-client.jar").toFile());

  private static final String NAME = "J%C3%BCrgen%20%E2%82%AC";

  @ArquillianResource private ContainerController containers;

  @TempDir private Path folder;

  /** Like typical clients, this one uses HTTP/2 where available. */
  private final HttpClient http =
      HttpClient.newBuilder()
          .sslContext(AnyServer.trusted())
          .connectTimeout(Eventually.DEADLINE)
          .build();

  @ParameterizedTest
  @ValueSource(strings = {"wildfly", "payara"})
  void eachWorksAsIfItWereAlone(String product) throws Exception {
    Cluster.stopShared();
    ServerSetup setup = ServerSetup.of(product);
    Server server = new Server("n1", setup.shared(), containers);
    server.wipe();
    server.boot();
    try {
      assertEquals(List.of(), server.configuration().changedSince(setup.asItComes()));
      Deployments deployments = server.deployments();
      deployments.deploy(
          ShrinkWrap.create(WebArchive.class, "neighbour.war")
              .addPackage(Neighbour.class.getPackage()));
      String visits = "/neighbour/visits/" + NAME;
      assertEquals("Jürgen € 1", post(server.url() + visits));
      Map<String, String> client =
          Map.of(
              "parley.client.nodes",
              "http://127.0.0.1:" + Ports.reserved() + ", " + server.url(),
              "parley.client.user",
              Admin.NAME,
              "parley.client.password",
              Admin.password());
      client.forEach(deployments::setProperty);
      // Its processor has to wait for Parley.
      deployments.deploy(EXAMPLE);
      server.deploy();

      String secure = "https://127.0.0.1:" + deployments.httpsPort();
      assertEquals("Jürgen € 2", post(secure + visits));
      for (String url : List.of(server.url(), secure)) {
        String register = url + "/parley/api/v1/registers/" + NAME;
        call("PUT", register, "by " + url);
        assertEquals("by " + url, call("GET", register, ""));
        call("POST", url + "/parley/api/v1/log/entries", "by " + url);
      }
      post(server.url() + visits + "/crowd");
      assertEquals(2, server.client().entries().size());
      assertEquals(0, server.client().verify().getJsonArray("mismatches").size());

      String orders = server.url() + "/kiosk/shop/orders";
      assertEquals("nothing today", call("GET", orders + "/offer", ""));
      call("PUT", orders + "/offer", "apples");
      assertEquals("apples", call("GET", orders + "/offer", ""));
      assertEquals("1", call("POST", orders, "{\"apples\":3}"));
      assertEquals("2", call("POST", orders, "{\"apples\":4}"));
      assertEquals(4, server.client().entries().size());
      assertEquals("[{\"apples\":4},{\"apples\":3}]", call("GET", orders + "/customers/guest", ""));
      assertEquals("2 orders; on offer: apples", call("GET", orders, ""));
      eventually(
          "the client writes without HTTP",
          () -> {
            String offer = "pears " + System.nanoTime();
            call("PUT", orders + "/offer", offer);
            assertEquals(offer, call("GET", orders + "/offer", ""));
            return localBatches(server);
          },
          batches -> batches > 0);
      double before = localBatches(server);
      assertEquals("3", call("POST", orders, "{\"pears\":1}"));
      assertEquals(before + 2, localBatches(server));
      assertEquals(5, server.client().entries().size());
      ordersAreBilledOnce(server, deployments);
      try (DeployedProcessors processors = new DeployedProcessors(server)) {
        processors.theExampleMetersUsage(EXAMPLE);
        processors.theExampleProgramResumesItsCounts();
        post(server.url() + visits + "/disperse");
        processors.undeploymentCheckpointsAndLeaves();
        processors.aWrongDeclarationFailsTheDeployment();
      }
      client.keySet().forEach(deployments::clearProperty);

      deployments.undeploy("parley.war");
      assertEquals("Jürgen € 3", post(server.url() + visits));
    } finally {
      server.stop();
    }
  }

  private static WebArchive ledger(String url) throws URISyntaxException {
    String descriptor =
        """
        <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
          <data-source>
            <name>java:app/jdbc/ledger</name>
            <class-name>org.h2.jdbcx.JdbcDataSource</class-name>
            <url>%s</url>
            <user>ledger</user>
            <password>ledger</password>
          </data-source>
        </web-app>
        """;
    URI h2 = JdbcDataSource.class.getProtectionDomain().getCodeSource().getLocation().toURI();
    return ShrinkWrap.create(WebArchive.class, "ledger.war")
        .addPackage(Ledger.class.getPackage())
        .setWebXML(new StringAsset(descriptor.formatted(url)))
        .addAsLibrary(Path.of(h2).toFile())
        .addAsLibrary(Deployments.WAR.resolveSibling("parley-client.jar").toFile());
  }

  /** Tests an application that uses Parley within its own transactions. */
  private void ordersAreBilledOnce(Server server, Deployments deployments) throws Exception {
    String refusal =
        assertThrows(Throwable.class, () -> deployments.deploy(ledger("jdbc:h2:mem:ledger")))
            .getMessage();
    assertTrue(refusal.contains("jdbc:h2:mem:ledger is in memory"), refusal);
    deployments.deploy(ledger("jdbc:h2:file:" + folder.resolve("ledger") + ";WRITE_DELAY=0"));
    String orders = server.url() + "/ledger/orders";
    post(orders + "/ann");
    post(orders + "/bob");
    eventually(
        "each is billed once",
        () -> call("GET", orders, ""),
        "2 taken; order of ann, order of bob"::equals);
    server.client().put("ledger.offer", "pears");
    server.client().increment("ledger.orders", 3);
    eventually(
        "its beans hear of changes",
        () -> call("GET", orders + "/seen", ""),
        "{offer=pears, orders=3}"::equals);

    double before = localBatches(server);
    eventually(
        "a level applies without HTTP too",
        () -> {
          assertEquals("only at [n1]", post(orders + "/levels/two"));
          return localBatches(server);
        },
        batches -> batches > before);
    String own = orders + "/directly/" + server.client().origin();
    assertEquals("200", call("POST", own, Admin.authorization()));
    assertEquals("declined", call("POST", own, Admin.basic(Admin.NAME, "a wrong password")));
    assertEquals("declined", call("POST", own, Admin.basic(Admin.READER, Admin.password())));
    assertEquals("declined", call("POST", orders + "/directly/another", Admin.authorization()));
    assertEquals(1, server.client().counter("direct"));
    deployments.undeploy("ledger.war");
  }

  private static double localBatches(Server server) {
    return new CheckpointClient(server).metrics().getOrDefault("parley_local_batches_total", 0.0);
  }

  private String post(String url) throws IOException, InterruptedException {
    return call("POST", url, "");
  }

  private String call(String method, String url, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(Eventually.DEADLINE)
            .header(Admin.HEADER, Admin.authorization())
            .header("Content-Type", "text/plain")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    assertEquals(2, response.statusCode() / 100, () -> method + " " + url + ": " + response.body());
    return response.body();
  }
}
