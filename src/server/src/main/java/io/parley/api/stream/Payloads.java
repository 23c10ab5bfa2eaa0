package io.parley.api.stream;

import io.parley.api.http.MediaTypes;
import io.parley.api.text.Json;
import io.parley.api.text.JsonString;
import io.parley.api.text.JsonText;
import io.parley.api.text.StrictText;
import jakarta.json.JsonObjectBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * A payload as a field of a JSON response. The field is {@code json} or {@code text} if both the
 * media type and the bytes are of that kind, and {@code base64} otherwise.
 */
public final class Payloads {
  private static final byte[] TEXT = "\"text\":".getBytes(StandardCharsets.US_ASCII);

  private Payloads() {}

  /** An object of these fields, at least one, with the payload as its last. */
  public static byte[] object(JsonObjectBuilder fields, String mediaType, byte[] payload) {
    byte[] head = Json.bytes(fields);
    byte[] field = field(mediaType, payload);
    return ByteBuffer.allocate(head.length + field.length + 1)
        .put(head, 0, head.length - 1)
        .put((byte) ',')
        .put(field)
        .put((byte) '}')
        .array();
  }

  /**
   * The field, with its name. JSON is checked and then copied as it was written: parsed values
   * would take about forty times the memory.
   */
  public static byte[] field(String mediaType, byte[] payload) {
    Optional<String> text =
        MediaTypes.textCharset(mediaType)
            .flatMap(charset -> StrictText.decode(payload, 0, payload.length, charset));
    if (text.isEmpty()) {
      return ("\"base64\":\"" + Base64.getEncoder().encodeToString(payload) + '"')
          .getBytes(StandardCharsets.ISO_8859_1);
    }
    if (MediaTypes.isJson(mediaType) && JsonText.fault(text.get()).isEmpty()) {
      // JSON has line breaks only between tokens. A server-sent event must have none.
      return ("\"json\":" + text.get().strip().replace('\r', ' ').replace('\n', ' '))
          .getBytes(StandardCharsets.UTF_8);
    }
    byte[] string = JsonString.of(text.get());
    return ByteBuffer.allocate(TEXT.length + string.length).put(TEXT).put(string).array();
  }
}
