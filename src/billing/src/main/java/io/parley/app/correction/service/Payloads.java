package io.parley.app.correction.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.columns.StreamColumns;
import io.parley.json.JsonTree;
import io.parley.json.UnreadableException;
import io.parley.node.state.RegisterService;
import io.parley.replica.RegisterCell;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.StringReader;

/** Reads what corrections and erasures need to tell an entry's customer. */
public final class Payloads {
  private Payloads() {}

  /** A payload that is no JSON counts as one string. */
  public static JsonValue parse(byte[] payload) {
    String text = new String(payload, UTF_8);
    try (JsonReader reader = JsonTree.PROVIDER.createReader(new StringReader(text))) {
      // This is stricter than the reader, which ignores what follows a value.
      JsonTree.parse(text);
      return reader.readValue();
    } catch (UnreadableException | RuntimeException e) {
      // Each server's reader has its own limits for numbers, and its own exception.
      return JsonTree.PROVIDER.createValue(text);
    }
  }

  public static StreamColumns columns(RegisterService registers, String stream) {
    JsonValue value =
        registers
            .read(StreamColumns.register(stream))
            .map(RegisterCell::value)
            .map(Payloads::parse)
            .orElse(null);
    return new StreamColumns(value instanceof JsonObject json ? json : JsonValue.EMPTY_JSON_OBJECT);
  }
}
