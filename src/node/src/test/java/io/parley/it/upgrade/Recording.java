package io.parley.it.upgrade;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * What a released node responded when its data was saved.
 *
 * @param responses by the path of a GET, each in the form of {@code Replay.summary}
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

  /** The recorded body of a GET. */
  public JsonObject json(String path) {
    return responses.getJsonObject(path).getJsonObject("json");
  }
}
