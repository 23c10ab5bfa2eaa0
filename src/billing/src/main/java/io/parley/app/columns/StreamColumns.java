package io.parley.app.columns;

import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The value of the {@link #register} in which a stream remembers its columns. Its members are
 * options of a load: {@code idField} names the columns that identify a row, {@code keyField} the
 * customer's, and {@code leaveOut} those that are never stored. An empty name says that there is no
 * such column, and an absent member that nobody has said.
 */
public record StreamColumns(JsonObject json) {
  public static String register(String stream) {
    return "append/" + stream + "/columns";
  }

  /** The customer's column; empty if no column names one, and null if nobody has said. */
  public @Nullable String customerColumn() {
    return json.getString("keyField", null);
  }

  /** The customer whom a payload names, whether or not its entry has a key. */
  public Optional<String> customerOf(JsonValue payload) {
    String column = customerColumn();
    return column == null || column.isEmpty()
        ? Optional.empty()
        : switch (find(payload, column)) {
          case JsonString text -> Optional.of(text.getString());
          case JsonNumber number -> Optional.of(number.toString());
          case null, default -> Optional.empty();
        };
  }

  /** Finds a column in any case, or the member at a path such as {@code customer.id}. */
  private static @Nullable JsonValue find(@Nullable JsonValue value, String path) {
    if (!(value instanceof JsonObject object)) {
      return null;
    }
    String name =
        object.containsKey(path)
            ? path
            : object.keySet().stream().filter(path::equalsIgnoreCase).findFirst().orElse(null);
    int dot = path.indexOf('.');
    return name != null || dot < 0
        ? object.get(name == null ? path : name)
        : find(object.get(path.substring(0, dot)), path.substring(dot + 1));
  }
}
