package io.parley.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.support.CheckpointClient;
import io.parley.it.support.CheckpointClient.State;
import io.parley.it.support.Eventually;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checkpoints over three servers. */
@Tag(Tier.DEFAULT)
class CheckpointIT extends ClusterTest {
  private static final int CHUNKS = 1280;

  private CheckpointClient checkpoints(int server) {
    return new CheckpointClient(cluster.server(server));
  }

  /**
   * The killed node later completes a checkpoint that it submitted to. A checkpoint that it misses
   * expires.
   */
  @Test
  @Tag(Tier.FULL)
  void aNodeIsKilledInTheMiddle() {
    State first = new State(1, 100, -1);
    State second = new State(2, 37, -1);
    State third = new State(3, 1, -1);
    checkpoints(0).open("killed", false, CheckpointClient.LONG);
    checkpoints(1).await("killed", "collecting");
    assertEquals(200, checkpoints(1).submit("killed", "n2", 7, second));
    assertEquals(200, checkpoints(0).submit("killed", "n1", 5, first));
    // The others get the header by gossip. They may have any share of the bytes.
    cluster.awaitEqual();
    cluster.server(1).kill();
    checkpoints(2).await("killed", "collecting");
    String missed = expiredWithout("n2");
    cluster.server(1).start();
    for (int i = 0; i < 3; i++) {
      assertEquals("[\"n2\"]", missing(checkpoints(i).await(missed, "expired")));
    }
    assertEquals(201, checkpoints(1).submit("killed", "n3", 9, third));
    List<String> roots = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      JsonObject complete = checkpoints(i).await("killed", "complete");
      roots.add(complete.getString("combinedRoot"));
      assertEquals("5", complete.getString("minLogicalTime"));
      assertEquals("9", complete.getString("maxLogicalTime"));
      assertEquals(first.head(), checkpoints(i).read("killed", "n1"));
      assertEquals(second.head(), checkpoints(i).read("killed", "n2"));
      assertEquals(third.head(), checkpoints(i).read("killed", "n3"));
      JsonObject verified =
          cluster
              .client(i)
              .call("POST", "/checkpoints/killed/verification", null, null)
              .expect(200)
              .json();
      assertTrue(verified.getBoolean("valid"), verified.toString());
    }
    assertEquals(1, roots.stream().distinct().count(), roots.toString());
    assertEquals(201, checkpoints(0).submit("killed", "n3", 9, third), "the same once more");
    cluster.awaitEqual();
  }

  @Test
  void anAutomaticOneCompletesByItself() {
    checkpoints(2).open("automatic", true, CheckpointClient.LONG);
    String root = checkpoints(0).await("automatic", "complete").getString("combinedRoot");
    assertEquals(root, checkpoints(1).await("automatic", "complete").getString("combinedRoot"));
    assertEquals(root, checkpoints(2).await("automatic", "complete").getString("combinedRoot"));
  }

  /**
   * Opens a checkpoint that only this node misses. Retries with twice the timeout if another node
   * is late, because speed is not under test.
   */
  private String expiredWithout(String node) {
    List<String> tried = new ArrayList<>();
    for (Duration timeout = Duration.ofSeconds(2);
        timeout.compareTo(Eventually.DEADLINE) < 0;
        timeout = timeout.multipliedBy(2)) {
      String id = "expired-" + timeout;
      checkpoints(0).open(id, true, timeout);
      String missing = missing(checkpoints(0).await(id, "expired"));
      if (missing.equals("[\"" + node + "\"]")) {
        return id;
      }
      tried.add(id + " " + missing);
      System.out.println("Too late beside " + node + ", which is down: " + tried);
    }
    throw new AssertionError("missing: got " + tried + ", want " + node + " alone");
  }

  private static String missing(JsonObject checkpoint) {
    return checkpoint.getJsonArray("missingNodes").toString();
  }

  /**
   * Submits 80 MiB to a 512 MiB server that allows 64 MiB for all bodies together. Then changes one
   * chunk and submits the state to the other product.
   */
  @Test
  @Tag(Tier.FULL)
  void aLargeStateIsTakenInWhileAppendsGoOnAndAChangedChunkTravelsAlone() {
    State large = new State(4, CHUNKS, -1);
    State changed = new State(4, CHUNKS, 1000);
    checkpoints(0).open("large", false, CheckpointClient.LONG);
    List<Long> before = latencies(100, CompletableFuture.completedFuture(null));
    List<Long> during =
        latencies(
            1,
            CompletableFuture.runAsync(
                () -> assertEquals(200, checkpoints(0).submit("large", "n1", 1000, large))));
    System.out.printf(
        "Appends, ms: before %s; while 80 MiB are submitted %s%n", text(before), text(during));
    // A writer that waits for the state would answer one or two.
    assertTrue(during.size() > 20, "appends answered meanwhile: " + during.size());
    assertEquals(large.head(), checkpoints(1).read("large", "n1"));
    assertEquals(large.head(), checkpoints(2).read("large", "n1"));

    double stored = checkpoints(2).metrics().get("parley_transfer_received_bytes_total");
    checkpoints(1).open("changed", false, CheckpointClient.LONG);
    assertEquals(200, checkpoints(1).submit("changed", "n1", 1001, changed));
    assertEquals(changed.head(), checkpoints(2).read("changed", "n1"));
    double sent = checkpoints(2).metrics().get("parley_transfer_received_bytes_total") - stored;
    System.out.printf("One chunk of %d changed: %.0f bytes fetched%n", CHUNKS, sent);
    // Expect the changed chunk plus 32 bytes for every chunk. A slow answer causes a repeat
    // request.
    assertTrue(sent > 64 * 1024 && sent < 16 * 64 * 1024, "bytes: " + sent);
    for (String id : List.of("large", "changed")) {
      cluster.client(0).call("DELETE", "/checkpoints/" + id, null, null).expect(200);
    }
    cluster.awaitEqual();
  }

  /**
   * Appends at least {@code least} times and until {@code work} ends. Returns the latencies in
   * nanoseconds, in ascending order.
   */
  private List<Long> latencies(int least, CompletableFuture<?> work) {
    List<Long> latencies = new ArrayList<>();
    do {
      long begin = System.nanoTime();
      cluster.client(0).append("{\"checkpoint\":\"latency\"}");
      latencies.add(System.nanoTime() - begin);
    } while (!work.isDone() || latencies.size() < least);
    work.join();
    latencies.sort(null);
    return latencies;
  }

  private static long median(List<Long> sorted) {
    return sorted.get(sorted.size() / 2);
  }

  private static String text(List<Long> sorted) {
    return "median %.1f, 99th percentile %.1f, greatest %.1f, of %d"
        .formatted(
            median(sorted) / 1e6,
            sorted.get(sorted.size() * 99 / 100) / 1e6,
            sorted.get(sorted.size() - 1) / 1e6,
            sorted.size());
  }
}
