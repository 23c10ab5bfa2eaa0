package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.ClusterOperationSuite;
import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.server.ServerSetup;
import io.parley.it.support.JsonText;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jboss.arquillian.container.test.api.ContainerController;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A view's totals equal those of the file, at every node and whatever happens to the log. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
@Tag("cluster")
@Tag(ClusterOperationSuite.TAG)
@Tag(Tier.FULL)
class ViewsIT {
  private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

  @ArquillianResource private ContainerController containers;

  @Test
  void monthlyTotalsSurviveCopiesASplitAKillTheArchiveAndAnErasure() throws IOException {
    List<Server> servers =
        List.of(server("n1", "wildfly"), server("n2", "payara"), server("n3", "wildfly"));
    try {
      Cluster cluster = Cluster.started(servers);
      NodeClient first = cluster.client(0);
      List<Commit> all = Commit.all();
      send(
          first,
          "PUT",
          "/views/commits",
          "{'streams':['git.*'],'time':'/at','zone':'%s','values':{'added':{'sum':'/added'}}}"
              .formatted(ZONE));
      cluster.awaitEqual();

      cluster.split(cluster.server(2));
      append(cluster.client(2), all.subList(1000, all.size()));
      append(first, all.subList(0, 2000));
      append(first, all.subList(0, 500));
      assertTotals(all.subList(1000, all.size()), cluster.client(2));
      cluster.heal();
      cluster.server(0).kill();
      cluster.server(0).restart();
      assertTotals(all, cluster);

      send(first, "PATCH", "/streams/git.*?confirm=true", "{'archive':{'entries':1}}");
      eventually("both logs are cut", () -> cutLogs(first), count -> count == 2);
      assertTotals(all, cluster);

      String author = all.get(all.size() / 2).author();
      send(first, "POST", "/log/erasures", "{'key':'" + author + "','reason':'asked'}");
      List<Commit> rest = all.stream().filter(one -> !one.author().equals(author)).toList();
      assertTotals(rest, cluster);
      eventually(
          "the erasure is finished",
          () -> get(first, "/status").getJsonObject("erasures"),
          erasures -> erasures.getBoolean("finished"));

      cluster.server(2).stop();
      cluster.server(2).wipe();
      cluster.server(2).restart();
      assertTotals(rest, cluster);
      String other = rest.get(0).author();
      assertEquals(
          rest.stream().filter(one -> one.author().equals(other)).count(),
          items(get(cluster.client(2), "/views/commits/entries?limit=1000&key=" + other)).size());
    } finally {
      servers.stream().filter(Server::isAlive).forEach(Server::kill);
    }
  }

  private Server server(String name, String product) {
    ServerSetup setup = ServerSetup.of(product);
    Map<String, String> settings = new HashMap<>(setup.settings());
    settings.put("parley.retention.identities", "1s");
    return new Server(name, new ServerSetup(product, setup.installation(), settings), containers);
  }

  private static void append(NodeClient node, List<Commit> commits) {
    for (int from = 0; from < commits.size(); from += 500) {
      String lines =
          commits.subList(from, Math.min(commits.size(), from + 500)).stream()
              .map(
                  one ->
                      "{\"op\":\"append\",\"stream\":\"git.main\",\"entryKey\":\"%s\",\"id\":\"%s\",\"json\":%s}\n"
                          .formatted(one.author(), one.id(), one.line()))
              .collect(Collectors.joining());
      node.call("POST", "/batch?atomic=true", "application/x-ndjson", lines).expect(200);
    }
  }

  private static long cutLogs(NodeClient node) {
    return get(node, "/retention").getJsonArray("logs").getValuesAs(JsonObject.class).stream()
        .filter(log -> log.getJsonNumber("firstSequence").longValue() > 0)
        .count();
  }

  private static void assertTotals(List<Commit> commits, Cluster cluster) {
    cluster.awaitEqual();
    cluster.servers().forEach(server -> assertTotals(commits, server.client()));
  }

  private static void assertTotals(List<Commit> commits, NodeClient node) {
    Map<String, Long> direct = new TreeMap<>();
    for (Commit one : commits) {
      long at = JsonText.object(one.line()).getJsonNumber("at").longValue();
      YearMonth month = YearMonth.from(Instant.ofEpochSecond(at).atZone(ZONE));
      direct.merge(month + " " + one.author(), one.added(), Long::sum);
    }
    // Only the refusal of a view that is behind is repeated, never a wrong result.
    NodeClient.Answer response =
        eventually(
            "the view answers",
            () -> node.call("GET", "/views/commits/totals?window=month&by=key", null, null),
            one -> one.status() != 503);
    Map<String, Long> totals = new TreeMap<>();
    for (JsonObject item : items(response.expect(200).json())) {
      totals.put(
          item.getString("start").substring(0, 7) + " " + item.getString("key"),
          Long.parseLong(item.getJsonObject("values").getString("added")));
    }
    assertEquals(direct, totals);
  }

  private static void send(NodeClient node, String method, String path, String json) {
    NodeClient.Answer response = node.call(method, path, NodeClient.JSON, json.replace('\'', '"'));
    assertEquals(2, response.status() / 100, response::body);
  }

  private static JsonObject get(NodeClient node, String path) {
    return node.call("GET", path, null, null).expect(200).json();
  }

  private static List<JsonObject> items(JsonObject page) {
    return page.getJsonArray("items").getValuesAs(JsonObject.class);
  }
}
