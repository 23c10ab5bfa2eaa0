package io.parley.client.internal.call;

import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.Json;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Reads all pages of a list of named items. */
public record Listing(Nodes nodes, String path) {
  public Listing(Nodes nodes, String path, String prefix) {
    this(nodes, Nodes.withParameter(path, "prefix", prefix));
  }

  /** The items by name, in the node's order. The function gets each item's JSON. */
  public <T> CompletableFuture<Map<String, T>> read(Function<String, T> value) {
    return readBy("name", value);
  }

  /** As {@link #read}, for items that another field identifies. */
  public <T> CompletableFuture<Map<String, T>> readBy(String field, Function<String, T> value) {
    return Pending.read(nodes, readFrom(field, Optional.empty(), value, new LinkedHashMap<>()));
  }

  /** The path of one page of a list. */
  static String pageOf(String list, Optional<String> after) {
    return Nodes.withParameter(
        Nodes.withParameter(list, "limit", "1000"), "after", after.orElse(""));
  }

  private <T> CompletableFuture<Map<String, T>> readFrom(
      String field, Optional<String> after, Function<String, T> value, Map<String, T> items) {
    return nodes
        .read(pageOf(path, after))
        .thenApply(Calls::object)
        .thenCompose(
            page -> {
              for (String item : Json.items(page.json("items"))) {
                items.put(Json.members(item).text(field), value.apply(item));
              }
              return page.has("next")
                  ? readFrom(field, page.find("next"), value, items)
                  : CompletableFuture.completedFuture(Collections.unmodifiableMap(items));
            });
  }
}
