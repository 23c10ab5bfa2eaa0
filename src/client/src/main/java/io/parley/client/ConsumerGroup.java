package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Listing;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.call.Pending;
import io.parley.client.internal.group.Restores;
import io.parley.client.internal.group.StoredPartition;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.json.Json;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Reads and administers a consumer group without joining it. All methods throw a {@link
 * RefusedException} with status 404 if the group does not exist. Replaying, discarding, rewinding
 * and deleting need the role {@code parley-admin}. Thread-safe.
 *
 * @since 1.0.0
 */
public final class ConsumerGroup {
  private static final System.Logger LOG = System.getLogger(ConsumerGroup.class.getName());

  private final Nodes nodes;
  private final String name;
  private final String path;

  ConsumerGroup(Nodes nodes, String name) {
    this.nodes = nodes;
    this.name = Arguments.name("group", name);
    this.path = "groups/" + name;
  }

  /**
   * Downloads a state from each partition's latest checkpoint that verifies, sorted by key.
   * Partitions are checkpointed independently, so they may reflect different times.
   *
   * @throws IllegalStateException if two partitions have the same key, or the stored format differs
   * @throws ProcessorException if all checkpoints of a partition are damaged
   */
  public <T> Map<String, T> read(State<T> state) {
    return read(
        state,
        (one, other) -> {
          throw new IllegalStateException(
              "State \""
                  + state.name()
                  + "\" has the same key in two partitions; use read(state, merge)");
        });
  }

  /**
   * As {@link #read(State)}, without waiting.
   *
   * @since 2.0.0
   */
  public <T> CompletableFuture<Map<String, T>> readAsync(State<T> state) {
    return Threads.inBackground(() -> read(state));
  }

  /** As {@link #read(State)}, and merges the values of a key that is in several partitions. */
  public <T> Map<String, T> read(State<T> state, BinaryOperator<T> merge) {
    Map<String, T> all = new TreeMap<>();
    for (GroupStatus.Assignment one : status().partitions()) {
      if (one.stateBytes() > 0) {
        read(state, one.partition()).forEach((key, value) -> all.merge(key, value, merge));
      }
    }
    return Collections.unmodifiableMap(all);
  }

  /**
   * As {@link #read(State, BinaryOperator)}, without waiting.
   *
   * @since 2.0.0
   */
  public <T> CompletableFuture<Map<String, T>> readAsync(State<T> state, BinaryOperator<T> merge) {
    return Threads.inBackground(() -> read(state, merge));
  }

  /** As {@link #read(State)}, of one partition. */
  public <T> Map<String, T> read(State<T> state, int partition) {
    StoredPartition stored = fetch(state, partition);
    Restore restore = stored.restore();
    if (!Restores.isUsable(restore)) {
      throw new ProcessorException(
          name,
          partition,
          "No checkpoint verifies: "
              + Restores.problems(restore)
              + ". Try another node, or run the processor with rebuildLostState()",
          null);
    }
    if (!restore.skipped().isEmpty()) {
      LOG.log(
          System.Logger.Level.WARNING,
          "Read an earlier checkpoint of partition {0} of group {1}: {2}",
          partition,
          name,
          Restores.problems(restore));
    }
    Map<String, T> values = new TreeMap<>();
    StoredPartition.Ref ref = stored.states().get(state.name());
    if (ref != null) {
      Function<byte[], T> decode = state.decoder(ref.format());
      stored.table(state.name()).forEach((key, value) -> values.put(key, decode.apply(value)));
    }
    return Collections.unmodifiableMap(values);
  }

  /**
   * As {@link #read(State, int)}, without waiting.
   *
   * @since 2.0.0
   */
  public <T> CompletableFuture<Map<String, T>> readAsync(State<T> state, int partition) {
    return Threads.inBackground(() -> read(state, partition));
  }

  /**
   * Downloads a partition's state. If the node lacks the bytes of the latest checkpoint, it tries
   * again until the timeout, because the caller may already have seen that checkpoint. Only a
   * damaged checkpoint makes it accept an earlier one.
   */
  private StoredPartition fetch(State<?> state, int partition) {
    long end = System.nanoTime() + nodes.timeout().toNanos();
    while (true) {
      UnavailableException failure;
      try {
        StoredPartition stored =
            StoredPartition.fetch(
                partition, state.name()::equals, below -> Outcome.of(nodes.download(path + below)));
        List<Restore.Skipped> skipped = stored.restore().skipped();
        if (skipped.isEmpty() || skipped.get(0).reason() == Restore.Result.DAMAGED) {
          return stored;
        }
        failure =
            new UnavailableException(
                "Partition %d of group \"%s\": %s"
                    .formatted(partition, name, Restores.problems(stored.restore())),
                null);
      } catch (UnavailableException e) {
        failure = e;
      }
      if (System.nanoTime() - end > 0) {
        throw failure;
      }
      Outcome.of(Pending.read(nodes, nodes.calls().after(Calls.PAUSE)));
    }
  }

  /** Its members, partitions and statistics. */
  public GroupStatus status() {
    return Outcome.of(statusAsync());
  }

  /**
   * As {@link #status}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<GroupStatus> statusAsync() {
    return nodes.read(path).thenApply(response -> GroupStatus.of(Calls.object(response)));
  }

  /** See {@link GroupStatus#lag}. */
  public Lag lag() {
    return Outcome.of(lagAsync());
  }

  /**
   * As {@link #lag}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Lag> lagAsync() {
    return statusAsync().thenApply(GroupStatus::lag);
  }

  /** The parked entries of all partitions. */
  public List<ParkedEntry> parked() {
    return Outcome.of(parkedAsync());
  }

  /**
   * As {@link #parked}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<List<ParkedEntry>> parkedAsync() {
    return new Listing(nodes, path + "/parked")
        .readBy("ref", ParkedEntry::of)
        .thenApply(all -> List.copyOf(all.values()));
  }

  /** Asks the owners to try these parked entries once more. Returns their number. */
  public long replay(String... refs) {
    return Outcome.of(replayAsync(refs));
  }

  /**
   * As {@link #replay}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Long> replayAsync(String... refs) {
    return request("replay", refs);
  }

  /** As {@link #replay}, for all parked entries. */
  public long replayAll() {
    return Outcome.of(replayAllAsync());
  }

  /**
   * As {@link #replayAll}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Long> replayAllAsync() {
    return count("replay", Map.of("all", true));
  }

  /** Gives up these parked entries, which stay in the log. Returns their number. */
  public long discard(String... refs) {
    return Outcome.of(discardAsync(refs));
  }

  /**
   * As {@link #discard}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Long> discardAsync(String... refs) {
    return request("discard", refs);
  }

  /** As {@link #discard}, for all parked entries. */
  public long discardAll() {
    return Outcome.of(discardAllAsync());
  }

  /**
   * As {@link #discardAll}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Long> discardAllAsync() {
    return count("discard", Map.of("all", true));
  }

  private CompletableFuture<Long> request(String action, String[] refs) {
    return refs.length == 0
        ? CompletableFuture.completedFuture(0L)
        : count(action, Map.of("refs", Json.array(List.of(refs), Json::quoted)));
  }

  private CompletableFuture<Long> count(String action, Map<String, ?> body) {
    return post("/parked/" + action, Json.object(body))
        .thenApply(response -> Calls.object(response).number("count"));
  }

  /** Asks all members for a checkpoint, without waiting for it. */
  public void requestCheckpoint() {
    Outcome.of(requestCheckpointAsync());
  }

  /**
   * As {@link #requestCheckpoint}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Void> requestCheckpointAsync() {
    return nodes
        .callIdempotent(Request.json("POST", path + "/checkpoints", ""))
        .thenAccept(_ -> {});
  }

  /** Discards all states, and starts again at the beginning of the log. */
  public void rewind() {
    Outcome.of(rewindAsync());
  }

  /**
   * As {@link #rewind()}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Void> rewindAsync() {
    return rewindTo("beginning");
  }

  /** Discards all states, and starts again at this time. Earlier parked entries stay parked. */
  public void rewind(Instant time) {
    Outcome.of(rewindAsync(time));
  }

  /**
   * As {@link #rewind(Instant)}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Void> rewindAsync(Instant time) {
    return rewindTo(time.toString());
  }

  private CompletableFuture<Void> rewindTo(String start) {
    return post("/rewind", Json.object(Map.of("start", Json.quoted(start), "discardState", true)))
        .thenAccept(_ -> {});
  }

  /** Deletes the group with its states. Its processors end with an error. */
  public void delete() {
    Outcome.of(deleteAsync());
  }

  /**
   * As {@link #delete}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Void> deleteAsync() {
    return nodes.callIdempotent(Request.json("DELETE", path, "")).thenAccept(_ -> {});
  }

  private CompletableFuture<HttpResponse<byte[]>> post(String below, String json) {
    return nodes.call(Request.json("POST", path + below, json));
  }
}
