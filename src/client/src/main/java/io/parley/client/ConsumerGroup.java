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
import io.parley.client.internal.json.Json;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Reads and administers a consumer group without joining it. All methods block, and throw a {@link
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
    return GroupStatus.of(Calls.object(Outcome.of(nodes.read(path))));
  }

  /** See {@link GroupStatus#lag}. */
  public Lag lag() {
    return status().lag();
  }

  /** The parked entries of all partitions. */
  public List<ParkedEntry> parked() {
    return List.copyOf(
        Outcome.of(new Listing(nodes, path + "/parked").readBy("ref", ParkedEntry::of)).values());
  }

  /** Asks the owners to try these parked entries once more. Returns their number. */
  public long replay(String... refs) {
    return request("replay", refs);
  }

  /** As {@link #replay}, for all parked entries. */
  public long replayAll() {
    return count("replay", Map.of("all", true));
  }

  /** Gives up these parked entries, which stay in the log. Returns their number. */
  public long discard(String... refs) {
    return request("discard", refs);
  }

  /** As {@link #discard}, for all parked entries. */
  public long discardAll() {
    return count("discard", Map.of("all", true));
  }

  private long request(String action, String[] refs) {
    return refs.length == 0
        ? 0
        : count(action, Map.of("refs", Json.array(List.of(refs), Json::quoted)));
  }

  private long count(String action, Map<String, ?> body) {
    return Calls.object(post("/parked/" + action, Json.object(body))).number("count");
  }

  /** Asks all members for a checkpoint, without waiting for it. */
  public void requestCheckpoint() {
    Outcome.of(nodes.callIdempotent(Request.json("POST", path + "/checkpoints", "")));
  }

  /** Discards all states, and starts again at the beginning of the log. */
  public void rewind() {
    rewindTo("beginning");
  }

  /** Discards all states, and starts again at this time. Earlier parked entries stay parked. */
  public void rewind(Instant time) {
    rewindTo(time.toString());
  }

  private void rewindTo(String start) {
    post("/rewind", Json.object(Map.of("start", Json.quoted(start), "discardState", true)));
  }

  /** Deletes the group with its states. Its processors end with an error. */
  public void delete() {
    Outcome.of(nodes.callIdempotent(Request.json("DELETE", path, "")));
  }

  private HttpResponse<byte[]> post(String below, String json) {
    return Outcome.of(nodes.call(Request.json("POST", path + below, json)));
  }
}
