package io.parley.it.deploy;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.Codec;
import io.parley.client.ConsumerGroup;
import io.parley.client.ParkedEntry;
import io.parley.client.Parley;
import io.parley.it.server.Deployments;
import io.parley.it.server.Nodes;
import io.parley.it.server.Server;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.it.support.Program;
import io.parley.tally.Misdeclared;
import io.parley.tally.Tally;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** The checks of {@link BesideOthersIT} that concern processors. */
@NullMarked
final class DeployedProcessors implements AutoCloseable {
  private static final Path CLIENT = Deployments.WAR.resolveSibling("parley-client.jar");

  private final Server server;
  private final Parley parley;

  DeployedProcessors(Server server) {
    this.server = server;
    this.parley = Parley.at(URI.create(server.url())).login(Admin.NAME, Admin.password()).connect();
  }

  /** The example must be deployed, and is not afterwards. */
  void theExampleMetersUsage(WebArchive example) {
    meter("1", "ann", "{\"units\":3}").expect(201);
    meter("1", "ann", "{\"units\":3}").expect(200);
    meter("2", "bob", "{\"units\":5}").expect(201);
    meter("3", "ann", "{\"minutes\":1}").expect(201);
    meter("4", "ann", "{\"units\":4}").expect(201);
    awaitUsage("{\"ann\":7,\"bob\":5}");
    assertParked(parley.group("metering"), "The event has no units");

    server.deployments().undeploy("kiosk.war");
    assertEquals(List.of(), parley.group("metering").status().members());
    meter("5", "bob", "{\"units\":1}").expect(201);
    server.deployments().deploy(example);
    awaitUsage("{\"ann\":7,\"bob\":6}");
    server.deployments().undeploy("kiosk.war");
  }

  private NodeClient.Answer meter(String id, String customer, String data) {
    String event =
        """
        {"specversion":"1.0","source":"/meter","type":"used","id":"%s","partitionkey":"%s","data":%s}
        """
            .formatted(id, customer, data);
    return server
        .client()
        .call("POST", "/streams/usage/events", "application/cloudevents+json", event);
  }

  private void awaitUsage(String json) {
    String url = server.url() + "/kiosk/shop/usage";
    eventually(
        "the totals", () -> server.client().call("GET", url, null, null).body(), json::equals);
  }

  void theExampleProgramResumesItsCounts() throws IOException, InterruptedException {
    for (int run = 1; run <= 2; run++) {
      parley.stream("orders").append("{}", Codec.json(), AppendOptions.DEFAULT.withKey("eve"));
      try (Program program =
          new Program(
              Nodes.folder().resolve("order-counts.log"),
              "-cp",
              CLIENT.toString(),
              "src/it/src/test/java/io/parley/kiosk/OrderCounts.java",
              server.url(),
              Admin.file().toString())) {
        program.awaitLine("eve: " + run);
        program.stop();
        assertEquals(1, program.lines().stream().filter(line -> line.startsWith("eve")).count());
      }
    }
  }

  void undeploymentCheckpointsAndLeaves() {
    String word = "word-" + System.nanoTime();
    parley.stream("words").append("illegible", Codec.text());
    deploy(Tally.class);
    ConsumerGroup group = parley.group("tally");
    parley.stream("words").append(word, Codec.text());
    eventually(
        "the bean runs",
        () -> assertTrue(server.log().contains("Tallied " + word + ", managed: true")));
    server.deployments().undeploy("tally.war");
    assertEquals(Map.of(word, 1L), group.read(Tally.WORDS));
    assertParked(group, "IOException: cannot read it");
    assertEquals(List.of(), group.status().members());
  }

  void aWrongDeclarationFailsTheDeployment() {
    assertNotDeployed("so each would miss entries", Tally.class, Misdeclared.class);
    assertNotDeployed(
        "Misdeclared.count: executor: got java:comp/DefaultDataSource", Misdeclared.class);
  }

  private void assertNotDeployed(String reason, Class<?>... beans) {
    String message = assertThrows(Throwable.class, () -> deploy(beans)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  private void deploy(Class<?>... beans) {
    server
        .deployments()
        .deploy(
            ShrinkWrap.create(WebArchive.class, "tally.war")
                .addClasses(beans)
                .addAsLibrary(CLIENT.toFile()));
  }

  private static void assertParked(ConsumerGroup group, String error) {
    List<ParkedEntry> parked = group.parked();
    assertEquals(1, parked.size(), parked::toString);
    assertTrue(parked.get(0).error().contains(error), parked::toString);
  }

  @Override
  public void close() {
    parley.close();
  }
}
