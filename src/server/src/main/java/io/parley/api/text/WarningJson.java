package io.parley.api.text;

import io.parley.text.internal.Warning;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/**
 * Adds warnings to a response. Each warning is a plain string, so the codes are in a member of
 * their own.
 */
public final class WarningJson {
  private WarningJson() {}

  /** Adds {@code warnings}, and {@code warningCodes} in the same order, unless there are none. */
  public static JsonObjectBuilder add(JsonObjectBuilder json, List<Warning> warnings) {
    return warnings.isEmpty() ? json : addAlways(json, warnings);
  }

  /** For a response that has both members even if they are empty. */
  public static JsonObjectBuilder addAlways(JsonObjectBuilder json, List<Warning> warnings) {
    return json.add("warnings", Json.strings(warnings.stream().map(Warning::message).toList()))
        .add("warningCodes", Json.strings(warnings.stream().map(Warning::code).toList()));
  }

  /** For a response with at most one warning, in {@code warning} and {@code warningCode}. */
  public static JsonObjectBuilder add(JsonObjectBuilder json, Warning warning) {
    return json.add("warning", warning.message()).add("warningCode", warning.code());
  }
}
