package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import io.parley.it.support.SignedHeads;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The restore drill, with the commands of the administrator's manual. */
@Tag(Tier.FULL)
class RestoreIT extends ClusterTest {

  @Test
  void aNodeThatIsRestoredWithoutPeersDoesNotFork() throws Exception {
    Server server = cluster.on("wildfly");
    Server second = cluster.on("payara");
    NodeClient node = server.client();
    String origin = node.origin();
    int sequence = node.append("{\"id\":\"restore.before\"}").getInt("sequence");
    node.increment("restore", 1);
    Path backup = backUp(node);
    Path ofSecond = backUp(second.client());
    node.append("{\"id\":\"restore.later\"}");
    node.increment("restore", 10);
    cluster.awaitEqual();
    SignedHeads.awaitAll(cluster.client(0));

    cluster.servers().forEach(Server::kill);
    try {
      restore(server, backup);
      server.start();
      assertNotEquals(origin, node.origin());
      assertEquals(Optional.of("{\"id\":\"restore.before\"}"), node.payload(origin, sequence));
      assertEquals(1, node.counter("restore"));
      assertTrue(get(node, "/status").toString().contains("restored from the backup"));
      node.append("{\"id\":\"restore.alone\"}");
      node.increment("restore", 100);
      // Ends the warning, which other tests of this cluster do not expect.
      server.restart();
      restore(second, ofSecond);
    } finally {
      cluster.without(server).forEach(Server::start);
    }
    assertTrue(get(second.client(), "/status").toString().contains("restored from the backup"));
    second.restart();
    cluster.awaitEqual();
    for (Server each : cluster.servers()) {
      assertEquals(111, each.client().counter("restore"));
      assertEquals(
          Optional.of("{\"id\":\"restore.later\"}"), each.client().payload(origin, sequence + 1L));
      assertEquals(List.of(), each.client().verify().getJsonArray("mismatches"));
      assertEquals(
          "writer", SignedHeads.awaitAll(each.client()).get(node.origin()).getString("role"));
      assertEquals(List.of(), get(each.client(), "/status").getJsonArray("problems"));
    }
  }

  private static JsonObject get(NodeClient node, String path) {
    return node.call("GET", path, null, null).expect(200).json();
  }

  private static Path backUp(NodeClient node) {
    String name =
        node.call("POST", "/backups", NodeClient.JSON, "{}").expect(202).json().getString("name");
    JsonObject ended =
        eventually(
            "the end of the backup",
            () -> get(node, "/backups/" + name),
            backup -> !backup.getString("state").equals("running"));
    assertEquals("complete", ended.getString("state"), ended.toString());
    return Path.of(get(node, "/backups").getString("folder"), name);
  }

  private static void restore(Server server, Path backup) throws Exception {
    String commands =
        Files.readAllLines(Path.of("src/docs/guides/backup.md")).stream()
            .dropWhile(line -> !line.contains("mkdir replaced"))
            .takeWhile(line -> !line.isBlank())
            .collect(Collectors.joining("\n"));
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-ec", commands)
            .directory(server.data().toFile())
            .redirectErrorStream(true);
    shell.environment().put("BACKUP", backup.toString());
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    Server.delete(server.data().resolve("replaced"));
  }
}
