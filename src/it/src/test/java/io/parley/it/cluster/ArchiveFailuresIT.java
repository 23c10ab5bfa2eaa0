package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.archive.store.SeaweedFs;
import io.parley.cli.Run;
import io.parley.identity.PrivateFile;
import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.FeedConsumer;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A mixed cluster archives to an S3 server, while the nodes and that server are killed in turn. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag("cluster")
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class ArchiveFailuresIT {
  private static final String URL = "s3://" + SeaweedFs.BUCKET + "/cold";
  private static final int LINES = 50;
  private static final int BATCHES_PER_STEP = 30;

  @ArquillianResource private ContainerController containers;
  @TempDir private Path folder;
  private final List<Server> servers = new ArrayList<>();
  private final AtomicInteger batches = new AtomicInteger();
  private SeaweedFs store;
  private Cluster cluster;
  private Path secret;

  @Test
  void aNewNodeDeliversEverythingOnceAndTheAuditorAcceptsTheBucket() throws Exception {
    store = SeaweedFs.create(folder.resolve("store"));
    secret = folder.resolve("secret");
    new PrivateFile("secret key", secret, 100).create(SeaweedFs.SECRET_KEY);
    cluster =
        Cluster.started(
            List.of(server("n1", "wildfly"), server("n2", "payara"), server("n3", "wildfly")));
    servers.forEach(server -> awaitState(server, "ok|slow"));
    String first = "/log/entries/" + cluster.client(0).origin() + "/0";
    cluster
        .client(0)
        .call("PATCH", "/streams/orders", NodeClient.JSON, "{\"archive\":{\"entries\":100}}")
        .expect(200);

    for (Server server : cluster.servers()) {
      long before = archived(server);
      appendDuring(() -> {});
      eventually("archiving goes on", () -> archived(server), now -> now > before);
      appendDuring(server::kill);
      if (server.setup().isPayara()) {
        restartWithoutTheStore(server, first);
      } else {
        server.start();
      }
      cluster.awaitEqual();
    }
    appendDuring(store::kill);
    store.start();
    for (Server server : cluster.servers()) {
      awaitArchivedAndCut(server);
    }

    Server joiner = server("n4", "wildfly");
    joiner.wipe();
    joiner.start();
    eventually(
        "the new node has caught up",
        () -> assertEquals(cluster.client(0).digest(), joiner.client().digest()));
    awaitArchivedAndCut(joiner);
    assertEverythingOnce(new FeedConsumer("").drain(joiner.client()));
    assertEverythingOnce(
        new FeedConsumer("stream=orders")
            .drain(servers.stream().map(Server::client).toArray(NodeClient[]::new)));

    Path policy = download(joiner, "/tlog/policy?quorum=1");
    Path receipt = download(joiner, first + "/receipt?witnesses=1&wait=PT20S");
    servers.forEach(Server::stop);
    Run.of("verify", receipt, "--policy", policy).expect(0, "proved: entry 0");
    Run.of(
            "audit",
            URL,
            "--endpoint",
            store.endpoint(),
            "--access-key",
            SeaweedFs.ACCESS_KEY,
            "--secret-key-file",
            secret,
            "--policy",
            policy,
            "--state",
            folder.resolve("audit"))
        .expect(0, "n1~", "n2~", "n3~");
  }

  /** The restart also empties the node's cache of archived objects. */
  private void restartWithoutTheStore(Server server, String archivedEntry) throws IOException {
    appendDuring(store::kill);
    server.start();
    for (Server each : servers) {
      awaitState(each, "unavailable");
      assertTrue(status(each).getJsonArray("warnings").toString().contains("Archive " + URL));
      assertTrue(get(each, "/metrics").body().contains("parley_archive_failure 1"));
      each.awaitReady();
      append(batches.getAndIncrement(), servers.indexOf(each));
      get(each, "/log/entries?order=desc&limit=1").expect(200);
    }
    for (String path : List.of(archivedEntry, "/log/feed")) {
      String problem = get(server, path).expect(503).body();
      assertTrue(problem.contains(URL), problem);
    }
    eventually("the log names the archive", server::log, log -> log.contains("Archive " + URL));
    store.start();
    servers.forEach(each -> awaitState(each, "ok|slow"));
    assertEquals("{\"n\":0}", get(server, archivedEntry).expect(200).body());
  }

  private void appendDuring(Runnable failure) {
    int start = batches.get();
    CompletableFuture<Void> producer =
        CompletableFuture.runAsync(
            () -> {
              for (int batch = start; batch < start + BATCHES_PER_STEP; batch++) {
                append(batch, batch);
                if (batch % 4 == 3) {
                  // As if the response had been lost.
                  append(batch, batch + 1);
                }
                batches.incrementAndGet();
              }
            });
    eventually("appends are under way", batches::get, done -> done > start + BATCHES_PER_STEP / 2);
    failure.run();
    producer.join();
  }

  /** Tries one node after the other. */
  private void append(int batch, int firstNode) {
    String lines =
        IntStream.range(batch * LINES, (batch + 1) * LINES)
            .mapToObj(n -> "{\"n\":" + n + "}\n")
            .collect(Collectors.joining());
    AtomicInteger node = new AtomicInteger(firstNode);
    eventually(
        "batch " + batch + " is acknowledged",
        () ->
            cluster
                .client(node.getAndIncrement() % 3)
                .call(
                    "POST",
                    "/streams/orders/entries",
                    "application/x-ndjson",
                    lines,
                    "Parley-Id",
                    "b" + batch),
        response -> response.status() / 100 == 2);
  }

  private void assertEverythingOnce(FeedConsumer consumer) {
    assertIterableEquals(
        IntStream.range(0, batches.get() * LINES).boxed().toList(),
        consumer.items().stream()
            .map(item -> item.getJsonObject("json").getInt("n"))
            .sorted()
            .toList());
  }

  private void awaitArchivedAndCut(Server server) {
    awaitState(server, "ok|slow");
    eventually(
        "most entries are archived",
        () -> archived(server),
        entries -> entries > 0.75 * LINES * batches.get());
    eventually(
        "most entries are cut at " + server,
        () -> cut(server),
        entries -> entries > 0.5 * LINES * batches.get());
  }

  private static double cut(Server server) {
    return get(server, "/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("parley_retention_cut_total "))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
        .sum();
  }

  private Server server(String name, String product) {
    Map<String, String> settings =
        Map.of(
            "parley.archive.url",
            URL,
            "parley.archive.s3.endpoint",
            store.endpoint().toString(),
            "parley.archive.s3.access-key",
            SeaweedFs.ACCESS_KEY,
            "parley.archive.s3.secret-key-file",
            secret.toString(),
            "parley.retention.identities",
            "30s");
    Server server =
        new Server(
            name,
            new ServerSetup(product, ServerSetup.of(product).installation(), settings),
            containers);
    servers.add(server);
    return server;
  }

  private static void awaitState(Server server, String state) {
    eventually(
        "the archive is " + state + " at " + server,
        () -> status(server).getJsonObject("archive"),
        archive -> archive.getString("state").matches(state));
  }

  private static long archived(Server server) {
    return status(server).getJsonObject("archive").getInt("entries");
  }

  private static JsonObject status(Server server) {
    return get(server, "/status").expect(200).json();
  }

  private Path download(Server server, String path) throws IOException {
    return Files.writeString(
        Files.createTempFile(folder, "", ""), get(server, path).expect(200).body());
  }

  private static Answer get(Server server, String path) {
    return server.client().call("GET", path, null, null);
  }

  @AfterEach
  void stop() {
    servers.stream().filter(Server::isAlive).forEach(Server::stop);
    if (store != null) {
      store.close();
    }
  }
}
