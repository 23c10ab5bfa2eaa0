package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.Pending;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.json.Json;
import io.parley.text.internal.PathNames;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checkpoints of an application's own state: one state for each participant, under one id and one
 * Merkle root. States are held in memory here, and must travel within the timeout. Thread-safe.
 *
 * <p>A series has its own latest checkpoint, logical times and retention, and its participants can
 * have any names. Without a series, they must be nodes of the cluster. All series share the ids, so
 * begin each id with the name of its series.
 *
 * @since 1.0.0
 */
public final class Checkpoints {
  private final Nodes nodes;
  private final @Nullable String series;
  private final @Nullable Duration timeout;

  Checkpoints(Nodes nodes, @Nullable String series, @Nullable Duration timeout) {
    this.nodes = nodes;
    this.series = series;
    this.timeout = timeout;
  }

  /** The same checkpoints, with another replication level for writes. */
  public Checkpoints withLevel(ReplicationLevel level) {
    return new Checkpoints(nodes.withLevel(level), series, timeout);
  }

  /**
   * The same checkpoints, whose openings accept states for this long, from 100 ms to 7 days. The
   * default is that of the policy.
   *
   * @since 1.2.0
   */
  public Checkpoints withTimeout(Duration timeout) {
    return new Checkpoints(
        nodes,
        series,
        Arguments.range("timeout", timeout, Duration.ofMillis(100), Duration.ofDays(7)));
  }

  /**
   * Opens a checkpoint that expects a state for each of these participants. Equal openings of one
   * id count as one, at whichever nodes they are made, so every participant can make this call, and
   * repeat it. Without a series, it needs the role {@code parley-admin}.
   */
  public Checkpoint open(String id, Set<String> expectedNodes) {
    return Outcome.of(openAsync(id, expectedNodes));
  }

  /** As {@link #open}, without waiting. */
  public CompletableFuture<Checkpoint> openAsync(String id, Set<String> expectedNodes) {
    String opening =
        "{\"id\":%s,\"automatic\":false,\"expectedNodes\":[%s]%s%s}"
            .formatted(
                Json.quoted(id),
                expectedNodes.stream().map(Json::quoted).collect(Collectors.joining(",")),
                series == null ? "" : ",\"series\":" + Json.quoted(series),
                timeout == null ? "" : ",\"timeout\":" + Json.quoted(timeout.toString()));
    return nodes
        .call(
            new Request(
                "POST", "checkpoints", "application/json", BodyPublishers.ofString(opening)))
        .thenApply(Calls::object)
        .thenApply(Checkpoint::of);
  }

  /**
   * Submits the state of a participant, and returns its Merkle root in hexadecimal. Repeating the
   * same submission is safe.
   *
   * @param logicalTime grows from one of this participant's states to the next
   */
  public String submit(String id, String node, long logicalTime, byte[] state) {
    return Outcome.of(submitAsync(id, node, logicalTime, state));
  }

  /** As {@link #submit}, without waiting. */
  public CompletableFuture<String> submitAsync(
      String id, String node, long logicalTime, byte[] state) {
    return nodes
        .callIdempotent(
            new Request(
                "PUT",
                path(id, node) + "?logicalTime=" + logicalTime,
                "application/octet-stream",
                BodyPublishers.ofByteArray(state)))
        .thenApply(answer -> Calls.object(answer).text("root"));
  }

  /** A checkpoint of any series; empty if the node that answers does not know it. */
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
   * The complete checkpoint of this series that was opened last; empty if there is none. The nodes'
   * automatic checkpoints do not count.
   */
  public Optional<Checkpoint> latest() {
    return Outcome.of(latestAsync());
  }

  /** As {@link #latest}, without waiting. */
  public CompletableFuture<Optional<Checkpoint>> latestAsync() {
    return listUntil("&status=complete", found -> !found.isEmpty())
        .thenApply(found -> found.stream().findFirst());
  }

  /**
   * The last complete checkpoint that was opened before this one; empty if none is kept. Use it if
   * a state of the later one is lost or of no use.
   *
   * @throws RefusedException if the series has no checkpoint of this id
   * @since 1.2.0
   */
  public Optional<Checkpoint> before(String id) {
    return Outcome.of(beforeAsync(id));
  }

  /**
   * As {@link #before}, without waiting.
   *
   * @since 1.2.0
   */
  public CompletableFuture<Optional<Checkpoint>> beforeAsync(String id) {
    return listAsync().thenApply(all -> completeBefore(all, id));
  }

  private static Optional<Checkpoint> completeBefore(List<Checkpoint> all, String id) {
    int index = all.stream().map(Checkpoint::id).toList().indexOf(id);
    if (index < 0) {
      throw new RefusedException(
          404,
          Calls.UNKNOWN_NAME,
          "checkpoint: got \"" + id + "\", want one that is kept in this series",
          null);
    }
    return all.stream()
        .skip(index + 1L)
        .filter(one -> one.status() == Checkpoint.Status.COMPLETE)
        .findFirst();
  }

  /**
   * The kept checkpoints of this series in any status, the latest opened first. Automatic ones are
   * left out.
   *
   * @since 1.2.0
   */
  public List<Checkpoint> list() {
    return Outcome.of(listAsync());
  }

  /**
   * As {@link #list}, without waiting.
   *
   * @since 1.2.0
   */
  public CompletableFuture<List<Checkpoint>> listAsync() {
    return listUntil("", found -> false);
  }

  private CompletableFuture<List<Checkpoint>> listUntil(
      String filter, Predicate<List<Checkpoint>> enough) {
    String path =
        "checkpoints?limit=100"
            + filter
            + (series == null ? "" : "&series=" + PathNames.encoded(series));
    return Pending.read(nodes, pages(path, "", new ArrayList<>(), enough));
  }

  private CompletableFuture<List<Checkpoint>> pages(
      String path, String position, List<Checkpoint> found, Predicate<List<Checkpoint>> enough) {
    return nodes
        .read(path + position)
        .thenApply(Calls::object)
        .thenCompose(
            page -> {
              Json.items(page.json("items")).stream()
                  .map(Json::members)
                  .filter(one -> !Boolean.parseBoolean(one.json("automatic")))
                  .map(Checkpoint::of)
                  .forEach(found::add);
              return page.has("next") && !enough.test(found)
                  ? pages(path, "&after=" + PathNames.encoded(page.text("next")), found, enough)
                  : CompletableFuture.completedFuture(List.copyOf(found));
            });
  }

  /**
   * Aborts a checkpoint that is collecting, or removes any other with its states. Without a series,
   * it needs the role {@code parley-admin}.
   *
   * @since 1.2.0
   */
  public void end(String id) {
    Outcome.of(endAsync(id));
  }

  /**
   * As {@link #end}, without waiting.
   *
   * @since 1.2.0
   */
  public CompletableFuture<Void> endAsync(String id) {
    return nodes
        .call(
            new Request(
                "DELETE",
                "checkpoints/" + Nodes.segment(id),
                "application/json",
                BodyPublishers.noBody()))
        .thenAccept(response -> {});
  }

  /**
   * The state that was submitted for a participant. The node that answers checks it against its
   * root.
   */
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
