package io.parley.client;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A checkpoint, as the node that answered knows it.
 *
 * @param logicalTimes for each node that has submitted a state, its logical time
 * @param missingNodes the expected nodes that have not submitted one
 * @param combinedRoot the Merkle root over all states, in hexadecimal; empty unless it is complete
 * @param series empty if it belongs to none. Since 1.2.0
 * @since 1.0.0
 */
public record Checkpoint(
    String id,
    Status status,
    Map<String, Long> logicalTimes,
    List<String> missingNodes,
    Optional<String> combinedRoot,
    Optional<String> series) {
  /** A checkpoint without a series. */
  public Checkpoint(
      String id,
      Status status,
      Map<String, Long> logicalTimes,
      List<String> missingNodes,
      Optional<String> combinedRoot) {
    this(id, status, logicalTimes, missingNodes, combinedRoot, Optional.empty());
  }

  /**
   * How far a checkpoint is.
   *
   * @since 1.0.0
   */
  public enum Status {
    /** States are missing, and there is still time. */
    COLLECTING,
    /** All states were submitted in time. */
    COMPLETE,
    /** States are missing, and the time is over. */
    EXPIRED,
    /** It was ended before it was complete. */
    ABORTED,
    /** Two sides of a partition have accepted writes to it that contradict each other. */
    CONFLICTED
  }

  static Checkpoint of(JsonObject json) {
    JsonObject states = Json.members(json.json("nodes"));
    return new Checkpoint(
        json.text("id"),
        Status.valueOf(json.text("status").toUpperCase(Locale.ROOT)),
        states.names().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    node -> node,
                    node -> Long.valueOf(Json.members(states.json(node)).text("logicalTime")))),
        Json.items(json.json("missingNodes")).stream().map(Json::text).toList(),
        json.has("combinedRoot") ? Optional.of(json.text("combinedRoot")) : Optional.empty(),
        json.has("series") ? Optional.of(json.text("series")) : Optional.empty());
  }
}
