package io.parley.app.view.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.EventTime;
import io.parley.app.view.query.Total;
import io.parley.it.support.JsonText;
import io.parley.local.LocalNetwork;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.JpaStore;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Entry;
import io.parley.replica.Replica;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Views on both databases. */
@ExtendWith(SharedPostgres.class)
class StoredViewsTest {
  private static final ZoneId ZONE = ZoneId.of("America/New_York");

  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  @TempDir private Path folder;

  private static List<JsonObject> commits() throws IOException {
    try (InputStream in = StoredViewsTest.class.getResourceAsStream("/data/commits.ndjson")) {
      return new String(in.readAllBytes(), UTF_8).lines().map(JsonText::object).toList();
    }
  }

  private static void load(ViewNode node, List<JsonObject> commits) {
    node.define(
        "commits",
        "{'streams':'git','time':'/at','zone':'%s','fields':{'area':'/areas'},'values':{'added':{'sum':'/added'}}}"
            .formatted(ZONE));
    node.local.write(
        batch -> {
          for (JsonObject one : commits) {
            batch.append(
                ViewNode.entry("git", one.getString("author"), one.getString("commit"), "" + one));
          }
          return true;
        });
    node.finishViews();
  }

  private static void assertMonthlyTotals(List<JsonObject> commits, ViewNode node) {
    Map<String, Long> direct = new TreeMap<>();
    for (JsonObject one : commits) {
      Instant at = Instant.ofEpochSecond(one.getJsonNumber("at").longValue());
      direct.merge(month(at) + one.getString("author"), (long) one.getInt("added"), Long::sum);
    }
    List<Total> totals = node.totals("commits", "window=month&by=key", 100);
    assertEquals(
        direct.entrySet().stream().map(Object::toString).toList(),
        totals.stream()
            .map(
                one ->
                    month(EventTime.instant(one.start()))
                        + one.group().get(0)
                        + "="
                        + one.values().get(0))
            .toList());
    assertEquals(
        commits.stream().filter(one -> one.get("areas").toString().contains("\"src\"")).count(),
        node.search("commits", "field.area=src", 50).size());
  }

  private static String month(Instant time) {
    return YearMonth.from(time.atZone(ZONE)) + " ";
  }

  private static List<JsonObject> eraseFirstAuthor(ViewNode node, List<JsonObject> commits) {
    String author = commits.get(0).getString("author");
    node.views.flush();
    assertTrue(node.stores(author));
    node.erase(author);
    node.finishViews();
    assertFalse(node.stores(author));
    return commits.stream().filter(one -> !one.getString("author").equals(author)).toList();
  }

  @Test
  void h2KeepsTheRowsAfterAKill() throws IOException {
    List<JsonObject> rest;
    try (Database database = Database.h2(folder)) {
      ViewNode node = ViewNode.on(database.store(), "a", network);
      load(node, commits());
      assertMonthlyTotals(commits(), node);
      rest = eraseFirstAuthor(node, commits());
      database.kill();
    }
    try (Database database = Database.h2(folder)) {
      ViewNode node = ViewNode.on(database.store(), "a", network);
      assertMonthlyTotals(rest, node);
      assertEquals(0, node.entriesFound.get(), "entries that were read again");
    }
  }

  @Test
  void postgresGivesTheSameTotals() throws IOException, SQLException {
    try (Database database = Database.at(Address.postgres())) {
      ViewNode node = ViewNode.on(database.store(), "a", network);
      load(node, commits());
      assertMonthlyTotals(commits(), node);
      assertMonthlyTotals(eraseFirstAuthor(node, commits()), node);
    }
  }

  @Test
  void theGivenUpSideOfAForkLeavesTheView() {
    try (Database database = Database.h2(folder)) {
      JpaStore store = database.store();
      ViewNode node = ViewNode.on(store, "a", network);
      ViewNode peer = ViewNode.inMemory("b", network);
      network.settle();
      node.define("v", "{'streams':'s'}");
      Entry common = peer.append("s", "kept", null, "{}");
      peer.append("s", "given up", null, "{}");
      network.settle();
      assertEquals(2, node.search("v", "", 10).size());
      node.views.flush();
      assertTrue(node.stores("given up"));
      network.cutOff("b");
      Replica.open("a", store, 1, Duration.ofMinutes(1), new Random(1))
          .truncate(common.origin(), common.version(), common.timestamp());
      ViewNode restarted = ViewNode.on(store, "a", network);
      assertEquals(1, restarted.search("v", "", 10).size());
      assertFalse(restarted.stores("given up"));
    }
  }
}
