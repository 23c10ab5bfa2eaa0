package io.parley.cli.admin;

import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;
import io.parley.text.Durations;
import io.parley.text.internal.DurationText;
import java.math.BigInteger;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The limits of a stream's policy as text, such as {@code 30d,10GB}. */
final class Limits {
  private static final Pattern ENTRIES = Pattern.compile("(?i)([0-9]+) *entr(?:ies|y)");

  private Limits() {}

  /** A merge patch that also removes the limits which the text omits. */
  static JsonObject parse(String option, String text) {
    JsonObject limits = new JsonObject();
    List.of("age", "entries", "bytes").forEach(name -> limits.add(name, JsonNull.INSTANCE));
    if (text.strip().equalsIgnoreCase("none")) {
      return limits;
    }
    for (String part : text.split(",", -1)) {
      Map.Entry<String, JsonPrimitive> limit = limit(option, part.strip());
      if (limit.getValue().isNumber() && limit.getValue().getAsBigInteger().signum() == 0) {
        throw CommandException.usage(
            "%s: got \"%s\", want more than 0, or none for no limit".formatted(option, part));
      }
      if (!limits.get(limit.getKey()).isJsonNull()) {
        throw CommandException.usage(
            "%s: got two limits on %s, want one".formatted(option, limit.getKey()));
      }
      limits.add(limit.getKey(), limit.getValue());
    }
    return limits;
  }

  private static Map.Entry<String, JsonPrimitive> limit(String option, String text) {
    Matcher entries = ENTRIES.matcher(text);
    if (entries.matches()) {
      return Map.entry("entries", new JsonPrimitive(new BigInteger(entries.group(1))));
    }
    Optional<BigInteger> bytes = Units.parseBytes(text);
    if (bytes.isPresent()) {
      return Map.entry("bytes", new JsonPrimitive(bytes.get()));
    }
    // A duration reads "6m" as minutes. A user who means months, millions or megabytes would lose
    // data within minutes.
    if (text.matches("[0-9. ]+[mM]")) {
      throw CommandException.usage(
          "%s: \"%s\" is ambiguous; write min, mo or MB".formatted(option, text));
    }
    try {
      return Map.entry("age", new JsonPrimitive(Durations.parse(text).toString()));
    } catch (DateTimeParseException e) {
      throw new CommandException(
          Exit.USAGE,
          "%s: got \"%s\", want %s"
              .formatted(
                  option,
                  text,
                  DurationText.want(
                      e,
                      "an age (12h, 30d, 6mo, 1y), a size (10GB), a count (5000entries) or none")),
          e);
    }
  }

  static String show(Fields limits) {
    StringJoiner text = new StringJoiner(", ");
    if (limits.has("age")) {
      // Minutes are written as "min", because parse() refuses a bare "m".
      text.add(Units.duration(limits.text("age")).replaceFirst("m$", "min"));
    }
    if (limits.has("entries")) {
      text.add(Units.entries(limits.number("entries")));
    }
    if (limits.has("bytes")) {
      text.add(Units.bytes(limits.number("bytes")));
    }
    return text.toString();
  }
}
