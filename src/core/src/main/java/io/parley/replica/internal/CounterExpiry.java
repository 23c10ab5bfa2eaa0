package io.parley.replica.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import io.parley.replica.internal.kind.Definition;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rule that counters under a prefix expire when nobody changes them. It is stored as a {@link
 * Definition}, which nodes without this feature replicate but do not apply.
 *
 * @param idle how long a counter stays after its last change, in microseconds
 */
public record CounterExpiry(String prefix, long idle) {
  /** As in {@link Definition#kind}. */
  public static final String KIND = "counter-expiry";

  /** The core has no JSON parser, so it reads only what {@link #json} writes. */
  private static final Pattern JSON =
      Pattern.compile("\\{\"prefix\":\"(.+)\",\"idleMicros\":([1-9][0-9]{0,17})}", Pattern.DOTALL);

  private static final Pattern ESCAPED = Pattern.compile("\\\\([\"\\\\])");

  /** The name of a prefix's definition. A prefix itself may be too long, and has any characters. */
  public static String definitionName(String prefix) {
    return Hash.sha256(prefix.getBytes(UTF_8)).hex().substring(0, 32);
  }

  /** The text of its definition. A prefix has no control characters. */
  public String json() {
    return "{\"prefix\":\""
        + prefix.replace("\\", "\\\\").replace("\"", "\\\"")
        + "\",\"idleMicros\":"
        + idle
        + "}";
  }

  /** Empty for a definition of another kind or form. */
  public static Optional<CounterExpiry> of(Definition definition) {
    Matcher fields = JSON.matcher(definition.json());
    return definition.kind().equals(KIND) && fields.matches()
        ? Optional.of(
            new CounterExpiry(
                ESCAPED.matcher(fields.group(1)).replaceAll("$1"), Long.parseLong(fields.group(2))))
        : Optional.empty();
  }

  /** The rule that applies to a counter, which is the one with the longest matching prefix. */
  public static Optional<CounterExpiry> find(List<CounterExpiry> rules, String counter) {
    CounterExpiry best = null;
    for (CounterExpiry rule : rules) {
      if (counter.startsWith(rule.prefix)
          && (best == null || rule.prefix.length() > best.prefix.length())) {
        best = rule;
      }
    }
    return Optional.ofNullable(best);
  }
}
