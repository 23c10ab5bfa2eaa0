package io.parley.api.http;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.JsonMembers;
import io.parley.api.text.JsonText;
import io.parley.api.text.ParseLimit;
import io.parley.api.text.Quoted;
import io.parley.text.internal.DurationText;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The fields of a request's JSON object. Refuses unknown fields, duplicates, trailing content, and
 * any nesting except arrays and one level of objects.
 *
 * <p>All errors are {@link RequestException}s that name the field, the actual value and the
 * expected one.
 */
public final class JsonFields {
  private static final Pattern WHOLE = Pattern.compile("0|-?[1-9][0-9]{0,18}");

  /** Limits the heap for a body: a value takes two bytes of input, but about eighty of heap. */
  private static final int MAX_VALUES = 4096;

  /** More than any number that fits a long needs, however it is written. */
  private static final int MAX_NUMBER_CHARS = 40;

  /**
   * One value.
   *
   * @param text a string's characters, or the literal
   * @param items of an array
   * @param members of an object
   */
  private record FieldValue(
      JsonParser.Event type, String text, List<FieldValue> items, Map<String, FieldValue> members) {
    FieldValue(JsonParser.Event type, String text) {
      this(type, text, List.of(), Map.of());
    }

    int count() {
      int count = 1;
      for (FieldValue item : items) {
        count += item.count();
      }
      for (FieldValue member : members.values()) {
        count += member.count();
      }
      return count;
    }

    FieldValue requireIn(String field, JsonParser.Event wanted, String want) {
      if (type != wanted) {
        throw RequestException.invalid(
            "%s: got %s in it, want only %s".formatted(field, shown(), want));
      }
      return this;
    }

    String shown() {
      return type == JsonParser.Event.VALUE_STRING ? Quoted.of(text) : text;
    }
  }

  private final Map<String, FieldValue> values;

  private JsonFields(Map<String, FieldValue> values) {
    this.values = values;
  }

  /** Reads a body; a blank one is an object without fields. */
  public static JsonFields parse(byte[] body, List<String> known) {
    String text = TextBody.text(body);
    if (text.isBlank()) {
      return new JsonFields(Map.of());
    }
    TextBody.reject(JsonText.fault(text));
    JsonFields fields = read(text, "", "body: got no JSON object, want one with " + known);
    fields.requireOnly(known);
    return fields;
  }

  /**
   * Reads the object in a line of valid JSON. Use {@link #requireOnly} to check its field names.
   *
   * @param raw a field that may hold any JSON; read it only with {@link #raw}
   */
  public static JsonFields ofLine(byte[] line, String raw) {
    return ParseLimit.parse(
        line,
        () -> read(new String(line, StandardCharsets.UTF_8), raw, "got no JSON object, want one"));
  }

  private static JsonFields read(String text, String raw, String noObject) {
    Map<String, FieldValue> values = new LinkedHashMap<>();
    int count = 0;
    try (JsonParser parser = Json.PROVIDER.createParser(new StringReader(text))) {
      if (parser.next() != JsonParser.Event.START_OBJECT) {
        throw RequestException.invalid(noObject);
      }
      while (parser.next() == JsonParser.Event.KEY_NAME) {
        String name = parser.getString();
        JsonParser.Event type = parser.next();
        // Names are unique, so values.size() is the index of this member in the text.
        values.put(
            name,
            name.equals(raw)
                ? unparsed(type, parser, JsonMembers.values(text).get(values.size()))
                : field(name, type, parser));
        count += Objects.requireNonNull(values.get(name)).count();
        requireFew(count);
      }
    }
    return new JsonFields(values);
  }

  /** Skips the value in the parser, and keeps its source text instead. */
  private static FieldValue unparsed(JsonParser.Event type, JsonParser parser, String text) {
    if (type == JsonParser.Event.START_OBJECT) {
      parser.skipObject();
    } else if (type == JsonParser.Event.START_ARRAY) {
      parser.skipArray();
    }
    return new FieldValue(type, text);
  }

  /** Refuses all fields except these. */
  public void requireOnly(List<String> known) {
    for (String name : values.keySet()) {
      if (!known.contains(name)) {
        throw RequestException.invalid(
            "field %s: unknown, want %s"
                .formatted(Quoted.of(name), known.isEmpty() ? "no field" : "only " + known));
      }
    }
  }

  /** Whether there is such a field. */
  public boolean has(String name) {
    return values.containsKey(name);
  }

  /** The JSON of a field that is there, as it was written. */
  public String raw(String name) {
    return Objects.requireNonNull(values.get(name), name).text();
  }

  private static FieldValue field(String name, JsonParser.Event type, JsonParser parser) {
    if (type == JsonParser.Event.START_ARRAY) {
      return array(name, parser, item -> field(name, item, parser));
    }
    if (type != JsonParser.Event.START_OBJECT) {
      return value(name, type, parser);
    }
    Map<String, FieldValue> members = new LinkedHashMap<>();
    int count = 0;
    while (parser.next() == JsonParser.Event.KEY_NAME) {
      String key = parser.getString();
      FieldValue member = value(name, parser.next(), parser);
      members.put(key, member);
      count += member.count();
      requireFew(count);
    }
    return new FieldValue(type, "an object", List.of(), members);
  }

  private static FieldValue value(String name, JsonParser.Event type, JsonParser parser) {
    return switch (type) {
      case START_ARRAY -> array(name, parser, item -> value(name, item, parser));
      case VALUE_STRING -> new FieldValue(type, parser.getString());
      case VALUE_NUMBER -> {
        String literal = parser.getString();
        yield new FieldValue(
            type, literal.length() <= 100 ? literal : literal.substring(0, 100) + "…");
      }
      case VALUE_TRUE -> new FieldValue(type, "true");
      case VALUE_FALSE -> new FieldValue(type, "false");
      case VALUE_NULL -> new FieldValue(type, "null");
      default -> throw RequestException.invalid(name + ": got an object, want a single value");
    };
  }

  private static FieldValue array(
      String name, JsonParser parser, Function<JsonParser.Event, FieldValue> reader) {
    int count = 0;
    List<FieldValue> items = new ArrayList<>();
    for (JsonParser.Event type = parser.next();
        type != JsonParser.Event.END_ARRAY;
        type = parser.next()) {
      if (type == JsonParser.Event.START_ARRAY) {
        throw RequestException.invalid(name + ": got an array in an array, want single values");
      }
      FieldValue item = reader.apply(type);
      items.add(item);
      count += item.count();
      requireFew(count);
    }
    return new FieldValue(JsonParser.Event.START_ARRAY, "an array", items, Map.of());
  }

  private static void requireFew(int values) {
    if (values > MAX_VALUES) {
      throw RequestException.invalid(
          "fields: got more than "
              + MAX_VALUES
              + " values in total, want at most "
              + MAX_VALUES
              + "; split the request");
    }
  }

  /** Whether there is no field at all. */
  public boolean isEmpty() {
    return values.isEmpty();
  }

  /** A JSON number, as it was written. */
  public Optional<String> number(String name) {
    return typed(name, JsonParser.Event.VALUE_NUMBER, "a number").map(FieldValue::text);
  }

  private Optional<FieldValue> typed(String name, JsonParser.Event type, String want) {
    FieldValue value = values.get(name);
    if (value != null && value.type() != type) {
      throw RequestException.invalid("%s: got %s, want %s".formatted(name, value.shown(), want));
    }
    return Optional.ofNullable(value);
  }

  /**
   * A whole number in [min, max], written as a JSON number or, so that no client rounds it, as a
   * string of digits.
   */
  public Optional<Long> whole(String name, long min, long max) {
    FieldValue value = values.get(name);
    if (value == null) {
      return Optional.empty();
    }
    if (value.type() != JsonParser.Event.VALUE_STRING) {
      return Optional.of(number(name, value, min, max));
    }
    if (!WHOLE.matcher(value.text()).matches()) {
      throw outOfRange(name, value, min, max);
    }
    return Optional.of(
        number(name, new FieldValue(JsonParser.Event.VALUE_NUMBER, value.text()), min, max));
  }

  private static long number(String name, FieldValue value, long min, long max) {
    if (value.type() == JsonParser.Event.VALUE_NUMBER
        && value.text().length() <= MAX_NUMBER_CHARS) {
      try {
        long number = new BigDecimal(value.text()).longValueExact();
        if (number >= min && number <= max) {
          return number;
        }
      } catch (ArithmeticException | NumberFormatException e) {
        throw outOfRange(name, value, min, max);
      }
    }
    throw outOfRange(name, value, min, max);
  }

  private static RequestException outOfRange(String name, FieldValue value, long min, long max) {
    return RequestException.invalid(
        "%s: got %s, want a whole number from %d to %d".formatted(name, value.shown(), min, max));
  }

  /** A string field. */
  public Optional<String> text(String name, String want) {
    return typed(name, JsonParser.Event.VALUE_STRING, want).map(FieldValue::text);
  }

  /** A string field that error messages never show. */
  public Optional<String> secret(String name) {
    FieldValue value = values.get(name);
    if (value != null && value.type() != JsonParser.Event.VALUE_STRING) {
      throw RequestException.invalid("%s: got no string, want one".formatted(name));
    }
    return Optional.ofNullable(value).map(FieldValue::text);
  }

  /** An object that has no fields except the known ones. */
  public Optional<JsonFields> object(String name, List<String> known) {
    Optional<JsonFields> object =
        typed(name, JsonParser.Event.START_OBJECT, "an object with " + known)
            .map(value -> new JsonFields(value.members()));
    object.ifPresent(fields -> fields.requireOnly(known));
    return object;
  }

  /** An array of objects that have no fields except the known ones. */
  public Optional<List<JsonFields>> objects(String name, List<String> known) {
    Optional<List<JsonFields>> objects =
        items(
            name,
            JsonParser.Event.START_OBJECT,
            "objects with " + known,
            item -> new JsonFields(item.members()));
    objects.orElse(List.of()).forEach(fields -> fields.requireOnly(known));
    return objects;
  }

  /** An array of strings. */
  public Optional<List<String>> texts(String name, String want) {
    return items(name, JsonParser.Event.VALUE_STRING, want, FieldValue::text);
  }

  /** An array of whole numbers in [min, max]. */
  public Optional<List<Long>> wholes(String name, long min, long max) {
    return items(
        name, JsonParser.Event.VALUE_NUMBER, "numbers", item -> number(name, item, min, max));
  }

  /** An object of strings, with any keys. */
  public Optional<Map<String, String>> textsByKey(String name, String want) {
    return typed(name, JsonParser.Event.START_OBJECT, "an object of " + want)
        .map(
            object -> {
              Map<String, String> texts = new LinkedHashMap<>();
              object
                  .members()
                  .forEach(
                      (key, item) ->
                          texts.put(
                              key,
                              item.requireIn(name, JsonParser.Event.VALUE_STRING, want).text()));
              return texts;
            });
  }

  private <T> Optional<List<T>> items(
      String name, JsonParser.Event type, String want, Function<FieldValue, T> reader) {
    return typed(name, JsonParser.Event.START_ARRAY, "an array of " + want)
        .map(
            array ->
                array.items().stream()
                    .map(item -> item.requireIn(name, type, want))
                    .map(reader)
                    .toList());
  }

  /** A duration in whole microseconds, the finest unit stored. The caller checks the limit. */
  public Optional<Duration> duration(String name, Duration limit) {
    return text(name, DurationText.FORMS + ", in a string")
        .map(text -> duration(name, text, limit));
  }

  private static Duration duration(String name, String text, Duration limit) {
    String want = DurationText.FORMS + ", in whole microseconds";
    try {
      Duration duration = DurationText.parse(text, limit).within(limit);
      if (duration.equals(duration.truncatedTo(ChronoUnit.MICROS))) {
        return duration;
      }
    } catch (DateTimeParseException e) {
      want = DurationText.want(e, want);
    }
    throw RequestException.invalid("%s: got %s, want %s".formatted(name, Quoted.of(text), want));
  }

  /** Whether the field is there and null. */
  public boolean isNull(String name) {
    FieldValue value = values.get(name);
    return value != null && value.type() == JsonParser.Event.VALUE_NULL;
  }

  /** True or false. */
  public Optional<Boolean> flag(String name) {
    FieldValue value = values.get(name);
    if (value == null) {
      return Optional.empty();
    }
    return switch (value.type()) {
      case VALUE_TRUE -> Optional.of(true);
      case VALUE_FALSE -> Optional.of(false);
      default ->
          throw RequestException.invalid(
              "%s: got %s, want true or false".formatted(name, value.shown()));
    };
  }
}
