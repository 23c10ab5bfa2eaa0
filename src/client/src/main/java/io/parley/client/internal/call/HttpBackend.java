package io.parley.client.internal.call;

import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.ItemJson;
import io.parley.client.internal.http.ResultJson;
import io.parley.client.internal.http.Versions;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemPage;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Result;
import io.parley.client.internal.write.Line;
import io.parley.client.internal.write.Write;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Sends writes and reads as requests, which concurrent calls share. */
final class HttpBackend implements Backend {
  private final SharedReads reads;

  HttpBackend(Nodes client) {
    this.reads = new SharedReads(client);
  }

  @Override
  public CompletableFuture<Result> write(Nodes view, Write write, WriteRoom room) {
    Line line = new Line(write, view.timeout(), view.writeEndpoints());
    Function<JsonObject, Result> decoder =
        write.atomic()
            ? ResultJson.ofBatch(write.operations())
            : ResultJson.of(write.operations().getFirst());
    CompletableFuture<String> response =
        room.hold(
            line.size(),
            () -> {
              CompletableFuture<String> answer = line.answer();
              view.writeEndpoints().dispatch(line);
              return answer;
            });
    return Pending.of(view, response, line::interrupt)
        .thenApply(body -> decoder.apply(Json.members(body)));
  }

  @Override
  public CompletableFuture<Optional<Item>> read(
      Nodes view, ItemType type, String name, String key) {
    return reads.read(view, type, name, key);
  }

  @Override
  public CompletableFuture<ItemPage> page(
      Nodes view, ItemType type, String scope, Optional<String> after) {
    String all = ItemJson.plural(type);
    String path =
        switch (type) {
          case COUNTER, MAXIMUM -> Nodes.withParameter(all, "prefix", scope);
          case REGISTER -> Nodes.withParameter(all + "?values=true", "prefix", scope);
          case SET, MAP -> all + "/" + Nodes.segment(scope);
        };
    return view.read(Listing.pageOf(path, after))
        .thenApply(response -> page(type, Calls.object(response)));
  }

  private static ItemPage page(ItemType type, JsonObject page) {
    String field =
        switch (type) {
          case SET -> "member";
          case MAP -> "key";
          case COUNTER, MAXIMUM, REGISTER -> "name";
        };
    SequencedMap<String, Item> items = new LinkedHashMap<>();
    for (String json : page.items("items")) {
      JsonObject item = Json.members(json);
      items.put(item.text(field), ItemJson.of(type, item));
    }
    return new ItemPage(items, page.find("next"));
  }

  @Override
  public Versions seen() {
    return Versions.NONE;
  }
}
