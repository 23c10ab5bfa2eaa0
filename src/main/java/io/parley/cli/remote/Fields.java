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
import java.util.stream.Stream;

/**
 * A JSON object of the API. An absent field reads as empty, zero or false, since older nodes lack
 * some.
 */
public record Fields(JsonObject json) {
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

  /** Empty unless the text is one JSON object. */
  public static Optional<Fields> parse(String text) {
    return value(text)
        .filter(JsonElement::isJsonObject)
        .map(json -> new Fields(json.getAsJsonObject()));
  }

  /** Empty unless the text is one JSON value, strictly by RFC 8259. */
  public static Optional<JsonElement> value(String text) {
    try (JsonReader reader = new JsonReader(new StringReader(text))) {
      reader.setStrictness(Strictness.STRICT);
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
