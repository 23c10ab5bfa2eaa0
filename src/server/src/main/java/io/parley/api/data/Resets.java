package io.parley.api.data;

import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.node.state.Repetition;
import io.parley.node.writer.Write;
import io.parley.replica.internal.lane.Change;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/**
 * The resets of counters and maxima. They report no amount, because concurrent resets at two nodes
 * would each report the same one.
 */
final class Resets {
  private Resets() {}

  static <T> DataWrite<T> write(String op, String name, Write<T> reset) {
    return new DataWrite<>(reset, before -> json(name), List.of(op, name));
  }

  static DataType.Repeater repeater(Change change) {
    return (_, name, _) -> new Repetition<>(change, (_, _) -> json(name));
  }

  private static JsonObjectBuilder json(String name) {
    return Json.object().add("name", name);
  }
}
