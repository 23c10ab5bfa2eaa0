package io.parley.client;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The response to a renewal.
 *
 * @param sentAt by {@link System#nanoTime}; the response reflects all that the node had by then
 * @param checkpoints the id of each partition's latest checkpoint
 * @param checkpointRequested changes with each request
 */
record Lease(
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

  /** A renewal in the first third of a lease does not extend it, so only two thirds are certain. */
  boolean isRunning() {
    return System.nanoTime() - sentAt < duration.toNanos() / 3 * 2;
  }

  boolean isAfter(long time) {
    return sentAt - time > 0;
  }

  boolean holds(int partition) {
    return partitions.contains(partition) || revoked.contains(partition);
  }

  boolean isSettled() {
    return pending.isEmpty() && revoked.isEmpty();
  }

  String checkpoint(int partition) {
    return checkpoints.find(Integer.toString(partition)).orElse("");
  }
}
