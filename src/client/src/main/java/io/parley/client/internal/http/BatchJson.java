package io.parley.client.internal.http;

import io.parley.client.EntryIdentity;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.operation.CollectionType;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Expiry;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Encodes operations as the lines of a batch request. */
public final class BatchJson {
  /** Most lines fit, besides their values. */
  private static final int USUAL_LINE = 128;

  private final StringBuilder json;

  private BatchJson(int lines) {
    json = new StringBuilder(lines * USUAL_LINE);
  }

  /** One line, without a line break. */
  public static String line(Operation operation) {
    return new BatchJson(1).add(operation).json.toString();
  }

  /** The lines of these operations, each with its line break. */
  public static byte[] lines(List<Operation> operations) {
    BatchJson lines = new BatchJson(operations.size());
    operations.forEach(operation -> lines.add(operation).json.append('\n'));
    return lines.json.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** The line that makes the next lines an atomic group, with its line break. */
  public static byte[] groupOf(int lines) {
    return ("{\"op\":\"atomic\",\"lines\":" + lines + "}\n").getBytes(StandardCharsets.UTF_8);
  }

  private BatchJson add(Operation operation) {
    // Numbers are strings, because JSON's own may lose digits.
    return switch (operation) {
      case Operation.StoredAppend(String line) -> raw(line);
      case Append append -> append(append).end();
      // The amount is printed as unsigned, because Math.abs(Long.MIN_VALUE) stays negative.
      case Operation.Add(String name, long change) ->
          begin(change > 0 ? "increment" : "decrement", name)
              .plain("by", Long.toUnsignedString(Math.abs(change)))
              .end();
      case Operation.Subtract(String name, long amount, long atLeast) ->
          begin("decrement", name)
              .plain("by", Long.toString(amount))
              .plain("atLeast", Long.toString(atLeast))
              .end();
      case Operation.ResetCounter(String name) -> begin("resetCounter", name).end();
      case Operation.Raise(String name, long value) ->
          begin("raise", name).plain("value", Long.toString(value)).end();
      case Operation.ResetMaximum(String name) -> begin("resetMaximum", name).end();
      case Operation.Put put ->
          begin("put", put.name())
              .value(put.value())
              .condition(put.condition())
              .expiry(put.expiry())
              .end();
      case Operation.Delete(String name) -> begin("delete", name).end();
      case Operation.PutElement put -> {
        begin(put.type() == CollectionType.SET ? "add" : "putEntry", put.name())
            .element(put.type(), put.key());
        put.value().ifPresent(this::value);
        yield condition(put.condition()).expiry(put.expiry()).end();
      }
      case Operation.RemoveElement remove ->
          begin(remove.type() == CollectionType.SET ? "remove" : "removeEntry", remove.name())
              .element(remove.type(), remove.key())
              .condition(remove.condition())
              .end();
      case Operation.RenewElement renew ->
          begin(renew.type() == CollectionType.SET ? "renew" : "renewEntry", renew.name())
              .element(renew.type(), renew.key())
              .expiry(renew.expiry())
              .end();
    };
  }

  private BatchJson append(Append append) {
    raw("{\"op\":\"append\"")
        .payload(append.mediaType(), append.bytes())
        .text("mediaType", append.mediaType())
        // In a batch line, "key" is the idempotency key, and "entryKey" is the entry's key.
        .text("key", append.idempotencyKey())
        .text(
            "stream",
            Optional.of(append.stream()).filter(name -> !name.equals(Append.DEFAULT_STREAM)))
        .text("entryKey", append.key());
    append.identity().ifPresent(this::identity);
    return this;
  }

  private void identity(EntryIdentity identity) {
    text("id", identity.id()).text("source", identity.source());
    if (identity.sequence() > 0) {
      raw(",\"sourceSequence\":" + identity.sequence());
    }
  }

  /** Encodes an entry's payload as text if possible, because text is shorter than Base64. */
  private BatchJson payload(String mediaType, byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    // The node writes text in the charset that the media type names.
    return JsonObject.charset(mediaType).equals(StandardCharsets.UTF_8.name())
            && Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)
        ? text("text", text)
        : base64(bytes);
  }

  private BatchJson value(Value value) {
    return base64(value.bytes()).text("mediaType", value.mediaType());
  }

  private BatchJson base64(byte[] bytes) {
    return plain("base64", Base64.getEncoder().encodeToString(bytes));
  }

  private BatchJson element(CollectionType type, String key) {
    return text(type == CollectionType.SET ? "member" : "entry", key);
  }

  private BatchJson condition(Condition condition) {
    return switch (condition) {
      case Condition.None _ -> this;
      case Condition.Absent _ -> plain("ifNoneMatch", "*");
      case Condition.Unchanged(String version) -> text("ifMatch", version);
      case Condition.Replacing(String version) -> text("replaces", version);
    };
  }

  private BatchJson expiry(Expiry expiry) {
    return switch (expiry) {
      case Expiry.Never _ -> this;
      case Expiry.After after -> plain("expires", after.time().toString());
      case Expiry.At at -> plain("expires", at.time().toString());
    };
  }

  private BatchJson begin(String op, String name) {
    return raw("{\"op\":\"").raw(op).raw("\"").text("name", name);
  }

  private BatchJson text(String field, Optional<String> text) {
    return text.isPresent() ? text(field, text.get()) : this;
  }

  private BatchJson text(String field, String text) {
    Json.quote(text, json.append(",\"").append(field).append("\":"));
    return this;
  }

  /** Adds a string that needs no escaping. */
  private BatchJson plain(String field, String text) {
    return raw(",\"").raw(field).raw("\":\"").raw(text).raw("\"");
  }

  private BatchJson end() {
    return raw("}");
  }

  private BatchJson raw(String text) {
    json.append(text);
    return this;
  }
}
