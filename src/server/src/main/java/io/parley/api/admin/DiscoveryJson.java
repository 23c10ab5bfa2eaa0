package io.parley.api.admin;

import io.parley.api.text.Json;
import io.parley.node.NodeStatus;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The part of the status that tells a client what this node offers, and where the others are. */
@NullMarked
public final class DiscoveryJson {
  /** What every node offers. Clients read this list before they use a feature. */
  private static final List<String> FEATURES =
      List.of(
          "keys",
          "target",
          "watch-markers",
          "receipts",
          "reads",
          "streams",
          "groups",
          "retention",
          "archive",
          "views",
          "statements",
          "collections",
          "series");

  private static final List<String> SERVER_FEATURES =
      Stream.concat(FEATURES.stream(), Stream.of("sinks", "sites")).toList();

  private DiscoveryJson() {}

  /** For the in-memory cluster, which has neither sinks nor sites. */
  public static JsonObjectBuilder of(NodeStatus node) {
    return of(node, FEATURES);
  }

  static JsonObjectBuilder ofServer(NodeStatus node) {
    return of(node, SERVER_FEATURES);
  }

  private static JsonObjectBuilder of(NodeStatus node, List<String> offered) {
    Map<String, String> addresses = node.httpAddresses();
    JsonArrayBuilder nodes = Json.array();
    addresses.forEach((id, address) -> nodes.add(with(address, Json.object().add("node", id))));
    JsonArrayBuilder features = Json.array();
    offered.forEach(features::add);
    return with(addresses.getOrDefault(node.state().current().node(), ""), Json.object())
        .add("nodes", nodes)
        .add("features", features);
  }

  private static JsonObjectBuilder with(String address, JsonObjectBuilder json) {
    return address.isEmpty() ? json : json.add("address", address);
  }
}
