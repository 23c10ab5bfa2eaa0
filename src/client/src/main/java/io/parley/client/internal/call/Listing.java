package io.parley.client.internal.call;

import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.Json;
import io.parley.text.internal.PathNames;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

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
    return readBy(field, _ -> true, value);
  }

  /** The same, without the items whose names are not wanted. */
  public <T> CompletableFuture<Map<String, T>> readBy(
      String field, Predicate<String> wanted, Function<String, T> value) {
    return Pending.read(nodes, readFrom(field, wanted, "", value, new LinkedHashMap<>()));
  }

  private <T> CompletableFuture<Map<String, T>> readFrom(
      String field,
      Predicate<String> wanted,
      String position,
      Function<String, T> value,
      Map<String, T> items) {
    return nodes
        .read(Nodes.withParameter(path, "limit", "1000") + position)
        .thenApply(Calls::object)
        .thenCompose(
            page -> {
              for (String item : Json.items(page.json("items"))) {
                String name = Json.members(item).text(field);
                if (wanted.test(name)) {
                  items.put(name, value.apply(item));
                }
              }
              return page.has("next")
                  ? readFrom(
                      field, wanted, "&after=" + PathNames.encoded(page.text("next")), value, items)
                  : CompletableFuture.completedFuture(Collections.unmodifiableMap(items));
            });
  }
}
