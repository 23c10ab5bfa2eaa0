package io.parley.client;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Reads all pages of a list of named items. */
record Listing(Nodes nodes, String path) {
  Listing(Nodes nodes, String path, String prefix) {
    this(nodes, Nodes.withParameter(path, "prefix", prefix));
  }

  /** The items by name, in the node's order. The function gets each item's JSON. */
  <T> CompletableFuture<Map<String, T>> read(Function<String, T> value) {
    return readFrom("", value, new LinkedHashMap<>());
  }

  private <T> CompletableFuture<Map<String, T>> readFrom(
      String position, Function<String, T> value, Map<String, T> items) {
    return nodes
        .read(Nodes.withParameter(path, "limit", "1000") + position)
        .thenApply(Calls::object)
        .thenCompose(
            page -> {
              for (String item : Json.items(page.json("items"))) {
                items.put(Json.members(item).text("name"), value.apply(item));
              }
              return page.has("next")
                  ? readFrom("&after=" + Nodes.segment(page.text("next")), value, items)
                  : CompletableFuture.completedFuture(Collections.unmodifiableMap(items));
            });
  }
}
