package io.parley.json;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Leads to a value in a {@link Payload}. It is written as a JSON Pointer (RFC 6901), or as a name
 * in a formula.
 *
 * @param text as it was written
 * @param root {@link #PAYLOAD}, or the number of a named value in which the tokens begin
 */
public record Pointer(String text, int root, List<String> tokens) {
  public static final int PAYLOAD = -1;

  /** The token for all elements of an array. */
  public static final String EACH = "*";

  private static final int MAX_CHARS = 256;
  private static final Pattern BAD_ESCAPE = Pattern.compile("~(?![01])");

  /** Empty unless the text is a JSON Pointer. The empty text points to the whole payload. */
  public static Optional<Pointer> parse(String text) {
    if (text.length() > MAX_CHARS
        || !(text.isEmpty() || text.startsWith("/"))
        || BAD_ESCAPE.matcher(text).find()) {
      return Optional.empty();
    }
    return Optional.of(
        new Pointer(
            text,
            PAYLOAD,
            Arrays.stream(text.split("/", -1))
                .skip(1)
                .map(token -> token.replace("~1", "/").replace("~0", "~"))
                .toList()));
  }

  /** The JSON Pointer with these tokens. */
  public static String textOf(List<String> tokens) {
    return tokens.stream()
        .map(token -> "/" + token.replace("~", "~0").replace("/", "~1"))
        .collect(Collectors.joining());
  }

  @Override
  public String toString() {
    return text;
  }
}
