package io.parley.api.http;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads the {@code Prefer} header of RFC 7240. */
@NullMarked
public final class Preferences {
  public static final String HEADER = "Prefer";

  // Every quantifier is possessive, so that client input cannot cause backtracking.
  private static final String QUOTED = "(?:[^\"\\\\]++|\\\\.)*+";

  /** One element of the list: a name, perhaps a value, and then parameters, which are skipped. */
  private static final Pattern PREFERENCE =
      Pattern.compile(
          "\\G[,\\s]*+(?<name>[^\\s=;,\"]*+)\\s*+(?:=\\s*+(?:\"(?<quoted>%s)\"|(?<token>[^\\s;,\"]*+)))?+(?:\"%<s\"|[^,\"]++)*+"
              .formatted(QUOTED));

  private Preferences() {}

  /** The value of the first preference with this name, which is empty if it has none. */
  public static Optional<String> value(List<String> headers, String name) {
    for (String header : headers) {
      Matcher one = PREFERENCE.matcher(header);
      while (one.find()) {
        if (one.group("name").equalsIgnoreCase(name)) {
          String quoted = one.group("quoted");
          return Optional.of(
              quoted == null
                  ? Objects.requireNonNullElse(one.group("token"), "")
                  : quoted.replaceAll("\\\\(.)", "$1"));
        }
      }
    }
    return Optional.empty();
  }

  /** Whether the headers ask for a minimal response. */
  public static boolean minimal(List<String> headers) {
    return value(headers, "return").filter("minimal"::equalsIgnoreCase).isPresent();
  }
}
