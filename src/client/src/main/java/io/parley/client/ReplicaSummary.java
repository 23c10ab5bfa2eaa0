package io.parley.client;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a node holds.
 *
 * @param node its id
 * @param stateDigest equal on two nodes if and only if their states are equal
 * @param versions for each origin, how many of its writes the node has
 * @since 1.0.0
 */
public record ReplicaSummary(String node, String stateDigest, Map<String, Long> versions) {
  static ReplicaSummary of(JsonObject json) {
    return new ReplicaSummary(
        json.text("node"),
        json.text("stateDigest"),
        Json.items(json.json("origins")).stream()
            .map(Json::members)
            .collect(
                Collectors.toUnmodifiableMap(
                    one -> one.text("origin"), one -> Long.valueOf(one.json("version")))));
  }
}
