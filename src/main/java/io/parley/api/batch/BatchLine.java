package io.parley.api.batch;

import io.parley.api.data.CounterJson;
import io.parley.api.data.MaximumResource;
import io.parley.api.data.RegisterResource;
import io.parley.api.http.JsonFields;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Names;
import io.parley.api.http.TextBody;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.stream.EntryJson;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.api.text.StrictText;
import io.parley.node.Node;
import io.parley.node.config.LimitSettings;
import io.parley.node.error.ParleyException;
import io.parley.node.state.Part;
import io.parley.node.state.Precondition;
import io.parley.node.state.Value;
import io.parley.node.writer.Write;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.Response;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One line of a batch: a write and its response. The response is the same as for a single write,
 * except that counters show only name and value, because the rest may be long.
 *
 * @param payload present for an append without a key of its own
 */
record BatchLine<T>(
    Part<T> part,
    Response.Status status,
    Function<T, JsonObjectBuilder> json,
    Optional<Value> payload) {
  /** The memory that a queued refusal and its response take. */
  private static final int REFUSAL_BYTES = 1000;

  private static final String OP = "op";
  private static final String APPEND = "append";
  private static final String NAME = "name";
  private static final String KEY = "key";
  private static final String MEDIA_TYPE = "mediaType";
  private static final String IF_MATCH = "ifMatch";
  private static final String IF_NONE_MATCH = "ifNoneMatch";
  private static final List<String> VALUES = List.of("json", "text", "base64");
  private static final List<String> OPS =
      List.of(APPEND, "increment", "decrement", "raise", "put", "delete");

  /**
   * Reads one line, which is JSON; throws a {@link RequestException} if it is not a valid write.
   */
  static BatchLine<?> read(byte[] line, Node node) {
    JsonFields fields = JsonFields.ofLine(line, "json");
    String op = fields.text(OP, "one of " + OPS).orElse("");
    return switch (op) {
      case APPEND -> append(fields, node);
      case "increment", "decrement" -> count(fields, node, op.equals("increment"));
      case "raise" -> raise(fields, node);
      case "put" -> put(fields, node);
      case "delete" -> delete(fields, node);
      default ->
          throw RequestException.invalid("op: got \"%s\", want one of %s".formatted(op, OPS));
    };
  }

  private static BatchLine<?> append(JsonFields fields, Node node) {
    fields.requireOnly(List.of(OP, "json", "text", "base64", MEDIA_TYPE, KEY));
    Value value = value(fields, node);
    String key = key(fields);
    return new BatchLine<>(
        part(() -> node.log().appending(List.of(value), key)),
        Response.Status.CREATED,
        EntryJson::one,
        key == null ? Optional.of(value) : Optional.empty());
  }

  private static BatchLine<?> count(JsonFields fields, Node node, boolean up) {
    fields.requireOnly(List.of(OP, NAME, "by", KEY));
    String name = name(fields);
    long by = fields.whole("by", 1, Long.MAX_VALUE).orElse(1L);
    return of(
        fields,
        node,
        () ->
            new DataWrite<>(
                up
                    ? node.counters().incrementing(name, by)
                    : node.counters().decrementing(name, by),
                counter -> CounterJson.brief(name, counter),
                List.of("count", name, up ? by : -by)));
  }

  private static BatchLine<?> raise(JsonFields fields, Node node) {
    fields.requireOnly(List.of(OP, NAME, "value", KEY));
    String name = name(fields);
    long value = MaximumResource.value(fields);
    return of(fields, node, () -> MaximumResource.raising(node, name, value));
  }

  private static BatchLine<?> put(JsonFields fields, Node node) {
    fields.requireOnly(
        List.of(OP, NAME, "json", "text", "base64", MEDIA_TYPE, IF_MATCH, IF_NONE_MATCH, KEY));
    String name = name(fields);
    Value value = value(fields, node);
    Precondition asked = precondition(fields);
    return of(fields, node, () -> RegisterResource.putting(node, name, value, asked));
  }

  private static BatchLine<?> delete(JsonFields fields, Node node) {
    fields.requireOnly(List.of(OP, NAME, IF_MATCH, IF_NONE_MATCH, KEY));
    String name = name(fields);
    Precondition asked = precondition(fields);
    return of(fields, node, () -> RegisterResource.deleting(node, name, asked));
  }

  private static BatchLine<?> of(JsonFields fields, Node node, Supplier<DataWrite<?>> write) {
    String key = key(fields);
    Part<Supplier<JsonObjectBuilder>> part = part(() -> write.get().under(key, node));
    return new BatchLine<>(part, Response.Status.OK, Supplier::get, Optional.empty());
  }

  private static @Nullable String key(JsonFields fields) {
    return fields.text(KEY, "a key in a string").map(IdempotencyKey::require).orElse(null);
  }

  /** A write that is refused while it is read gets its answer in its turn, like any other. */
  private static <T> Part<T> part(Supplier<Write<T>> write) {
    Write<T> ready;
    try {
      ready = write.get();
    } catch (ParleyException e) {
      ready =
          new Write<>(
              batch -> {
                throw e;
              },
              REFUSAL_BYTES);
    }
    return new Part<>(ready);
  }

  private static String name(JsonFields fields) {
    return Names.check(
        fields
            .text(NAME, "a name in a string")
            .orElseThrow(() -> RequestException.invalid("name: got none, want one")));
  }

  /** A value as the feed shows it: JSON, text, or the base64 of any bytes. */
  private static Value value(JsonFields fields, Node node) {
    List<String> given = VALUES.stream().filter(fields::has).toList();
    if (given.size() != 1) {
      throw RequestException.invalid("value: got %s, want one of %s".formatted(given, VALUES));
    }
    Optional<String> mediaType =
        fields.text(MEDIA_TYPE, "a media type in a string").map(MediaTypes::ofBody);
    Value value =
        switch (given.get(0)) {
          case "json" ->
              new Value(MediaTypes.JSON, fields.raw("json").getBytes(StandardCharsets.UTF_8));
          case "text" -> text(fields, mediaType.orElse("text/plain;charset=utf-8"));
          default -> new Value(MediaTypes.BYTES, base64(fields));
        };
    int max = node.settings().get(LimitSettings.MAX_VALUE);
    if (value.bytes().length > max) {
      throw RequestException.tooLarge(
          "value: got %d bytes, want at most %d (parley.max-value)"
              .formatted(value.bytes().length, max));
    }
    if (mediaType.isEmpty()) {
      return value;
    }
    return new Value(mediaType.get(), TextBody.payload(mediaType.get(), value.bytes()));
  }

  /** Encodes the text in the charset of its media type. */
  private static Value text(JsonFields fields, String mediaType) {
    String text = fields.text("text", "text in a string").orElse("");
    Optional<Charset> known = MediaTypes.textCharset(mediaType);
    if (known.isEmpty() && MediaTypes.essence(mediaType).startsWith("text/")) {
      throw RequestException.invalid(
          "mediaType: got %s, want a charset that is known here, or base64 in place of text"
              .formatted(Quoted.of(mediaType)));
    }
    Charset charset = known.orElse(StandardCharsets.UTF_8);
    Optional<byte[]> bytes = StrictText.encode(text, charset);
    if (bytes.isEmpty()) {
      throw RequestException.invalid(
          "text: got %s, want what %s can write, as its mediaType says"
              .formatted(Quoted.of(text), charset));
    }
    return new Value(mediaType, bytes.get());
  }

  private static byte[] base64(JsonFields fields) {
    try {
      return Base64.getDecoder().decode(fields.text("base64", "base64 in a string").orElse(""));
    } catch (IllegalArgumentException e) {
      throw RequestException.invalid("base64: " + e.getMessage() + ", want RFC 4648, section 4");
    }
  }

  private static Precondition precondition(JsonFields fields) {
    return new Precondition(stamps(fields, IF_MATCH), stamps(fields, IF_NONE_MATCH));
  }

  private static Optional<Precondition.Stamps> stamps(JsonFields fields, String name) {
    return fields
        .text(name, "a stamp in a string, or \"*\"")
        .map(
            text ->
                text.equals("*")
                    ? Precondition.Stamps.all()
                    : new Precondition.Stamps(false, Set.of(text)));
  }

  /** The line's result: the {@code status} and {@code body} that a single call would return. */
  JsonObjectBuilder answer(String instance) {
    return part.refusal()
        .map(Problems::of)
        .map(why -> Json.object().add("status", why.status()).add("body", why.json(instance)))
        .orElseGet(
            () ->
                Json.object()
                    .add("status", status.getStatusCode())
                    .add("body", json.apply(part.result())));
  }
}
