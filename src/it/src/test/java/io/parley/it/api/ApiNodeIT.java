package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.PayaraShortSuite;
import io.parley.it.PayaraSuite;
import io.parley.it.Tier;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.support.SinkTargets;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The node itself: its index, figures, health, replica, peers and gossip. */
@Tag(Tier.DEFAULT)
@Tag(PayaraShortSuite.TAG)
class ApiNodeIT extends ApiTest {
  private static final Pattern METRIC = Pattern.compile("\\bparley(_[a-z0-9]+)+");

  /** An alert on a missing metric never fires. */
  @Test
  void everyMetricThatAnAlertOrTheDashboardNamesIsThere() throws IOException {
    String group = "/groups/" + RUN + "-metrics";
    api.call("PUT", group, bytes("{\"streams\":[\"none\"]}"), "Content-Type", JSON).is(201);
    String sink = "/sinks/" + RUN + "-metrics";
    String paused =
        "{'streams':['none'],'paused':true,'sql':{'dataSource':'%s','table':'none'}}"
            .formatted(SinkTargets.DATA_SOURCE);
    api.call("PUT", sink, bytes(paused.replace('\'', '"')), "Content-Type", JSON).is(201);
    String site = "/sites/" + RUN + "-metrics";
    api.call("PUT", site, bytes("{\"up\":{\"streams\":[\"none\"]}}"), "Content-Type", JSON).is(201);
    String metrics = api.get("/metrics").is(200).text();
    api.call("DELETE", site, null).is(204);
    api.call("DELETE", sink + "?confirm=true", null).is(204);
    api.call("DELETE", group, null).is(204);
    for (String file : List.of("alerts.yml", "dashboard.json")) {
      Set<String> named =
          METRIC
              .matcher(Files.readString(Path.of("server-config/monitoring", file)))
              .results()
              .map(MatchResult::group)
              .collect(Collectors.toCollection(TreeSet::new));
      assertTrue(named.size() > 8, file + ": " + named);
      // Only a site has these. SiteMetricsTest checks them.
      named.removeIf(name -> name.startsWith("parley_link_"));
      named.removeIf(name -> metrics.contains("\n" + name));
      assertEquals(Set.of(), named, file);
    }
  }

  @Test
  void theIndexTheFiguresAndTheHealthAreThere() {
    assertEquals("n1", api.get("").is(200).json().getString("node"));
    assertEquals("n1", api.get("/").is(200).json().getString("node"));
    JsonObject stats = api.get("/stats").is(200).json();
    assertTrue(stats.getJsonObject("replication").getInt("round") > 0);
    assertEquals(
        Set.of("completed", "failedVerifications", "latest", "averageStateBytes"),
        stats.getJsonObject("checkpoints").keySet());
    Answer metrics = api.get("/metrics").is(200);
    // Accept the media type's parameters in any order, because servers differ.
    assertEquals(
        Set.of("text/plain", "version=0.0.4", "charset=utf-8"),
        Set.of(metrics.header("Content-Type").toLowerCase(Locale.ROOT).split("; *")));
    for (String metric :
        List.of("parley_log_entries", "parley_commit_seconds", "parley_gossip_refused")) {
      assertTrue(metrics.text().contains(metric), metric);
    }
    assertTrue(
        server.client().health("live").body().contains("\"parley-alive\",\"status\":\"UP\""));
    assertTrue(
        server.client().health("started").body().contains("\"parley-started\",\"status\":\"UP\""));
  }

  @Test
  void theReplicaIsVerified() {
    JsonObject replica = api.get("/replica").is(200).json();
    assertTrue(replica.getString("stateDigest").matches("[0-9a-f]{64}"));
    JsonObject report = api.call("POST", "/replica/verification", null).is(200).json();
    assertEquals(entries(), report.getJsonNumber("entries").longValue());
    assertEquals(JsonValue.EMPTY_JSON_ARRAY, report.get("mismatches"));
  }

  @Test
  void whereNoTimestampIsAheadNoneIsReplaced() {
    JsonObject answer = api.call("POST", "/replica/restamping", null).is(200).json();
    assertEquals(api.get("/replica").is(200).json().get("origin"), answer.get("origin"));
    assertEquals(0, answer.getInt("cells"));
  }

  @Test
  void peersAreRegisteredAndRemoved() {
    assertEquals("n9", api.call("PUT", "/peers/n9", null).is(200).json().getString("node"));
    assertEquals(
        "removed", api.call("DELETE", "/peers/n9", null).is(200).json().getString("state"));
    assertEquals("removed", api.get("/peers/n9").is(200).json().getString("state"));
    JsonArray peers = api.get("/peers?limit=1000").is(200).json().getJsonArray("items");
    assertTrue(peers.stream().anyMatch(p -> p.asJsonObject().getString("node").equals("n9")));
    api.get("/peers/n8").is(404);
    api.call("DELETE", "/peers/n8", null).is(404);
  }

  @Test
  @Tag(PayaraSuite.WILDFLY_ALONE)
  @Tag(Tier.FULL)
  void thereIsRoomForSoManyPeersAllOfWhichACheckpointExpectsAndRemovalsGiveItBack() {
    List<String> added =
        new ArrayList<>(IntStream.range(0, 1000).mapToObj(i -> "pod-" + i).toList());
    someAtOnce(added, node -> api.call("PUT", "/peers/" + node, null).is(200));
    Answer answer;
    do {
      added.add("pod-" + added.size());
      answer = api.call("PUT", "/peers/" + added.get(added.size() - 1), null);
    } while (answer.status() == 200 && added.size() < 2_000);
    String refused = added.remove(added.size() - 1);
    assertTrue(answer.is(507).text().contains("has 1023,"), answer.text());
    String opening = "{\"id\":\"of-all-peers\",\"automatic\":false}";
    Answer opened = api.call("POST", "/checkpoints", bytes(opening), "Content-Type", JSON);
    assertEquals(1024, opened.is(201).json().getJsonArray("expectedNodes").size());
    api.call("DELETE", "/checkpoints/of-all-peers", null).is(200);
    api.call("DELETE", "/peers/" + added.get(0), null).is(200);
    api.call("PUT", "/peers/" + refused, null).is(200);
    api.call("PUT", "/peers/" + added.get(0), null).is(507);
    added.set(0, refused);
    someAtOnce(added, node -> api.call("DELETE", "/peers/" + node, null).is(200));
  }

  @Test
  void gossipIsChangedAtOnce() {
    JsonObject before = api.get("/gossip").is(200).json();
    JsonObject changed =
        api.call(
                "PATCH",
                "/gossip",
                bytes("{\"paused\":true,\"interval\":\"PT1H\",\"fanout\":2}"),
                "Content-Type",
                JSON)
            .is(200)
            .json();
    assertEquals(2, changed.getInt("fanout"));
    assertEquals("PT1H", changed.getString("interval"));
    assertTrue(changed.getBoolean("paused"));
    assertEquals(before.getInt("staleRounds"), changed.getInt("staleRounds"));
    int rounds = changed.getJsonObject("statistics").getInt("rounds");
    int after =
        api.call("POST", "/gossip/rounds", null)
            .is(200)
            .json()
            .getJsonObject("statistics")
            .getInt("rounds");
    assertTrue(after > rounds, after + " after " + rounds);
    JsonObject restored =
        api.call(
                "PATCH",
                "/gossip",
                bytes("{\"paused\":false,\"interval\":\"PT0.5S\",\"fanout\":3}"),
                "Content-Type",
                "application/merge-patch+json")
            .is(200)
            .json();
    assertEquals("PT0.5S", restored.getString("interval"));
    // No round would run at the previous interval.
    int wanted = rounds() + 5;
    eventually("rounds at the new interval", this::rounds, now -> now >= wanted);
  }

  /**
   * Compares with a longer interval on the same machine. Some servers fire no timer faster than
   * that.
   */
  @Test
  void theLeastIntervalIsKept() {
    try {
      long slow = nanosOfRounds("PT1S", 5);
      eventually(
          "10 rounds take less than the " + slow + " ns for 5 of a second each",
          () -> nanosOfRounds("PT0.05S", 10),
          fast -> fast < slow);
    } finally {
      interval("PT0.5S");
    }
  }

  private long nanosOfRounds(String interval, int count) {
    interval(interval);
    int first = rounds() + 1;
    eventually("the first round at " + interval, this::rounds, now -> now >= first);
    long begin = System.nanoTime();
    int wanted = rounds() + count;
    eventually("rounds at " + interval, this::rounds, now -> now >= wanted);
    return System.nanoTime() - begin;
  }

  private void interval(String interval) {
    byte[] body = bytes("{\"interval\":\"" + interval + "\"}");
    api.call("PATCH", "/gossip", body, "Content-Type", JSON).is(200);
  }

  private int rounds() {
    return api.get("/gossip").is(200).json().getJsonObject("statistics").getInt("rounds");
  }
}
