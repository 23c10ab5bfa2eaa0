package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.TextBody;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognises what Kafka's usual serializers make of keys and values. */
final class Encodings {
  static final String KEY_ADVICE =
      "To take the key from the payload, set parley.key for a copy, or \"key\" in the view of roll-ups";

  /** A JSON string or object, or a structure of Kafka Connect as text. */
  private static final Pattern ENCODED_KEY = Pattern.compile("\".*\"|\\{\\s*\".*}|Struct\\{.*}");

  /** Finds a control character other than white space, or the mark of invalid UTF-8. */
  private static final Pattern BINARY = Pattern.compile("[\\x00-\\x08\\x0e-\\x1f\\x{fffd}]");

  /**
   * The possible lengths of a schema registry's header that begins with the byte 0. Confluent's
   * continues with an id of four bytes, and Apicurio's id may have eight.
   */
  private static final int[] AFTER_ZERO = {5, 9};

  /** The header of AWS Glue is a three, a byte for the compression, and a UUID. */
  private static final int[] AFTER_THREE = {18};

  private static final int[] NONE = {};

  private Encodings() {}

  static boolean looksEncoded(@Nullable String key) {
    return key != null && ENCODED_KEY.matcher(key).matches();
  }

  /** The JSON after a schema registry's header. Any other value stays as it is. */
  static byte[] withoutSchemaId(byte[] value) {
    for (int length : headerLengths(value)) {
      if (isEnclosed(value, length)) {
        return Arrays.copyOfRange(value, length, value.length);
      }
    }
    return value;
  }

  private static int[] headerLengths(byte[] value) {
    if (value.length <= AFTER_ZERO[0]) {
      return NONE;
    }
    return value[0] == 0 ? AFTER_ZERO : value[0] == 3 ? AFTER_THREE : NONE;
  }

  /** Whether the bytes from an index on begin and end as a JSON object or array does. */
  private static boolean isEnclosed(byte[] value, int from) {
    int first = from;
    int last = value.length - 1;
    while (first < last && isBlank(value[first])) {
      first++;
    }
    while (first < last && isBlank(value[last])) {
      last--;
    }
    return first < last
        && ((value[first] == '{' && value[last] == '}')
            || (value[first] == '[' && value[last] == ']'));
  }

  private static boolean isBlank(byte one) {
    return one == ' ' || one == '\n' || one == '\r' || one == '\t';
  }

  /** Names the likely cause of a dead letter, which the parser's message does not. */
  static String explained(IllegalArgumentException failure, byte @Nullable [] value) {
    String reason = String.valueOf(failure.getMessage());
    if (reason.startsWith("key:")) {
      return reason + ". " + KEY_ADVICE;
    }
    if (value == null) {
      return reason;
    }
    byte[] body = TextBody.withoutBom(withoutSchemaId(value));
    if (isEnclosed(body, 0) || !BINARY.matcher(new String(body, UTF_8)).find()) {
      return reason;
    }
    return "value: got %sbinary data, such as Avro or Protobuf, want JSON. Convert it into another topic first (%s)"
        .formatted(headerLengths(body).length > 0 ? "a schema registry's header and " : "", reason);
  }
}
