package io.parley.cli.remote;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A JSON object of the API. An absent field reads as empty, zero or false. */
public record Fields(JsonObject json) {
  /**
   * Matches a whole string (group 1), or 20 or more digits (group 2 has the first two). Replacing a
   * match by both groups keeps the strings, and shortens the numbers.
   */
  private static final Pattern STRING_OR_LONG_NUMBER =
      Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\"?+)|([0-9]{2})[0-9]{18,}+");

  /** The object with these names and values, in turn. Gson converts the values. */
  public static Fields of(Object... pairs) {
    Gson gson = new Gson();
    JsonObject json = new JsonObject();
    for (int i = 0; i < pairs.length; i += 2) {
      json.add(
          pairs[i].toString(),
          pairs[i + 1] instanceof Fields nested ? nested.json : gson.toJsonTree(pairs[i + 1]));
    }
    return new Fields(json);
  }

  /** Adds a field to this object, unless the value is null, as for an option that is not given. */
  public Fields with(String name, @Nullable Object value) {
    if (value != null) {
      json.add(name, new Gson().toJsonTree(value));
    }
    return this;
  }

  /** Empty unless the text is one JSON object. */
  public static Optional<Fields> parse(String text) {
    return value(text)
        .filter(JsonElement::isJsonObject)
        .map(json -> new Fields(json.getAsJsonObject()));
  }

  /** Empty unless the text is one JSON value, strictly by RFC 8259. */
  public static Optional<JsonElement> value(String text) {
    return parsed(text, Strictness.STRICT).or(() -> withLongNumbers(text));
  }

  /**
   * Gson takes some long numbers, such as 10 * 2^64, for unquoted strings. A copy with short ones
   * shows whether the text is valid, and where its numbers are.
   */
  private static Optional<JsonElement> withLongNumbers(String text) {
    return parsed(STRING_OR_LONG_NUMBER.matcher(text).replaceAll("$1$2"), Strictness.STRICT)
        .flatMap(shape -> parsed(text, Strictness.LENIENT).map(value -> numbered(value, shape)));
  }

  /**
   * Turns each string in {@code value} back into a number where {@code shape}, the copy with short
   * numbers, has a number.
   */
  private static JsonElement numbered(JsonElement value, JsonElement shape) {
    if (value instanceof JsonObject object) {
      object.asMap().replaceAll((name, item) -> numbered(item, shape.getAsJsonObject().get(name)));
    } else if (value instanceof JsonArray array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, numbered(array.get(i), shape.getAsJsonArray().get(i)));
      }
    } else if (value instanceof JsonPrimitive text
        && text.isString()
        && shape.getAsJsonPrimitive().isNumber()) {
      // This reads a string as a number, and keeps its spelling.
      return new JsonPrimitive(text.getAsNumber());
    }
    return value;
  }

  private static Optional<JsonElement> parsed(String text, Strictness strictness) {
    try (JsonReader reader = new JsonReader(new StringReader(text))) {
      reader.setStrictness(strictness);
      reader.setNestingLimit(Integer.MAX_VALUE);
      JsonElement value = JsonParser.parseReader(reader);
      return reader.hasNext() ? Optional.empty() : Optional.of(value);
    } catch (IOException | JsonParseException e) {
      return Optional.empty();
    }
  }

  public boolean has(String name) {
    return json.has(name) && !json.get(name).isJsonNull();
  }

  public String text(String name) {
    return json.get(name) instanceof JsonPrimitive value ? value.getAsString() : "";
  }

  /** Also reads a number in a string. */
  public long number(String name) {
    return has(name) ? json.get(name).getAsLong() : 0;
  }

  public boolean flag(String name) {
    return text(name).equals("true");
  }

  public Fields object(String name) {
    return new Fields(json.get(name) instanceof JsonObject value ? value : new JsonObject());
  }

  public List<Fields> objects(String name) {
    return array(name).map(item -> new Fields(item.getAsJsonObject())).toList();
  }

  /** Removes the {@code items} of a list that are not wanted. */
  public void keepItems(Predicate<Fields> wanted) {
    json.getAsJsonArray("items")
        .asList()
        .removeIf(item -> !wanted.test(new Fields(item.getAsJsonObject())));
  }

  public List<String> texts(String name) {
    return array(name).map(JsonElement::getAsString).toList();
  }

  private Stream<JsonElement> array(String name) {
    return json.get(name) instanceof JsonArray items ? items.asList().stream() : Stream.empty();
  }

  @Override
  public String toString() {
    return json.toString();
  }
}
