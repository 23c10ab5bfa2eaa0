package io.parley.it.upgrade;

import io.parley.app.view.Rejections;
import io.parley.it.server.Server;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a released node responded when its data was saved.
 *
 * @param responses by the path of a GET, each in the form of {@link #summary}
 * @param keyed the response to the append of {@link #KEYED} with {@link #KEY}
 */
public record Recording(Instant time, JsonObject responses, JsonObject keyed) {
  static final String KEY = "recorded-key";
  static final String KEYED = "{\"id\":\"keyed\"}";

  /** A user who is stored in the database. */
  static final String USER = "clerk";

  static final String PASSWORD = "a password of the tests";

  /** A user of the cluster, who may read only the orders. */
  static final String RESTRICTED_USER = "shop";

  /** Fields that depend on the time or on the running process, and not only on stored data. */
  private static final Pattern TRANSIENT =
      Pattern.compile(
          String.join(
              "|",
              "/stats .*\\.(accepted|duplicates|conflicts)",
              "/(streams|retention) .*\\.heldBy",
              "/retention .*\\.(wipePending|pendingErasures|missingBodies|reconciling)",
              "/sites/.*\\.bytesToday",
              "/groups.*\\.(seconds|members|owner|target)"));

  /** Lists that grow when a node starts. */
  private static final List<String> GROWING = List.of("/audit", "/events");

  public static Recording read(Path file) throws IOException {
    try (JsonReader reader = Json.createReader(Files.newBufferedReader(file))) {
      JsonObject json = reader.readObject();
      return new Recording(
          Instant.parse(json.getString("time")),
          json.getJsonObject("responses"),
          json.getJsonObject("keyed"));
    }
  }

  void write(Path file) throws IOException {
    JsonObjectBuilder json =
        Json.createObjectBuilder()
            .add("time", time.toString())
            .add("responses", responses)
            .add("keyed", keyed);
    Files.writeString(file, json.build().toString());
  }

  /** The time as the core counts it. */
  public long micros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, time);
  }

  /** Idempotency keys and ids expire, so the server's clock goes back to the recording. */
  void setClock(Server server) {
    Duration back = Duration.between(Instant.now(), time).plusMinutes(1);
    server.withItsOwnClock().clock().ifPresent(clock -> clock.by(back));
  }

  /** The recorded body of a GET. */
  public JsonObject json(String path) {
    return responses.getJsonObject(path).getJsonObject("json");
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
  List<String> differences(NodeClient node) {
    List<String> differences = new ArrayList<>();
    responses.forEach(
        (path, recorded) ->
            compare(path + " $", recorded, summary(repeat(node, path)), differences));
    return differences;
  }

  /**
   * As above, at a node that may have written cells since. Its digest may differ, and its own
   * version may be higher, also within cursors. Its log and the other origins must be as recorded.
   */
  List<String> differencesBesideOwnCells(NodeClient node) {
    OwnCells own = new OwnCells(node.origin());
    List<String> differences = new ArrayList<>();
    responses.forEach(
        (path, recorded) -> {
          JsonObject got = summary(repeat(node, path));
          compare(path + " $", recorded, own.undo(path, recorded.asJsonObject(), got), differences);
        });
    return differences;
  }

  /** As {@link #differences(NodeClient)}, for one JSON body that did not come over HTTP. */
  public List<String> differences(String path, JsonObject body) {
    List<String> differences = new ArrayList<>();
    compare(path + " $.json", json(path), body, differences);
    return differences;
  }

  /**
   * The releases counted an erased entry of 14 bytes in the totals of the archived stream {@code
   * history}. Today's node subtracts it once its archiver has run. And the totals of the view
   * {@code fares} left out one of the two conflicts that its account had. Rejections have plainer
   * words.
   */
  private static boolean isCorrected(String at, JsonValue want, JsonValue got) {
    String change = want + " " + got;
    return (at.matches("/streams\\S* \\S+\\.(entries|bytes)")
            && List.of("822 821", "11226 11212").contains(change))
        || (at.matches("/views/fares/totals\\S* \\S+\\.omitted\\.conflicts")
            && change.equals("1 2"))
        || (at.matches("/views/\\w+/rejected \\S+\\.reason")
            && want instanceof JsonString stored
            && got instanceof JsonString shown
            && shown.getString().equals(Rejections.plain(stored.getString())));
  }

  private static void compare(String at, JsonValue want, JsonValue got, List<String> differences) {
    if (TRANSIENT.matcher(at).matches()) {
      return;
    }
    if (want instanceof JsonObject fields && got instanceof JsonObject actual) {
      fields.forEach((key, field) -> compare(at + "." + key, field, actual.get(key), differences));
    } else if (want instanceof JsonArray items && got instanceof JsonArray actual) {
      int added = actual.size() - items.size();
      if (added < 0 || (added > 0 && GROWING.stream().noneMatch(at::startsWith))) {
        differences.add(at + ": got " + actual.size() + " items, want " + items.size());
        return;
      }
      // A growing list has its newest item first.
      for (int i = 0; i < items.size(); i++) {
        compare(at + "[" + i + "]", items.get(i), actual.get(added + i), differences);
      }
    } else if (!want.equals(got) && !isCorrected(at, want, got)) {
      differences.add(at + ": got " + got + ", want " + want);
    }
  }
}
