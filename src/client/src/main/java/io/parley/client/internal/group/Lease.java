package io.parley.client.internal.group;

import io.parley.client.Processor;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a node tells a {@link Processor} each time that it renews its membership in a consumer
 * group: which partitions it owns, for how long, and what administrators have requested.
 *
 * @param sentAt when the renewal was sent, by {@link System#nanoTime}. The lease reflects all that
 *     the node had by then
 * @param epoch changes when the group is rewound, which makes all states in memory invalid
 * @param partitions the partitions that the member owns
 * @param revoked those that it must checkpoint and release
 * @param pending those that it gets once their owners have released them
 * @param checkpoints the id of each partition's latest checkpoint
 * @param replay the parked entries to try again, each with its number of tries at the request
 * @param discard the parked entries to give up, likewise
 * @param checkpointRequested changes with each request for a checkpoint
 */
public record Lease(
    long sentAt,
    String epoch,
    Duration duration,
    int maxTries,
    Set<Integer> partitions,
    Set<Integer> revoked,
    Set<Integer> pending,
    JsonObject checkpoints,
    Map<String, Integer> replay,
    Map<String, Integer> discard,
    String checkpointRequested) {
  static Lease of(long sentAt, JsonObject json) {
    return new Lease(
        sentAt,
        json.text("epoch"),
        Duration.parse(json.text("lease")),
        (int) json.number("maxTries"),
        numbers(json, "partitions"),
        numbers(json, "revoked"),
        numbers(json, "pending"),
        json.object("checkpoints"),
        triesByRef(json, "replay"),
        triesByRef(json, "discard"),
        json.find("checkpointRequested").orElse(""));
  }

  private static Set<Integer> numbers(JsonObject json, String name) {
    return json.items(name).stream()
        .map(Integer::valueOf)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Map<String, Integer> triesByRef(JsonObject json, String name) {
    return json.items(name).stream()
        .map(Json::members)
        .collect(Collectors.toMap(one -> one.text("ref"), one -> (int) one.number("tries")));
  }

  /**
   * Whether the lease is certainly still valid. A renewal in the first third of a lease does not
   * extend it, so only two thirds of the duration are certain.
   */
  public boolean isRunning() {
    return System.nanoTime() - sentAt < duration.toNanos() / 3 * 2;
  }

  /** Whether the renewal was sent after this {@link System#nanoTime}. */
  public boolean isAfter(long time) {
    return sentAt - time > 0;
  }

  /** Whether the group parks an entry that keeps failing. Otherwise its partition waits. */
  public boolean parks() {
    return maxTries < Integer.MAX_VALUE;
  }

  public boolean holds(int partition) {
    return partitions.contains(partition) || revoked.contains(partition);
  }

  /** Whether no partition is moving to or from this member. */
  public boolean isSettled() {
    return pending.isEmpty() && revoked.isEmpty();
  }

  public String checkpoint(int partition) {
    return checkpoints.find(Integer.toString(partition)).orElse("");
  }
}
