package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;

import io.parley.it.support.NodeClient;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A writer for each node, with a key of its own. Each appends entries with ids, one after the
 * other, and repeats a failed request at the next node.
 */
@NullMarked
final class OrderedWriters implements AutoCloseable {
  /** What all copies of an entry have in common. */
  record Written(String key, String id, String payload) {}

  private static final Executor THREADS = task -> new Thread(task, "writer").start();

  private final Cluster cluster;
  private final String stream;
  private final Map<String, Integer> counts = new ConcurrentHashMap<>();
  private final List<CompletableFuture<Void>> writers = new ArrayList<>();
  private volatile boolean stopped;

  OrderedWriters(Cluster cluster, String stream) {
    this.cluster = cluster;
    this.stream = stream;
    for (int node = 0; node < cluster.servers().size(); node++) {
      int home = node;
      writers.add(CompletableFuture.runAsync(() -> write(home), THREADS));
    }
  }

  private static Written entry(String key, int n) {
    return new Written(key, key + "-" + n, "{\"n\":" + n + "}");
  }

  private void write(int home) {
    String key = stream + "-" + home;
    String cursor = "";
    for (int n = 0; !stopped; n++) {
      cursor = append(home, entry(key, n), cursor, n % 10 == 0);
      counts.put(key, n + 1);
    }
  }

  /** Returns the cursor that puts the next entry after this one, at whichever node. */
  private String append(int home, Written entry, String cursor, boolean impatient) {
    // An impatient client repeats its request before the response, so two nodes may store a copy.
    CompletableFuture<Void> copy =
        impatient
            ? CompletableFuture.runAsync(() -> sendCopy(home + 1, entry, cursor), THREADS)
            : CompletableFuture.completedFuture(null);
    AtomicInteger turn = new AtomicInteger(home);
    NodeClient.Answer acknowledged =
        eventually(
            "a node that accepts " + entry,
            () -> send(turn.getAndIncrement(), entry, cursor),
            response -> response.status() == 200 || response.status() == 201);
    copy.join();
    return acknowledged.headers().firstValue("Parley-Cursor").orElseThrow();
  }

  private void sendCopy(int node, Written entry, String cursor) {
    try {
      send(node, entry, cursor);
    } catch (UncheckedIOException e) {
      // The node is down, and the other request is repeated until it succeeds.
    }
  }

  private NodeClient.Answer send(int node, Written entry, String cursor) {
    List<String> headers =
        new ArrayList<>(
            List.of("Parley-Key", entry.key(), "Parley-Id", entry.id(), "Parley-Nodes", "2"));
    if (!cursor.isEmpty()) {
      headers.addAll(List.of("Parley-Cursor", cursor));
    }
    return cluster
        .client(node % cluster.servers().size())
        .call(
            "POST",
            "/streams/" + stream + "/entries",
            NodeClient.JSON,
            entry.payload(),
            headers.toArray(String[]::new));
  }

  private int count() {
    return counts.values().stream().mapToInt(Integer::intValue).sum();
  }

  void awaitWrites(int more) {
    int wanted = count() + more;
    eventually(
        more + " more writes",
        () -> count() >= wanted || writers.stream().anyMatch(CompletableFuture::isDone),
        done -> done);
    writers.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
  }

  /** Lets each writer finish its entry. Returns all entries by key, in the order of writing. */
  Map<String, List<Written>> finish() {
    stopped = true;
    writers.forEach(CompletableFuture::join);
    Map<String, List<Written>> written = new TreeMap<>();
    counts.forEach(
        (key, count) ->
            written.put(key, IntStream.range(0, count).mapToObj(n -> entry(key, n)).toList()));
    return written;
  }

  /** Does not wait, because after a failure a writer may need a node that is down. */
  @Override
  public void close() {
    stopped = true;
  }
}
