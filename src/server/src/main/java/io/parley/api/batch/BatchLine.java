package io.parley.api.batch;

import io.parley.access.Caller;
import io.parley.access.ForbiddenException;
import io.parley.api.data.DataType;
import io.parley.api.data.DataTypes;
import io.parley.api.data.ValueFields;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Names;
import io.parley.api.log.AppendFields;
import io.parley.api.log.Appends;
import io.parley.api.problem.LocatedException;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.session.IdempotencyKey;
import io.parley.api.text.Json;
import io.parley.crdt.InvalidInputException;
import io.parley.node.DataServices;
import io.parley.node.error.ParleyException;
import io.parley.node.state.Appended;
import io.parley.node.state.EventLog;
import io.parley.node.state.Part;
import io.parley.node.state.PartRefusedException;
import io.parley.node.state.Repetition;
import io.parley.node.state.Value;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.replica.CellKey;
import io.parley.replica.Entry;
import io.parley.replica.NewEntry;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One line of a batch: a write and its response. The response is the same as for a single write,
 * except that counters show only name and value, because the rest may be long. An atomic {@link
 * #group} counts as one line.
 *
 * @param plain the entry, if the line is an allowed append without an idempotency key and satisfies
 *     {@link EventLog#isPlain}. A batch of only such lines can be written as one append
 * @param isOfElement whether it writes a set's member or a map's entry, whose response may report
 *     rivals
 */
record BatchLine<T>(
    Part<T> part,
    Function<T, Response.Status> status,
    Function<T, JsonObjectBuilder> json,
    Optional<NewEntry> plain,
    boolean isOfElement) {
  /** The memory that a queued refusal and its response take. */
  private static final int REFUSAL_BYTES = 1000;

  private static final String OP = "op";
  private static final String APPEND = "append";
  private static final String NAME = "name";
  private static final String KEY = "key";
  private static final String STREAM = "stream";

  private static final List<String> APPEND_FIELDS =
      Stream.concat(
              Stream.of(OP, "json", "text", "base64", "mediaType", KEY, STREAM),
              AppendFields.LINE_FIELDS.stream())
          .toList();
  private static final List<DataType.BatchOp> DATA_OPS =
      DataTypes.ALL.stream().flatMap(type -> type.batchOps().stream()).toList();
  private static final List<String> OPS =
      Stream.concat(Stream.of(APPEND), DATA_OPS.stream().map(DataType.BatchOp::name)).toList();
  private static final String ONE_OF_OPS = "one of " + OPS;

  /** The fields of a line, which is JSON. */
  static JsonFields fields(byte[] line) {
    return JsonFields.ofLine(line, "json");
  }

  static boolean beginsGroup(JsonFields fields) {
    return fields.text(OP, ONE_OF_OPS).filter("atomic"::equals).isPresent();
  }

  /** Reads one line; throws a {@link RequestException} if it is not a valid write. */
  static BatchLine<?> read(JsonFields fields, DataServices data, Caller caller, BatchTerms terms) {
    String op = fields.text(OP, ONE_OF_OPS).orElse("");
    if (op.equals(APPEND)) {
      return append(fields, data, caller, terms);
    }
    for (DataType.BatchOp known : DATA_OPS) {
      if (known.name().equals(op)) {
        return named(known, fields, data, caller, terms);
      }
    }
    throw RequestException.invalid("op: got \"%s\", want one of %s".formatted(op, OPS));
  }

  /**
   * The lines as one write of all or none, with the response that they would get as an atomic batch
   * of their own. So a refusal counts the lines from the start of the group.
   *
   * @param unit what a refusal calls a line
   */
  static BatchLine<?> group(
      List<BatchLine<?>> lines, String unit, DataServices data, String instance) {
    Write<List<Part<?>>> all = data.batches().inOneCommit(parts(lines), true);
    Operation<List<Part<?>>> located =
        batch -> {
          try {
            return all.operation().stage(batch);
          } catch (PartRefusedException e) {
            throw new LocatedException(
                unit + " " + (e.index() + 1), Objects.requireNonNull(e.getCause()));
          }
        };
    return new BatchLine<>(
        Part.group(
            new Write<>(Operation.appending(all.operation().identities(), located), all.bytes()),
            parts(lines)),
        done -> Response.Status.OK,
        done -> answer(lines, instance),
        Optional.empty(),
        lines.stream().anyMatch(BatchLine::isOfElement));
  }

  static List<Part<?>> parts(List<BatchLine<?>> lines) {
    return lines.stream().<Part<?>>map(BatchLine::part).toList();
  }

  private static BatchLine<?> append(
      JsonFields fields, DataServices data, Caller caller, BatchTerms terms) {
    fields.requireOnly(APPEND_FIELDS);
    NewEntry entry = entry(fields, data, caller);
    String stream = entry.stream();
    String key = key(fields, caller);
    Supplier<Write<List<Appended>>> write =
        () -> {
          caller.rights().requireAppend(stream);
          return data.log().appending(List.of(entry), key, caller.tenant());
        };
    Part<List<Appended>> part = part(write, null);
    if (terms.isFailover()) {
      part = part.repeated(checked(data.log().repetition(entry, caller.tenant()), write, key));
    }
    boolean plain = key == null && EventLog.isPlain(entry) && caller.rights().mayAppend(stream);
    return new BatchLine<>(
        part,
        done -> Appends.status(done.get(0)),
        done -> Appends.one(stream, done.get(0)),
        plain ? Optional.of(entry) : Optional.empty(),
        false);
  }

  private static NewEntry entry(JsonFields fields, DataServices data, Caller caller) {
    Value value = ValueFields.read(fields, data.settings());
    try {
      return new NewEntry(
          fields.text(STREAM, "a name in a string").orElse(Entry.DEFAULT_STREAM),
          value.mediaType(),
          value.bytes(),
          AppendFields.ofLine(fields, Appends.writer(caller)));
    } catch (InvalidInputException e) {
      throw RequestException.invalid(String.valueOf(e.getMessage()));
    }
  }

  private static BatchLine<?> named(
      DataType.BatchOp op, JsonFields fields, DataServices data, Caller caller, BatchTerms terms) {
    List<String> known = new ArrayList<>(List.of(OP, NAME));
    known.addAll(op.fields());
    known.add(KEY);
    fields.requireOnly(known);
    String name = name(fields);
    Supplier<DataWrite<?>> write = op.parse(data, name, fields, caller.rights());
    String key = key(fields, caller);
    Part<Supplier<JsonObjectBuilder>> part =
        part(
            () -> (terms.minimal() ? write.get().minimal() : write.get()).under(key, data),
            op.key(name, fields));
    if (terms.isFailover()) {
      Repetition<JsonObjectBuilder> again = op.repetition(data, name, fields, caller.rights());
      Repetition<Supplier<JsonObjectBuilder>> supplying =
          new Repetition<>(again.change(), again.recall().andThen(json -> () -> json));
      part = part.repeated(checked(supplying, write, key));
    }
    return new BatchLine<>(
        part, done -> Response.Status.OK, Supplier::get, Optional.empty(), isElement(part.name()));
  }

  /**
   * Gives the result of an earlier attempt only to a caller who could make the write now.
   *
   * @param write throws if the caller may not
   */
  private static <T> Repetition<T> checked(
      Repetition<T> repetition, Supplier<?> write, @Nullable String key) {
    if (key != null) {
      return Repetition.refused("only the first node knows the line's idempotency key");
    }
    return new Repetition<>(
        repetition.change(),
        (batch, copy) -> {
          var _ = write.get();
          return repetition.recall().apply(batch, copy);
        });
  }

  private static @Nullable String key(JsonFields fields, Caller caller) {
    return fields
        .text(KEY, "a key in a string")
        .map(key -> IdempotencyKey.of(key, caller))
        .orElse(null);
  }

  /**
   * Turns a refusal during parsing, such as a missing right, into a write that fails. So only this
   * line fails, and its result keeps its place in the response.
   */
  private static <T> Part<T> part(Supplier<Write<T>> write, @Nullable CellKey name) {
    Write<T> ready;
    try {
      ready = write.get();
    } catch (ParleyException | ForbiddenException e) {
      ready =
          new Write<>(
              batch -> {
                throw e;
              },
              REFUSAL_BYTES);
    }
    return new Part<>(ready, name);
  }

  private static String name(JsonFields fields) {
    return Names.check(
        fields
            .text(NAME, "a name in a string")
            .orElseThrow(() -> RequestException.invalid("name: got none, want one")));
  }

  private static boolean isElement(@Nullable CellKey name) {
    return name != null
        && (name.kind().equals(DataTypes.SET.kind()) || name.kind().equals(DataTypes.MAP.kind()));
  }

  /** The response to a batch of these lines. */
  static JsonObjectBuilder answer(List<BatchLine<?>> lines, String instance) {
    return Json.object().add("items", Json.array(lines, line -> line.answer(instance)));
  }

  /** The line's result: the {@code status} and {@code body} that a single call would return. */
  JsonObjectBuilder answer(String instance) {
    return part.refusal()
        .map(Problems::of)
        .map(why -> Json.object().add("status", why.status()).add("body", why.json(instance)))
        .orElseGet(
            () ->
                Json.object()
                    .add("status", status.apply(part.result()).getStatusCode())
                    .add("body", json.apply(part.result())));
  }
}
