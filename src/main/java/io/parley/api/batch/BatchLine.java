package io.parley.api.batch;

import io.parley.api.data.DataType;
import io.parley.api.data.DataTypes;
import io.parley.api.data.ValueFields;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Names;
import io.parley.api.log.EntryJson;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.error.ParleyException;
import io.parley.node.state.Part;
import io.parley.node.state.Value;
import io.parley.node.writer.Write;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
  private static final List<DataType.BatchOp> DATA_OPS =
      DataTypes.ALL.stream().flatMap(type -> type.batchOps().stream()).toList();
  private static final List<String> OPS =
      Stream.concat(Stream.of(APPEND), DATA_OPS.stream().map(DataType.BatchOp::name)).toList();

  /**
   * Reads one line, which is JSON; throws a {@link RequestException} if it is not a valid write.
   */
  static BatchLine<?> read(byte[] line, DataServices data) {
    JsonFields fields = JsonFields.ofLine(line, "json");
    String op = fields.text(OP, "one of " + OPS).orElse("");
    if (op.equals(APPEND)) {
      return append(fields, data);
    }
    for (DataType.BatchOp known : DATA_OPS) {
      if (known.name().equals(op)) {
        return named(known, fields, data);
      }
    }
    throw RequestException.invalid("op: got \"%s\", want one of %s".formatted(op, OPS));
  }

  private static BatchLine<?> append(JsonFields fields, DataServices data) {
    fields.requireOnly(List.of(OP, "json", "text", "base64", "mediaType", KEY));
    Value value = ValueFields.read(fields, data.settings());
    String key = key(fields);
    return new BatchLine<>(
        part(() -> data.log().appending(List.of(value), key)),
        Response.Status.CREATED,
        EntryJson::one,
        key == null ? Optional.of(value) : Optional.empty());
  }

  private static BatchLine<?> named(DataType.BatchOp op, JsonFields fields, DataServices data) {
    fields.requireOnly(
        Stream.of(List.of(OP, NAME), op.fields(), List.of(KEY)).flatMap(List::stream).toList());
    Supplier<DataWrite<?>> write = op.parser().parse(data, name(fields), fields);
    String key = key(fields);
    Part<Supplier<JsonObjectBuilder>> part = part(() -> write.get().under(key, data));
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
