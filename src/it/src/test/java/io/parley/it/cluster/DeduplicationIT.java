package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.parley.it.Tier;
import io.parley.it.server.Server;
import io.parley.it.support.FeedConsumer;
import io.parley.it.support.NodeClient;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real events are sent to both sides of a split, and each consumer gets each of them once. */
@NullMarked
@Tag(Tier.FULL)
@Order(Integer.MAX_VALUE) // Other tests read the whole log, and count the commits in it.
class DeduplicationIT extends ClusterTest {
  private static final int BATCH = 500;

  /** The name of the stream and of the source. */
  private final String name = "commits-" + System.nanoTime();

  @Test
  void commitsSentToBothSidesOfASplitAreConsumedOnce() throws IOException {
    List<Commit> commits = Commit.all();
    NodeClient n1 = cluster.client(0);
    NodeClient n2 = cluster.client(1);
    NodeClient n3 = cluster.client(2);
    cluster.split(cluster.server(1));
    send(n1, commits, 201);
    send(n2, commits, 201);
    eventually("n3 has n1's copies", () -> stored(n3), count -> count == commits.size());
    assertEquals(commits.size(), stored(n2));

    // One of the two takes the copies that will sort last in the merged log.
    FeedConsumer majority = consumer();
    majority.poll(n1, 700).expect(200);
    majority.poll(n3, 600).expect(200);
    assertBehind(majority, n2);
    assertConsumed(commits.subList(0, 1300), majority);
    FeedConsumer minority = consumer();
    minority.poll(n2, 900).expect(200);
    assertBehind(minority, n1);
    assertConsumed(commits.subList(0, 900), minority);
    FeedConsumer finished = consumer().drain(n2);
    assertConsumed(commits, finished);

    heal();
    cluster.awaitEqual();
    send(n3, commits, 200);
    assertConsumed(commits, majority.drain(n2, n3, n1));
    assertConsumed(commits, minority.drain(n1, n3, n2));
    assertConsumed(commits, finished.drain(n3, n1));
    assertConsumed(commits, consumer().drain(n3, n2, n1));

    String author = commits.get(0).author();
    assertConsumed(
        commits.stream().filter(commit -> commit.author().equals(author)).toList(),
        new FeedConsumer("stream=" + name + "&key=" + author).drain(n2, n1));
    for (Server server : cluster.servers()) {
      assertEquals(2 * commits.size(), stored(server.client()), "copies at " + server);
      JsonObject source =
          server.client().call("GET", "/sources/" + name, null, null).expect(200).json();
      assertEquals(String.valueOf((commits.size() + 1) / 2), source.getString("highWater"));
      assertEquals(JsonValue.EMPTY_JSON_ARRAY, source.get("gaps"));
    }
  }

  private void send(NodeClient node, List<Commit> commits, int status) {
    for (int from = 0; from < commits.size(); from += BATCH) {
      int to = Math.min(from + BATCH, commits.size());
      String lines =
          IntStream.range(from, to).mapToObj(i -> line(commits.get(i), i)).collect(joining("\n"));
      List<JsonObject> results =
          node.call("POST", "/batch", "application/x-ndjson", lines)
              .expect(200)
              .json()
              .getJsonArray("items")
              .getValuesAs(JsonObject.class);
      assertEquals(to - from, results.size());
      results.forEach(result -> assertEquals(status, result.getInt("status"), result::toString));
    }
  }

  /** The commits alternate between the two kinds of identity. */
  private String line(Commit commit, int index) {
    String identity =
        index % 2 == 0
            ? "\"source\":\"%s\",\"sourceSequence\":%d".formatted(name, index / 2 + 1)
            : "\"id\":\"%s\"".formatted(commit.id());
    return "{\"op\":\"append\",\"stream\":\"%s\",\"entryKey\":\"%s\",%s,\"json\":%s}"
        .formatted(name, commit.author(), identity, commit.line());
  }

  private FeedConsumer consumer() {
    return new FeedConsumer("stream=" + name);
  }

  private int stored(NodeClient node) {
    return node.call("GET", "/streams/" + name, null, null).expect(200).json().getInt("entries");
  }

  /** The other side cannot know which of its copies the consumer already has. */
  private static void assertBehind(FeedConsumer consumer, NodeClient otherSide) {
    assertEquals(
        "urn:parley:problem:behind",
        consumer.poll(otherSide, 100).expect(503).json().getString("type"));
  }

  private static void assertConsumed(List<Commit> commits, FeedConsumer consumer) {
    assertIterableEquals(
        commits.stream().map(Commit::line).toList(),
        consumer.items().stream().map(item -> item.getJsonObject("json").toString()).toList());
    assertFalse(consumer.items().stream().anyMatch(item -> item.containsKey("conflict")));
  }

  @AfterEach
  void heal() {
    cluster.heal();
  }
}
