package io.parley.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.parley.node.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class LayoutTest {
  @TempDir Path folder;

  private List<NodeSpec> create(Map<String, String> given) throws IOException {
    Properties properties = new Properties();
    properties.putAll(given);
    return new Layout(RunSettings.from(properties), folder).create();
  }

  private static List<String> values(List<NodeSpec> nodes, String setting) {
    return nodes.stream().map(node -> node.settings().getOrDefault(setting, "")).toList();
  }

  @Test
  void aSingleNodeTakesTheSettingsThatDifferBetweenNodes() throws IOException {
    Map<String, String> own =
        Map.of(
            "parley.node-id",
            "till",
            "parley.hazelcast.port",
            "5801",
            "parley.hazelcast.members",
            "a:1",
            "parley.tlog.key-file",
            "/keys/till",
            "parley.db.url",
            "jdbc:postgresql://db/parley");
    Map<String, String> given = new HashMap<>(own);
    given.put("parley.run.nodes", "1");
    List<NodeSpec> nodes = create(given);
    own.forEach((name, value) -> assertEquals(List.of(value), values(nodes, name)));
    assertEquals(5801, nodes.get(0).ports().get(2).number());
    assertEquals(List.of(""), values(nodes, "parley.backup.folder"));
  }

  @Test
  void withoutSitesAllNodesAreOneCluster() throws IOException {
    List<NodeSpec> nodes = create(Map.of());
    assertEquals(List.of("n1", "n2", "n3"), values(nodes, "parley.node-id"));
    assertEquals(1, values(nodes, "parley.cluster.secret-file").stream().distinct().count());
    assertEquals(List.of("", "", ""), values(nodes, "parley.link.url"));
    assertFalse(Files.exists(folder.resolve("sites")));
  }

  @Test
  void eachShopIsAClusterOfItsOwnWithTheSameAdministrator() throws IOException {
    List<NodeSpec> nodes = create(Map.of("parley.run.sites", "2"));
    assertEquals(List.of("n1", "n1", "n1"), values(nodes, "parley.node-id"));
    assertEquals(folder.resolve("sites/paris/n1"), nodes.get(2).directory());
    assertEquals(
        List.of("127.0.0.1:5701", "127.0.0.1:5702", "127.0.0.1:5703"),
        values(nodes, "parley.hazelcast.members"));
    String headquarters = "http://127.0.0.1:8080/parley";
    assertEquals(List.of("", headquarters, headquarters), values(nodes, "parley.link.url"));
    for (String name :
        List.of(
            "cluster.secret-file",
            "tlog.key-file",
            "archive.url",
            "backup.folder",
            "db.url",
            "http.advertised",
            "link.token-file")) {
      assertEquals(3, values(nodes, "parley." + name).stream().distinct().count(), name);
    }
    assertEquals(1, values(nodes, "parley.admin-password-file").stream().distinct().count());
  }

  @Test
  void aSecondStartHasTheSameSettings() throws IOException {
    List<NodeSpec> first = create(Map.of("parley.run.sites", "2"));
    for (NodeSpec node : first) {
      Files.createDirectories(node.data());
    }
    assertEquals(first, create(Map.of("parley.run.sites", "2")));
  }

  @Test
  void aShopGetsTheUsersSettingsExceptThoseOfOneCluster() throws IOException {
    List<NodeSpec> nodes =
        create(
            Map.of(
                "parley.run.sites", "1",
                "parley.run.demo", "true",
                "parley.link.margin", "1d",
                "parley.archive.url", "/archive",
                "parley.cluster.secret-file", "/secret"));
    assertEquals(List.of("1d", "1d"), values(nodes, "parley.link.margin"));
    assertEquals(List.of("http://127.0.0.1:8080", ""), values(nodes, "parley.http.playground"));
    assertEquals(
        List.of("/secret", folder.resolve("sites/berlin/secret").toString()),
        values(nodes, "parley.cluster.secret-file"));
    assertNotEquals("/archive", values(nodes, "parley.archive.url").get(1));
  }

  @Test
  void everyNodeSyncsUnlessTheUserSaysOtherwise() throws IOException {
    assertEquals(
        List.of(true, true, true), syncs(Map.of("parley.run.nodes", "2", "parley.run.sites", "1")));
    assertEquals(
        List.of(false, false), syncs(Map.of("parley.db.sync", "false", "parley.run.sites", "1")));
  }

  private List<Boolean> syncs(Map<String, String> given) throws IOException {
    return create(given).stream()
        .map(node -> Settings.read(name -> Optional.ofNullable(node.settings().get(name)), "host"))
        .map(settings -> settings.get(Settings.DB_SYNC))
        .toList();
  }
}
