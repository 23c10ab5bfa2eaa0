package io.parley.it.upgrade;

import io.parley.it.support.NodeClient;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** Collects a node's responses for a {@link Recording}. */
@NullMarked
final class Responses {
  private final NodeClient node;
  private final JsonObjectBuilder responses = Json.createObjectBuilder();

  Responses(NodeClient node) {
    this.node = node;
  }

  void record(String path) {
    responses.add(path, Replay.summary(node.call("GET", path, null, null)));
  }

  /** Records only these fields. The others change when a node starts. */
  void record(String path, String... fields) {
    JsonObject whole = Replay.summary(node.call("GET", path, null, null).expect(200));
    JsonObjectBuilder kept = Json.createObjectBuilder();
    for (String field : fields) {
      kept.add(field, whole.getJsonObject("json").get(field));
    }
    responses.add(path, Json.createObjectBuilder(whole).add("json", kept));
  }

  Recording recording(JsonObject keyed) {
    return new Recording(Instant.now(), responses.build(), keyed);
  }
}
