package io.parley.cli.log;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.text.TextFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How a line becomes an entry's payload and key. */
final class LineFormat {
  @Option(names = "--text", description = "The lines are plain text, not JSON.")
  boolean text;

  @Option(names = "--key", paramLabel = "KEY", description = "Give every entry this key.")
  @Nullable String key;

  @Option(
      names = "--key-field",
      paramLabel = "FIELD",
      description = "Take each entry's key from this JSON field, such as customer or customer.id.")
  @Nullable String keyField;

  void check() {
    if (keyField != null && (text || key != null)) {
      throw CommandException.usage("--key-field cannot be combined with --text or --key");
    }
  }

  /**
   * The members of a batch's line that hold the content. Stored {@link Bookmark}s depend on this
   * text.
   */
  String members(long number, String line) {
    if (text) {
      return keyMember(key) + "\"text\":" + new JsonPrimitive(line);
    }
    String json = TextFile.trim(line);
    JsonElement value = Fields.value(json).orElseThrow(() -> notJson(number, json));
    return keyMember(keyField == null ? key : keyIn(value, keyField, number)) + "\"json\":" + json;
  }

  private static String keyMember(@Nullable String key) {
    return key == null ? "" : "\"entryKey\":" + new JsonPrimitive(key) + ",";
  }

  private static BadLineException notJson(long number, String line) {
    String shown = line.length() > 60 ? line.substring(0, 60) + "..." : line;
    return new BadLineException(
        number, "got %s, want one JSON value (%s)".formatted(shown, advice(line)));
  }

  private static String advice(String line) {
    if (line.matches("[\\[{ ]+") || line.endsWith("},")) {
      return "put each on a line of its own with jq -c, or an array's items with jq -c '.[]'";
    }
    return line.startsWith("{")
        ? "check quotes, commas and the line's end; NaN and Infinity are not JSON"
        : "for plain lines, add --text";
  }

  private static String keyIn(JsonElement value, String field, long number) {
    JsonElement found = value;
    boolean literal = value instanceof JsonObject top && top.has(field);
    for (String name : literal ? new String[] {field} : field.split("\\.", -1)) {
      found = found instanceof JsonObject object ? object.get(name) : null;
    }
    if (found instanceof JsonPrimitive simple) {
      return simple.getAsString();
    }
    // An entry without its key would escape an erasure by key.
    throw new BadLineException(
        number,
        "the key field \"%s\" is %s"
            .formatted(field, found == null ? "missing" : "not a string or number"));
  }
}
