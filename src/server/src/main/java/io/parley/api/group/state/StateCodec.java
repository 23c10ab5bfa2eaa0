package io.parley.api.group.state;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.JsonText;
import io.parley.api.text.Quoted;
import io.parley.api.text.StrictText;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The Java client's built-in codecs. A checkpoint does not say which one wrote a state. */
enum StateCodec {
  JSON,
  LONGS,
  TEXT,
  BYTES;

  private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,19}");

  /** Parses the query parameter; null: JSON, which also reads longs. */
  static StateCodec of(@Nullable String text) {
    for (StateCodec one : values()) {
      if (text == null || Json.label(one).equals(text)) {
        return one;
      }
    }
    throw RequestException.invalid(
        "codec: got %s, want json, longs, text or bytes"
            .formatted(Quoted.of(String.valueOf(text))));
  }

  /** A value as text, and bytes in base64. Empty if this codec cannot have written it. */
  Optional<String> decode(byte[] value) {
    return switch (this) {
      case JSON ->
          StrictText.decode(value)
              .filter(text -> JsonText.fault(text).isEmpty())
              .map(String::strip);
      case LONGS -> StrictText.decode(value).map(String::strip).filter(WHOLE.asMatchPredicate());
      case TEXT -> StrictText.decode(value);
      case BYTES -> Optional.of(Base64.getEncoder().encodeToString(value));
    };
  }
}
