package io.parley.client;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Checkpoints of an application's own state: one state for each node, under one id and one Merkle
 * root. States are held in memory here, and must travel within the timeout. Thread-safe.
 */
public final class Checkpoints {
  private final Nodes nodes;

  Checkpoints(Nodes nodes) {
    this.nodes = nodes;
  }

  /** The same checkpoints, with another replication level for writes. */
  public Checkpoints withLevel(ReplicationLevel level) {
    return new Checkpoints(nodes.withLevel(level));
  }

  /**
   * Opens a checkpoint that expects a state for each of these node ids. Needs the role {@code
   * parley-admin}. After an {@link UnconfirmedException}, use another id: two nodes that open the
   * same one make it conflicted.
   */
  public Checkpoint open(String id, Set<String> expectedNodes) {
    return Outcome.of(openAsync(id, expectedNodes));
  }

  /** As {@link #open}, without waiting. */
  public CompletableFuture<Checkpoint> openAsync(String id, Set<String> expectedNodes) {
    String opening =
        "{\"id\":%s,\"automatic\":false,\"expectedNodes\":[%s]}"
            .formatted(
                Json.quoted(id),
                expectedNodes.stream().map(Json::quoted).collect(Collectors.joining(",")));
    return nodes
        .call(
            new SingleCall.Request(
                "POST", "checkpoints", "application/json", BodyPublishers.ofString(opening)))
        .thenApply(Calls::object)
        .thenApply(Checkpoint::of);
  }

  /**
   * Submits the state of a node, and returns its Merkle root in hexadecimal. Repeating the same
   * submission is safe.
   *
   * @param logicalTime grows from one of this node's states to the next
   */
  public String submit(String id, String node, long logicalTime, byte[] state) {
    return Outcome.of(submitAsync(id, node, logicalTime, state));
  }

  /** As {@link #submit}, without waiting. */
  public CompletableFuture<String> submitAsync(
      String id, String node, long logicalTime, byte[] state) {
    return nodes
        .call(
            new SingleCall.Request(
                "PUT",
                path(id, node) + "?logicalTime=" + logicalTime,
                "application/octet-stream",
                BodyPublishers.ofByteArray(state)))
        .thenApply(answer -> Calls.object(answer).text("root"));
  }

  /** A checkpoint; empty if the node that answers does not know it. */
  public Optional<Checkpoint> get(String id) {
    return Outcome.of(getAsync(id));
  }

  /** As {@link #get}, without waiting. */
  public CompletableFuture<Optional<Checkpoint>> getAsync(String id) {
    return nodes
        .find("checkpoints/" + Nodes.segment(id))
        .thenApply(found -> found.map(Calls::object).map(Checkpoint::of));
  }

  /**
   * The complete checkpoint of an application that was opened last; empty if there is none. The
   * nodes' automatic checkpoints do not count.
   */
  public Optional<Checkpoint> latest() {
    return Outcome.of(latestAsync());
  }

  /** As {@link #latest}, without waiting. */
  public CompletableFuture<Optional<Checkpoint>> latestAsync() {
    return latestFrom("");
  }

  private CompletableFuture<Optional<Checkpoint>> latestFrom(String position) {
    return nodes
        .read("checkpoints?status=complete" + position)
        .thenApply(Calls::object)
        .thenCompose(
            page -> {
              Optional<Checkpoint> found =
                  Json.items(page.json("items")).stream()
                      .map(Json::members)
                      .filter(one -> !Boolean.parseBoolean(one.json("automatic")))
                      .findFirst()
                      .map(Checkpoint::of);
              return found.isEmpty() && page.has("next")
                  ? latestFrom("&after=" + Nodes.segment(page.text("next")))
                  : CompletableFuture.completedFuture(found);
            });
  }

  /** The state that was submitted for a node. The node that answers checks it against its root. */
  public byte[] state(String id, String node) {
    return Outcome.of(stateAsync(id, node));
  }

  /** As {@link #state}, without waiting. */
  public CompletableFuture<byte[]> stateAsync(String id, String node) {
    return nodes.download(path(id, node) + "/state").thenApply(HttpResponse::body);
  }

  private static String path(String id, String node) {
    return "checkpoints/" + Nodes.segment(id) + "/nodes/" + Nodes.segment(node);
  }
}
