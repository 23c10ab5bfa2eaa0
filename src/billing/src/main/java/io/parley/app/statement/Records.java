package io.parley.app.statement;

import static io.parley.json.JsonLibrary.PROVIDER;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.Measure;
import io.parley.replica.Entry;
import io.parley.replica.internal.stream.StatementStreams;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.ByteArrayInputStream;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the JSON of the log entries that make up a statement. The entries follow each
 * other in one node's log, in the order of the type constants below. Each entry after the opening
 * names the opening in its member {@code statement}.
 */
public final class Records {
  public static final String MEDIA_TYPE = "application/json";

  /** See {@link Heading}. */
  public static final String OPENING = "opening";

  /** See {@link IdentityBlock}. */
  public static final String IDENTITIES = "identities";

  /** See {@link Line}. */
  public static final String LINE = "line";

  /** See {@link Summary}. Without it, the entries before it count for nothing. */
  public static final String SUMMARY = "summary";

  /** Says that no rival can replace the statement any more. Any node may write it. */
  public static final String SEAL = "seal";

  private static final JsonBuilderFactory BUILDERS = PROVIDER.createBuilderFactory(Map.of());
  private static final JsonReaderFactory READERS = PROVIDER.createReaderFactory(Map.of());

  private Records() {}

  /**
   * Begins the JSON of an entry.
   *
   * @param statement the ref of its opening
   */
  public static JsonObjectBuilder of(String type, String statement) {
    return object().add("type", type).add("statement", statement);
  }

  /** Whether the JSON is of an entry of this type and statement. */
  public static boolean is(JsonObject json, String type, String statement) {
    return type.equals(text(json, "type")) && statement.equals(text(json, "statement"));
  }

  /** Whether a node has written an entry. An earlier release let users append to these streams. */
  public static boolean isOwn(Entry entry) {
    return entry.hasBody() && StatementStreams.WRITER.equals(entry.attributes().writer());
  }

  /** Reads an entry if it is of this type and statement, and has its body. */
  public static <T> Optional<T> in(
      Entry entry, String type, Summary statement, Function<JsonObject, T> form) {
    return isOwn(entry)
        ? read(
            entry.payload(),
            json -> Optional.of(json).filter(one -> is(one, type, statement.id())).map(form))
        : Optional.empty();
  }

  public static byte[] bytes(JsonObjectBuilder json) {
    return json.build().toString().getBytes(UTF_8);
  }

  /** Reads a payload, and throws an {@link IllegalArgumentException} if it has another form. */
  public static <T> T read(byte[] payload, Function<JsonObject, T> form) {
    try (JsonReader reader = READERS.createReader(new ByteArrayInputStream(payload), UTF_8)) {
      return form.apply(reader.readObject());
    } catch (JsonException | ClassCastException | DateTimeException | ArithmeticException e) {
      throw new IllegalArgumentException("an entry of a statement has an unknown form", e);
    }
  }

  static JsonObjectBuilder object() {
    return BUILDERS.createObjectBuilder();
  }

  static JsonObjectBuilder object(JsonObject copied) {
    return BUILDERS.createObjectBuilder(copied);
  }

  static JsonArrayBuilder array() {
    return BUILDERS.createArrayBuilder();
  }

  static JsonArrayBuilder strings(Collection<String> texts) {
    return BUILDERS.createArrayBuilder(texts);
  }

  static List<String> strings(JsonObject json, String name) {
    return member(json, name).asJsonArray().getValuesAs(JsonString::getString);
  }

  static JsonValue value(@Nullable String text) {
    return text == null ? JsonValue.NULL : PROVIDER.createValue(text);
  }

  /** Null unless the member is a string. */
  public static @Nullable String text(JsonObject json, String name) {
    return json.get(name) instanceof JsonString text ? text.getString() : null;
  }

  static String name(JsonObject json, String name) {
    return ((JsonString) member(json, name)).getString();
  }

  static long number(JsonObject json, String name) {
    return Long.parseLong(member(json, name).toString());
  }

  static JsonValue member(JsonObject json, String name) {
    JsonValue value = json.get(name);
    if (value == null) {
      throw new IllegalArgumentException("an entry of a statement lacks " + name);
    }
    return value;
  }

  /** By the names of a view's values. */
  public static JsonObjectBuilder values(List<Measure> measures, List<@Nullable String> values) {
    JsonObjectBuilder json = object();
    for (int i = 0; i < measures.size(); i++) {
      json.add(measures.get(i).name(), value(values.get(i)));
    }
    return json;
  }

  static List<@Nullable String> values(List<Measure> measures, JsonValue json) {
    List<@Nullable String> values = new ArrayList<>();
    for (Measure measure : measures) {
      values.add(text(json.asJsonObject(), measure.name()));
    }
    return values;
  }
}
