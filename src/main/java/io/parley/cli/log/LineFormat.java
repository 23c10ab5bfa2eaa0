package io.parley.cli.log;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.parley.cli.log.csv.CsvOptions;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.replica.EntryAttributes;
import io.parley.text.TextFile;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How a line becomes an entry's payload and key. */
final class LineFormat {
  private static final Pattern NUMBER_START = Pattern.compile("\\s*[-0-9]");
  private static final Pattern CSV_NAME = Pattern.compile("(?is).*\\.[ct]sv(\\.[0-9]+)?(\\.gz)?");

  /** How each record of CSV ends, since its values are strings. */
  private static final String RECORD_END = "\"}";

  @Option(names = "--text", description = "The lines are plain text, not JSON.")
  boolean text;

  @Option(names = "--key", paramLabel = "KEY", description = "Give every entry this key.")
  @Nullable String key;

  @Option(
      names = "--key-field",
      paramLabel = "FIELD",
      description =
          "Take each entry's key from this JSON field or CSV column, such as customer or customer.id.")
  @Nullable String keyField;

  @Option(
      names = "--missing-key",
      paramLabel = "KEY",
      description = "With --key-field: the key of entries that have none, such as system.")
  @Nullable String missingKey;

  @Option(
      names = "--id-field",
      paramLabel = "FIELD",
      description =
          "Take each entry's id from this field or column, so that a repeat in another file counts once. Name several, as in receipt,line, if only they together are unique.")
  @Nullable String idField;

  @Option(
      names = "--elements",
      description = "The input is a JSON array, in any layout: append each of its elements.")
  boolean elements;

  @Option(
      names = "--cloudevents",
      description =
          "The input has CloudEvents, on a line each or in an array. Their source and id identify them.")
  boolean cloudEvents;

  private @Nullable CsvOptions csv;

  void check(boolean csvGiven) {
    if (csvGiven && (text || elements || cloudEvents)) {
      throw CommandException.usage(
          "--csv and its options cannot be combined with --text, --elements or --cloudevents");
    }
    if (cloudEvents && (text || key != null || keyField != null || idField != null)) {
      throw CommandException.usage(
          "--cloudevents cannot be combined with --text, --key, --key-field or --id-field; an event has its own id, and partitionkey is its key");
    }
    if (idField != null && text) {
      throw CommandException.usage("give either --id-field or --text");
    }
    if (keyField != null && (text || key != null)) {
      throw CommandException.usage("--key-field cannot be combined with --text or --key");
    }
    if (missingKey != null && (keyField == null || missingKey.isBlank())) {
      throw CommandException.usage("--missing-key needs a key, and --key-field");
    }
    if (elements && text) {
      throw CommandException.usage("give either --elements or --text");
    }
  }

  /** Whether no option names a format, and the file's name says CSV. */
  boolean suggestsCsv(Path file) {
    return !text && !elements && !cloudEvents && CSV_NAME.matcher(file.toString()).matches();
  }

  /** The same for the records of a CSV input. */
  LineFormat asCsv(CsvOptions options) {
    LineFormat copy = new LineFormat();
    copy.key = key;
    copy.keyField = keyField;
    copy.missingKey = missingKey;
    copy.idField = idField;
    copy.csv = options;
    return copy;
  }

  /** Null unless the input is CSV. */
  @Nullable CsvOptions csv() {
    return csv;
  }

  /** Whether the entries bring their own identities, and need no sequence numbers. */
  boolean hasIds() {
    return cloudEvents || idField != null;
  }

  Line line(String place, String line, boolean unterminated) {
    boolean open = unterminated && mayContinue(line);
    if (text) {
      String members = hashedPart(line);
      return new Line(place, line, members, members, open, null);
    }
    String trimmed = TextFile.trim(line);
    JsonElement value = Fields.value(trimmed).orElseThrow(() -> notJson(place, trimmed));
    if (cloudEvents) {
      if (!value.isJsonObject()) {
        throw new BadLineException(
            place, "got %s, want a CloudEvent as a JSON object".formatted(shown(trimmed)));
      }
      return new Line(place, line, trimmed, "\"event\":" + trimmed, false, null);
    }
    String json =
        csv != null && csv.converts() ? converted(csv, value.getAsJsonObject(), place) : trimmed;
    String id =
        idField == null ? "" : "\"id\":" + new JsonPrimitive(id(value, idField, place)) + ",";
    if (keyField == null) {
      String members = id + members(key, json);
      return new Line(place, line, members, members, open, warning(value));
    }
    if (missingKey != null && lacks(value, keyField)) {
      String members = id + members(missingKey, json);
      String warning = "there is no %s, so the key is %s".formatted(keyField, missingKey);
      return new Line(place, line, members, members, open, warning);
    }
    JsonPrimitive found = fieldIn(value, "key", keyField, place);
    String written = found.getAsString();
    String hashed = id + members(written, json);
    String plain = found.isNumber() ? plain(written) : written;
    if (plain.equals(written)) {
      return new Line(place, line, hashed, hashed, open, warning(value));
    }
    String warning =
        "the number %s gives the key %s. Entries that an older command appended have the key %s, so erase both"
            .formatted(written, plain, written);
    return new Line(place, line, id + members(plain, json), hashed, open, warning);
  }

  private @Nullable String warning(JsonElement value) {
    if (value.isJsonArray() && !elements) {
      return "the whole array becomes one entry; for an entry for each element, add --elements";
    }
    return csv == null && value instanceof JsonObject object && object.has("specversion")
        ? "this CloudEvent becomes a plain JSON entry; to identify events by source and id, add --cloudevents"
        : null;
  }

  private static String converted(CsvOptions options, JsonObject record, String place) {
    try {
      options.convert(record);
      return record.toString();
    } catch (IllegalArgumentException e) {
      throw new BadLineException(place, String.valueOf(e.getMessage()));
    }
  }

  /** The id that {@code --id-field} gives a line; null without that option. */
  @Nullable String id(Line line) {
    return idField == null
        ? null
        : id(Fields.value(TextFile.trim(line.text())).orElseThrow(), idField, line.place());
  }

  private String id(JsonElement value, String fields, String place) {
    StringJoiner id = new StringJoiner("/");
    for (String field :
        find(value, fields) == null ? fields.split(",", -1) : new String[] {fields}) {
      JsonPrimitive part = fieldIn(value, "id", field, place);
      id.add(part.isNumber() ? plain(part.getAsString()) : part.getAsString());
    }
    return id.toString();
  }

  /** Whether a valid line could be the beginning of another. In JSON, only a number can. */
  boolean mayContinue(String line) {
    return text || csv != null || NUMBER_START.matcher(line).lookingAt();
  }

  /** {@link Line#hashed} for any part of a line that {@link #mayContinue}. */
  String hashedPart(String part) {
    if (csv != null) {
      // The record whose last value was cut off, and whose JSON is as long as this part.
      String start = part.substring(0, Math.max(0, part.length() - RECORD_END.length()));
      try {
        return start.startsWith("{") ? line("", start + RECORD_END, false).hashed() : "";
      } catch (CommandException e) {
        return "";
      }
    }
    return text
        ? keyMember(key) + "\"text\":" + new JsonPrimitive(part)
        : members(key, TextFile.trim(part));
  }

  private static String members(@Nullable String key, String json) {
    return keyMember(key) + "\"json\":" + json;
  }

  /**
   * One spelling for equal numbers: exact, without trailing zeros, and without an exponent if it
   * fits.
   */
  private static String plain(String number) {
    try {
      BigDecimal value = new BigDecimal(number).stripTrailingZeros();
      // The first test keeps 1e999999999 from being written out.
      boolean fits =
          Math.abs((long) value.scale()) <= EntryAttributes.MAX_CHARS
              && value.toPlainString().length() <= EntryAttributes.MAX_CHARS;
      return fits ? value.toPlainString() : value.toString();
    } catch (NumberFormatException | ArithmeticException e) {
      // Its exponent is beyond two billion.
      return number;
    }
  }

  private static String keyMember(@Nullable String key) {
    return key == null ? "" : "\"entryKey\":" + new JsonPrimitive(key) + ",";
  }

  private BadLineException notJson(String place, String line) {
    return new BadLineException(
        place, "got %s, want one JSON value (%s)".formatted(shown(line), advice(line)));
  }

  private static String shown(String line) {
    return line.length() > 60 ? line.substring(0, 60) + "..." : line;
  }

  private String advice(String line) {
    if (elements) {
      return "check quotes and commas; NaN and Infinity are not JSON";
    }
    if (cloudEvents) {
      return "check quotes and commas; put the events in one array, or on a line each with jq -c";
    }
    if (line.matches("[\\[{ ]+") || line.startsWith("[") || line.endsWith("},")) {
      return "for an array, add --elements; put other values on a line each with jq -c";
    }
    if (line.startsWith("{")) {
      return "check quotes, commas and the line's end; NaN and Infinity are not JSON";
    }
    return line.matches("(?s).*[,;\t].*")
        ? "for CSV, add --csv; --text is only for plain lines, such as a log's"
        : "for plain lines, add --text; for CSV, add --csv";
  }

  /** A column that the CSV does not have at all is a mistake, which {@link #fieldIn} reports. */
  private boolean lacks(JsonElement value, String field) {
    JsonElement found = find(value, field);
    return found == null
        ? csv == null
        : found.isJsonNull() || (found.isJsonPrimitive() && found.getAsString().isBlank());
  }

  private static @Nullable JsonElement find(JsonElement value, String field) {
    JsonElement found = value;
    boolean literal = value instanceof JsonObject top && top.has(field);
    for (String name : literal ? new String[] {field} : field.split("\\.", -1)) {
      found = found instanceof JsonObject object ? object.get(name) : null;
    }
    return found;
  }

  /** {@code role} is "key" or "id". */
  private JsonPrimitive fieldIn(JsonElement value, String role, String field, String place) {
    String advice =
        role.equals("key") && lacks(value, field)
            ? "; give such entries a key with --missing-key"
            : "";
    if (csv != null && value instanceof JsonObject record) {
      if (!record.has(field)) {
        throw CommandException.usage(
            CsvOptions.noSuchColumn("--" + role + "-field", field, record.keySet()));
      }
      if (record.get(field).getAsString().isBlank()) {
        throw new BadLineException(
            place, "the %s column \"%s\" is empty%s".formatted(role, field, advice));
      }
    }
    JsonElement found = find(value, field);
    if (found instanceof JsonPrimitive simple) {
      return simple;
    }
    // An entry without its key would escape an erasure by key.
    throw new BadLineException(
        place,
        "the %s field \"%s\" is %s%s"
            .formatted(
                role,
                field,
                found == null ? "missing" : "not a string or number",
                value.isJsonArray() ? "; for the elements of an array, add --elements" : advice));
  }
}
