package io.parley.api.data;

import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.node.writer.Write;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The responses to resets of counters and maxima, which give the value that was removed. */
final class Resets {
  private static final String REMOVED = "removed";

  private Resets() {}

  static <T> DataWrite<T> write(
      String op, String name, Write<T> reset, Function<T, Optional<? extends Number>> removed) {
    return new DataWrite<>(
        reset,
        before -> {
          JsonObjectBuilder json = Json.object().add("name", name);
          removed.apply(before).ifPresent(value -> json.add(REMOVED, value.toString()));
          return json;
        },
        List.of(op, name));
  }

  static Response response(JsonObjectBuilder json) {
    JsonObject body = json.build();
    return Response.noContent().header("Parley-Removed", body.getString(REMOVED, null)).build();
  }
}
