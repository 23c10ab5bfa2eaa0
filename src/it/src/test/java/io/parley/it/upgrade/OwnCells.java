package io.parley.it.upgrade;

import io.parley.crdt.VersionVector;
import io.parley.replica.CursorText;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The cells that a node has written under its origin since a {@link Recording}. */
@NullMarked
record OwnCells(String origin) {
  /** Returns a response's summary as if the node had not written them. */
  JsonObject undo(String path, JsonObject recorded, JsonObject got) {
    if (!recorded.containsKey("json") || !got.containsKey("json")) {
      return got;
    }
    JsonObject before = recorded.getJsonObject("json");
    JsonObject now = got.getJsonObject("json");
    JsonObjectBuilder undone = Json.createObjectBuilder(now);
    if (path.startsWith("/log/feed") && isAheadByOwnCells(before, now, "next")) {
      undone.add("next", before.get("next"));
    } else if (path.equals("/replica") && before.containsKey("origins")) {
      if (isAheadByOwnCells(before, now, "cursor")) {
        undone.add("cursor", before.get("cursor"));
      }
      if (!before.getJsonArray("origins").equals(now.get("origins"))) {
        undone.add("stateDigest", before.get("stateDigest"));
        undone.add("origins", undo(origins(before), origins(now)));
      }
    }
    return Json.createObjectBuilder(got).add("json", undone).build();
  }

  private JsonArrayBuilder undo(List<JsonObject> before, List<JsonObject> now) {
    Optional<JsonObject> recorded = before.stream().filter(this::isOwn).findAny();
    JsonArrayBuilder undone = Json.createArrayBuilder();
    for (JsonObject item : now) {
      if (isOwn(item) && recorded.isPresent()) {
        int version = Math.min(item.getInt("version"), recorded.get().getInt("version"));
        undone.add(Json.createObjectBuilder(item).add("version", version));
      } else if (!isOwn(item) || item.getInt("logSize") > 0) {
        // A node that has imported the data has a new origin, which must have no entries.
        undone.add(item);
      }
    }
    return undone;
  }

  private boolean isOwn(JsonObject item) {
    return item.getString("origin").equals(origin);
  }

  private static List<JsonObject> origins(JsonObject replica) {
    return replica.getJsonArray("origins").getValuesAs(JsonObject.class);
  }

  private boolean isAheadByOwnCells(JsonObject before, JsonObject now, String cursor) {
    if (!before.containsKey(cursor) || !now.containsKey(cursor)) {
      return false;
    }
    VersionVector recorded = versions(before.getString(cursor));
    VersionVector current = versions(now.getString(cursor));
    return current.covers(recorded)
        && current.above(recorded).keySet().stream().allMatch(one -> one.toString().equals(origin));
  }

  private static VersionVector versions(String cursor) {
    return CursorText.decode(ByteBuffer.wrap(Base64.getUrlDecoder().decode(cursor)));
  }
}
