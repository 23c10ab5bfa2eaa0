package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.cli.Run;
import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import io.parley.tlog.GoVerifier;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Both auditors against a node that cut its log, and one that began at the cut. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag("cluster")
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class CutLogAuditIT {
  private static final int FIRST = 768;
  private static final int EXPIRED = 800;
  private static final int ERASED = 1090;
  private static final int LAST = 1099;

  @ArquillianResource private ContainerController containers;
  @TempDir private Path folder;
  private Cluster cluster;
  private String origin;

  @Test
  void aLogThatWasCutAndPartlyErasedIsAcceptedAndTamperingIsNot() throws Exception {
    Server writer = new Server("n1", ServerSetup.of("wildfly"), containers);
    Server joiner = new Server("n2", ServerSetup.of("payara"), containers);
    cluster = Cluster.started(List.of(writer, joiner));
    NodeClient node = writer.client();
    origin = node.origin();
    append(node, 300);
    Path early = receipt(writer, 299);
    audit(writer.url(), "state").expect(0, "300 entries");

    append(node, 800);
    node.call("DELETE", entry(ERASED) + "/payload?reason=asked", null, null).expect(200);
    node.call(
            "PATCH",
            "/streams/clicks?confirm=true",
            NodeClient.JSON,
            "{\"retention\":{\"entries\":200}}")
        .expect(200);
    awaitCut(writer);
    joiner.kill();
    joiner.wipe();
    joiner.start();
    cluster.awaitEqual();
    awaitCut(joiner);

    verify(early).expect(0, "proved: entry 299");
    for (Server server : cluster.servers()) {
      verify(receipt(server, LAST)).expect(0, "sha256");
      verify(receipt(server, ERASED)).expect(0, "not in this receipt");
      verify(receipt(server, EXPIRED)).expect(0, "not in this receipt");
      assertEquals(
          FIRST,
          get(server, entry(FIRST - 1) + "/receipt").expect(410).json().getInt("firstSequence"));
      assertEquals("{\"items\":[]}", get(server, "/tlog/evidence").body());
    }
    audit(joiner.url(), "state").expect(5, "UNLINKED", "UNCHECKED");
    audit(joiner.url(), "state", "--partial")
        .expect(0, "UNLINKED", "256 of the 300", "300 to 767 are cut", "332 entries checked");
    assertFalse(audit(writer.url(), "state").expect(0).out().contains("linked"));
    audit(writer.url(), "new", "--partial").expect(0, "entries 0 to 767 are cut");
    for (Server server : cluster.servers()) {
      checkWithGo(server);
    }
  }

  private void checkWithGo(Server server) throws Exception {
    Path files = folder.resolve(server.name());
    GoVerifier go = new GoVerifier(files, log(server).getString("vkey"), List.of());
    go.checkLog(
        FIRST,
        "-url=" + server.url() + "/parley/api/v1/tlog/" + origin,
        "-authorization=" + Admin.authorization());
    assertEquals("accepted: " + ERASED, go.verdict(Files.readString(receipt(server, ERASED)), 0));
    audit(files, "copy-" + server.name(), "--partial").expect(0, "entries 0 to 767 are cut");
    Files.write(files.resolve("tile/0/003"), new byte[8192]);
    audit(files, "changed-" + server.name()).expect(1, "tile/0/003");
  }

  private void awaitCut(Server server) {
    eventually(
        "the cut",
        () -> get(server, "/tlog").body(),
        body -> body.contains("\"firstIndex\":" + FIRST));
    eventually("the expiry", () -> get(server, entry(EXPIRED)).expect(410));
  }

  private static JsonObject log(Server server) {
    return get(server, "/tlog").json().getJsonArray("items").getJsonObject(0);
  }

  private static void append(NodeClient node, int count) {
    node.call("POST", "/streams/clicks/entries", "application/x-ndjson", "{}\n".repeat(count))
        .expect(201);
  }

  private String entry(long sequence) {
    return "/log/entries/" + origin + "/" + sequence;
  }

  private Path receipt(Server server, long sequence) throws IOException {
    return download(server, entry(sequence) + "/receipt?witnesses=1&wait=PT20S");
  }

  private Path policy() throws IOException {
    return download(cluster.server(0), "/tlog/policy?quorum=1");
  }

  private Path download(Server server, String path) throws IOException {
    return Files.writeString(
        Files.createTempFile(folder, "", ""), get(server, path).expect(200).body());
  }

  private Run verify(Path receipt) throws IOException {
    return Run.of("verify", receipt, "--policy", policy());
  }

  private Run audit(Object source, String state, Object... more) throws IOException {
    return Run.of(
        "audit",
        source,
        more,
        "--policy",
        policy(),
        "--state",
        folder.resolve(state),
        "--user",
        Admin.NAME,
        "--password-file",
        Admin.file());
  }

  private static Answer get(Server server, String path) {
    return server.client().call("GET", path, null, null);
  }

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.stop();
    }
  }
}
