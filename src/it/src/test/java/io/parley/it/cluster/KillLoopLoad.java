package io.parley.it.cluster;

import static io.parley.it.support.Eventually.eventually;
import static java.util.stream.Collectors.toSet;

import io.parley.it.support.NodeClient;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** The clients of {@link KillLoopIT}. Each repeats a failed request at the next node. */
final class KillLoopLoad {
  static final String ARCHIVED = "loop.archived";
  static final String SECRET = "secret-of-the-loop";

  private static final String EXPIRING = "loop.expiring";
  private static final String MEMBER = "/groups/loop/members/one";
  private static final int WRITERS = 3;

  private final Cluster cluster;
  private final AtomicInteger turn = new AtomicInteger();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final List<JsonObject> delivered = new ArrayList<>();
  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private String poll = "{}";
  private volatile boolean stopped;

  KillLoopLoad(Cluster cluster) {
    this.cluster = cluster;
    NodeClient node = cluster.client(0);
    send(node, "PUT", "/groups/loop", "{\"streams\":[\"loop.*\"],\"partitions\":1}").expect(201);
    send(node, "PATCH", "/streams/" + ARCHIVED, "{\"archive\":{\"entries\":50}}").expect(200);
    send(node, "PATCH", "/streams/" + EXPIRING, "{\"retention\":{\"entries\":50}}").expect(200);
    cluster.awaitEqual();
    for (int i = 0; i < WRITERS; i++) {
      int writer = i;
      start(() -> write(writer));
    }
    start(
        () -> {
          while (!stopped) {
            consume();
          }
        });
  }

  private void start(Runnable client) {
    clients.add(CompletableFuture.runAsync(client, task -> new Thread(task, "loop").start()));
  }

  private void write(int writer) {
    Random random = new Random(writer);
    for (int n = 0; !stopped; n++) {
      append(writer, n);
      if (n % 10 == 9) {
        // A late retry, whose first copy may be archived, expired or cut by now.
        append(writer, random.nextInt(n));
      }
      if (n % 100 == 0) {
        anyNode(node -> appendSecret(node, "person-" + writer));
      }
      // In between, the secret may have moved to the archive.
      if (n % 400 == 399) {
        erase("person-" + writer);
      }
    }
  }

  private void append(int writer, int n) {
    String stream = n % 2 == 0 ? ARCHIVED : EXPIRING;
    String id = stream + "-" + writer + "-" + n;
    anyNode(node -> send(node, "POST", "/streams/" + stream + "/entries", "" + n, "Parley-Id", id));
    acknowledged.add(id);
  }

  private static NodeClient.Answer appendSecret(NodeClient node, String key) {
    String path = "/streams/" + ARCHIVED + "/entries";
    return send(node, "POST", path, "\"" + SECRET + "\"", "Parley-Key", key);
  }

  private void erase(String key) {
    String erasure = "{\"key\":\"" + key + "\",\"reason\":\"asked\"}";
    anyNode(node -> send(node, "POST", "/log/erasures", erasure));
  }

  /** Keeps its own cursor, as a member with state does. Returns whether it got any entries. */
  private boolean consume() {
    JsonObject page =
        anyNode(
                node -> {
                  send(node, "PUT", MEMBER, "{\"holding\":[0]}").expect(200);
                  return send(node, "POST", MEMBER + "/poll?limit=500&wait=1s", poll);
                })
            .json();
    List<JsonObject> items = page.getJsonArray("items").getValuesAs(JsonObject.class);
    delivered.addAll(items);
    if (!page.getJsonObject("cursors").isEmpty()) {
      poll =
          Json.createObjectBuilder()
              .add("epoch", page.get("epoch"))
              .add("cursors", page.get("cursors"))
              .build()
              .toString();
      anyNode(
          node -> {
            send(node, "PUT", MEMBER, "{\"holding\":[0]}").expect(200);
            return send(node, "POST", MEMBER + "/acks", poll);
          });
    }
    return !items.isEmpty() || page.getBoolean("more", false);
  }

  private NodeClient.Answer anyNode(Function<NodeClient, NodeClient.Answer> request) {
    return eventually(
        "a node that accepts the request",
        () -> request.apply(cluster.client(turn.getAndIncrement() % cluster.servers().size())),
        response -> response.status() / 100 == 2);
  }

  private static NodeClient.Answer send(
      NodeClient node, String method, String path, String json, String... headers) {
    return node.call(method, path, NodeClient.JSON, json, headers);
  }

  void awaitWrites(int more) {
    int wanted = acknowledged.size() + more;
    eventually(
        more + " more writes",
        () -> acknowledged.size() >= wanted || clients.stream().anyMatch(CompletableFuture::isDone),
        done -> done);
    clients.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
  }

  void stopWriters() {
    stopped = true;
    clients.forEach(CompletableFuture::join);
  }

  /** Call it once all nodes are equal. Also erases the secrets that are left. */
  void drainGroup() {
    eventually("the end of the group's entries", this::consume, more -> !more);
    for (int writer = 0; writer < WRITERS; writer++) {
      erase("person-" + writer);
    }
    cluster.awaitEqual();
  }

  Set<String> acknowledged(String streamPrefix) {
    return acknowledged.stream().filter(id -> id.startsWith(streamPrefix)).collect(toSet());
  }

  List<JsonObject> delivered() {
    return delivered;
  }
}
