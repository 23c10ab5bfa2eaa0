package io.parley.it.upgrade;

import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Repeats the calls of a {@link Recording} at a server. */
final class Replay {
  private Replay() {}

  /** Idempotency keys and ids expire, so the server's clock goes back to the recording. */
  static void setClock(Recording recording, Server server) {
    Duration back = Duration.between(Instant.now(), recording.time()).plusMinutes(1);
    server.withItsOwnClock().clock().ifPresent(clock -> clock.by(back));
  }

  /** The status, the headers that describe stored data, and the body. */
  static JsonObject summary(Answer response) {
    JsonObjectBuilder summary = Json.createObjectBuilder().add("status", response.status());
    if (response.status() != 200) {
      return summary.build();
    }
    for (String header : List.of("ETag", "Parley-Origin", "Parley-Timestamp")) {
      response.headers().firstValue(header).ifPresent(value -> summary.add(header, value));
    }
    String type = response.headers().firstValue("Content-Type").orElse("");
    return type.startsWith(NodeClient.JSON) && response.body().startsWith("{")
        ? summary.add("json", response.json()).build()
        : summary.add("type", type).add("text", response.body()).build();
  }

  /**
   * The recorded feeds have left corrections out, and have the headers of expired entries. Recorded
   * totals may be partial.
   */
  private static Answer repeat(NodeClient node, String path) {
    if (path.matches("/views/[^/]+/periods/[^/?]+")) {
      return node.call("GET", path + "?partial=true", null, null);
    }
    String choices = path.contains("corrections=") ? "" : "&corrections=false";
    return Calls.accepting(
        node, "GET", path.startsWith("/log/feed?") ? path + choices + "&partial=true" : path);
  }

  /** Repeats each GET, and lists what is missing or different. New fields do not count. */
  static List<String> differences(Recording recording, NodeClient node) {
    List<String> differences = new ArrayList<>();
    recording
        .responses()
        .forEach(
            (path, recorded) ->
                Differences.compare(
                    path + " $", recorded, summary(repeat(node, path)), differences));
    return differences;
  }

  /**
   * As above, at a node that may have written cells since. Its digest may differ, and its own
   * version may be higher, also within cursors. Its log and the other origins must be as recorded.
   */
  static List<String> differencesBesideOwnCells(Recording recording, NodeClient node) {
    OwnCells own = new OwnCells(node.origin());
    List<String> differences = new ArrayList<>();
    recording
        .responses()
        .forEach(
            (path, recorded) -> {
              JsonObject got = summary(repeat(node, path));
              Differences.compare(
                  path + " $", recorded, own.undo(path, recorded.asJsonObject(), got), differences);
            });
    return differences;
  }
}
