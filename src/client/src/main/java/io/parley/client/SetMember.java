package io.parley.client;

import io.parley.client.internal.http.ItemJson;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemType;
import java.time.Instant;
import java.util.Optional;

/**
 * A member of a set, as a node has it.
 *
 * @param version names the adds that were read. A removal with it leaves later ones
 * @param added the time of the latest add
 * @param expires when that add disappears; empty for never
 * @since 1.2.0
 */
public record SetMember(String name, String version, Instant added, Optional<Instant> expires) {
  static SetMember of(JsonObject item) {
    return of(ItemJson.of(ItemType.SET, item));
  }

  static SetMember of(Item item) {
    return ((Item.Member) item).member();
  }
}
