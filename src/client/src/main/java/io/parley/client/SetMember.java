package io.parley.client;

import io.parley.client.internal.json.JsonObject;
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
    return new SetMember(
        item.text("member"),
        item.text("version"),
        Register.time(item.text("timestamp")),
        item.find("expires").map(Register::time));
  }
}
