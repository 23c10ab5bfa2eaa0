package io.parley.app.load.read;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Problem;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A line of the input, an element of its array or a record of a table, that becomes one entry.
 *
 * @param place such as "line 3"
 * @param text as it was read, before any conversion
 * @param payload the member of a request that holds the content, as in {@code "json":{}}
 * @param value the payload as {@link JsonValues} reads it; null for plain text
 * @param hashed the id, the key as the input spells it, and the payload. Stored hashes depend on it
 * @param open whether the input ends in it, and more characters could belong to it
 * @param warning how its entry may differ from what the user expects
 */
public record Line(
    String place,
    String text,
    @Nullable String id,
    @Nullable String key,
    String payload,
    @Nullable Object value,
    String hashed,
    boolean open,
    @Nullable Problem warning) {

  /** The members of a batch's line that hold the id and the content. */
  public String members() {
    return members(id, key, payload);
  }

  static String members(@Nullable String id, @Nullable String key, String payload) {
    return (id == null ? "" : "\"id\":" + JsonText.quote(id) + ",")
        + (key == null ? "" : "\"entryKey\":" + JsonText.quote(key) + ",")
        + payload;
  }

  public long number() {
    return Problem.numberOf(place);
  }

  /** The payload's members. It is empty unless the payload is an object. */
  public Map<?, ?> fields() {
    return value instanceof Map<?, ?> fields ? fields : Map.of();
  }
}
