package io.parley.view;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A JSON Pointer (RFC 6901) into a {@link JsonTree}. */
public record Pointer(String text, List<String> tokens) {
  private static final int MAX_CHARS = 256;
  private static final Pattern BAD_ESCAPE = Pattern.compile("~(?![01])");
  private static final Pattern INDEX = Pattern.compile("0|[1-9][0-9]{0,8}");

  /** Empty unless the text is a pointer. The empty text points to the whole payload. */
  static Optional<Pointer> parse(String text) {
    if (text.length() > MAX_CHARS
        || !(text.isEmpty() || text.startsWith("/"))
        || BAD_ESCAPE.matcher(text).find()) {
      return Optional.empty();
    }
    return Optional.of(
        new Pointer(
            text,
            Arrays.stream(text.split("/", -1))
                .skip(1)
                .map(token -> token.replace("~1", "/").replace("~0", "~"))
                .toList()));
  }

  /** Null if the value is absent or null. */
  @Nullable Object in(@Nullable Object tree) {
    Object value = tree;
    for (String token : tokens) {
      if (value instanceof Map<?, ?> members) {
        value = members.get(token);
      } else if (value instanceof List<?> items
          && INDEX.matcher(token).matches()
          && Integer.parseInt(token) < items.size()) {
        value = items.get(Integer.parseInt(token));
      } else {
        return null;
      }
    }
    return value;
  }

  @Override
  public String toString() {
    return text;
  }
}
