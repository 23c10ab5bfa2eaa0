package io.parley.api.data;

import io.parley.api.http.JsonFields;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.TextBody;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.api.text.StrictText;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.state.Value;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Reads the value in a batch line: JSON, text, or the base64 of any bytes, as in the feed. */
public final class ValueFields {
  private static final List<String> VALUES = List.of("json", "text", "base64");

  private ValueFields() {}

  public static Value read(JsonFields fields, Settings settings) {
    return read(fields, settings, "");
  }

  /**
   * Reads the value of a line.
   *
   * @param usual the media type of a line that names none, if it suits the line's kind of value
   */
  public static Value read(JsonFields fields, Settings settings, String usual) {
    List<String> given = VALUES.stream().filter(fields::has).toList();
    if (given.size() != 1) {
      throw RequestException.invalid("value: got %s, want one of %s".formatted(given, VALUES));
    }
    Optional<String> mediaType =
        fields
            .text("mediaType", "a media type in a string")
            .map(MediaTypes::ofBody)
            .or(() -> Optional.of(usual).filter(type -> suits(type, given.get(0))));
    Value value =
        switch (given.get(0)) {
          case "json" ->
              new Value(MediaTypes.JSON, fields.raw("json").getBytes(StandardCharsets.UTF_8));
          case "text" -> text(fields, mediaType.orElse("text/plain;charset=utf-8"));
          default -> new Value(MediaTypes.BYTES, base64(fields));
        };
    if (mediaType.isPresent()) {
      return checked(mediaType.get(), value.bytes(), settings);
    }
    requireWithinLimit(value.bytes(), settings);
    return value;
  }

  /** Refuses a value that is too large, or that is not what its media type says. */
  public static Value checked(String mediaType, byte[] bytes, Settings settings) {
    requireWithinLimit(bytes, settings);
    return new Value(mediaType, TextBody.payload(mediaType, bytes));
  }

  private static void requireWithinLimit(byte[] bytes, Settings settings) {
    int max = settings.get(LimitSettings.MAX_VALUE);
    if (bytes.length > max) {
      throw RequestException.tooLarge(
          "value: got %d bytes, want at most %d (parley.max-value)".formatted(bytes.length, max));
    }
  }

  private static boolean suits(String mediaType, String field) {
    return !mediaType.isEmpty()
        && (field.equals("json") ? MediaTypes.isJson(mediaType) : field.equals("text"));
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
}
