package io.parley.cli.correct;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.Payloads;
import io.parley.cli.support.CommandException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One {@code --set NAME=VALUE} of {@code parley correct}, which changes a member of a JSON payload.
 *
 * @param name of a member, or a JSON Pointer
 */
record Assignment(String name, String value) {
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]+(\\.[0-9]+)?");

  static Assignment parse(String text) {
    int sign = text.indexOf('=');
    if (sign < 1) {
      throw CommandException.usage("--set: got \"%s\", want NAME=VALUE".formatted(text));
    }
    return new Assignment(text.substring(0, sign), text.substring(sign + 1));
  }

  private List<String> steps() {
    return name.startsWith("/")
        ? Stream.of(name.substring(1).split("/", -1))
            .map(step -> step.replace("~1", "/").replace("~0", "~"))
            .toList()
        : List.of(name);
  }

  /** Changes the payload in place. */
  void applyTo(JsonElement payload) {
    List<String> steps = steps();
    String last = steps.get(steps.size() - 1);
    JsonElement parent = payload;
    for (String step : steps.subList(0, steps.size() - 1)) {
      parent = child(parent, step);
    }
    JsonElement earlier = child(parent, last);
    // A misspelled name must not pass for a correction, so only a path may add a member.
    switch (parent) {
      case JsonObject object when (earlier != null || name.startsWith("/")) ->
          object.add(last, typed(earlier));
      case JsonArray items when earlier != null ->
          items.set(Integer.parseInt(last), typed(earlier));
      case JsonObject object ->
          throw CommandException.usage(
              "--set: the payload has no member \"%s\", but %s. To add it, write /%s"
                  .formatted(
                      name,
                      Payloads.shortened(object.keySet().toString()),
                      name.replace("~", "~0").replace("/", "~1")));
      case null, default ->
          throw CommandException.usage(
              "--set: the payload has no place for "
                  + name
                  + ", because an object or an array element on that path does not exist");
    }
  }

  private static @Nullable JsonElement child(@Nullable JsonElement parent, String step) {
    if (parent instanceof JsonArray items && step.matches("0|[1-9][0-9]{0,8}")) {
      int index = Integer.parseInt(step);
      return index < items.size() ? items.get(index) : null;
    }
    return parent instanceof JsonObject object ? object.get(step) : null;
  }

  /**
   * Gives the new value its JSON type. If the earlier value was a string, the new one is a string
   * as typed, even if it looks like a number. Otherwise it is read as JSON, or else as a string.
   * Where the earlier value was a number, also one in a string, the new one must be a number or
   * valid JSON.
   */
  private JsonElement typed(@Nullable JsonElement earlier) {
    JsonPrimitive text = new JsonPrimitive(value);
    JsonElement parsed = value.isBlank() ? text : Fields.value(value).orElse(null);
    if (!(earlier instanceof JsonPrimitive old)) {
      return Objects.requireNonNullElse(parsed, text);
    }
    // The numbers of a CSV file are in texts. A view would reject one with a decimal comma.
    boolean wasNumber = NUMBER.matcher(old.getAsString()).matches();
    if (wasNumber && parsed == null && !NUMBER.matcher(value).matches()) {
      throw CommandException.usage(
          "--set %s: got %s, want a number such as 1234.50, or a text in double quotes"
              .formatted(name, value));
    }
    // The message above asks for double quotes around a text. They are syntax then, and not stored.
    boolean quoted = wasNumber && parsed instanceof JsonPrimitive one && one.isString();
    return old.isString() && !quoted ? text : Objects.requireNonNullElse(parsed, text);
  }
}
