package io.parley.client.internal.json;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The members of a JSON object that a node has sent, each value as it is written. */
public final class JsonObject {
  private static final Pattern CHARSET = Pattern.compile("(?i);\\s*charset=\"?([^\";\\s]+)");

  private final Map<String, String> values;

  public JsonObject(Map<String, String> values) {
    this.values = values;
  }

  public Set<String> names() {
    return values.keySet();
  }

  public boolean has(String name) {
    return values.containsKey(name);
  }

  /**
   * A value as it is written.
   *
   * @throws IllegalStateException if it is missing, which means that the sender is not Parley
   */
  public String json(String name) {
    String value = values.get(name);
    if (value == null) {
      throw new IllegalStateException(
          "answer: got "
              + values.keySet()
              + ", want "
              + name
              + ". Check that the address leads to a Parley node");
    }
    return value;
  }

  /** A string's characters. */
  public String text(String name) {
    return Json.text(json(name));
  }

  /** A string's characters or a number's digits, if the member is present. */
  public Optional<String> find(String name) {
    return Optional.ofNullable(values.get(name))
        .map(value -> value.startsWith("\"") ? Json.text(value) : value);
  }

  /** The characters of a string, or of each in an array; none if the member is null or absent. */
  public List<String> texts(String name) {
    String value = values.getOrDefault(name, "null");
    if (value.equals("null")) {
      return List.of();
    }
    return (value.startsWith("[") ? Json.items(value) : List.of(value))
        .stream().map(Json::text).toList();
  }

  /** A string's characters; empty if the member is null or absent. */
  public Optional<String> findText(String name) {
    return texts(name).stream().findFirst();
  }

  /** A whole number, which may be in a string. */
  public long number(String name) {
    return Long.parseLong(json(name).replace("\"", ""));
  }

  public OptionalLong findNumber(String name) {
    return has(name) ? OptionalLong.of(number(name)) : OptionalLong.empty();
  }

  /** A nested object; an empty one if the member is absent. */
  public JsonObject object(String name) {
    return Json.members(values.getOrDefault(name, "{}"));
  }

  /** An array's items as they are written; none if the member is absent. */
  public List<String> items(String name) {
    return Json.items(values.getOrDefault(name, "[]"));
  }

  /** Converts the objects of an array; none if the member is absent. */
  public <T> List<T> objects(String name, Function<JsonObject, T> convert) {
    return items(name).stream().map(Json::members).map(convert).toList();
  }

  public boolean isTrue(String name) {
    return "true".equals(values.get(name));
  }

  /**
   * The bytes that a node shows as {@code json}, {@code text} or {@code base64}. They are as
   * written, except that line breaks between JSON values become spaces.
   */
  public byte[] payload() {
    if (has("base64")) {
      return Base64.getDecoder().decode(text("base64"));
    }
    if (has("json")) {
      return json("json").getBytes(StandardCharsets.UTF_8);
    }
    return text("text").getBytes(Charset.forName(charset(text("mediaType"))));
  }

  /** The name of the charset of text, in capitals; UTF-8 if the media type names none. */
  public static String charset(String mediaType) {
    if (mediaType.indexOf(';') < 0) {
      return StandardCharsets.UTF_8.name();
    }
    Matcher charset = CHARSET.matcher(mediaType);
    return charset.find()
        ? charset.group(1).toUpperCase(Locale.ROOT)
        : StandardCharsets.UTF_8.name();
  }
}
