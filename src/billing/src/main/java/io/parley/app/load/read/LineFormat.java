package io.parley.app.load.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.JsonValues.Numeral;
import io.parley.app.load.table.ColumnNames;
import io.parley.app.load.table.Placeholders;
import io.parley.app.load.table.TableOptions;
import io.parley.merkle.Hash;
import io.parley.replica.EntryAttributes;
import io.parley.text.TextFile;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns a piece of the input, which a {@link Splitter} has cut off, into a {@link Line} with an
 * entry's payload, key and id. It leaves out columns, and converts numbers and dates, as the
 * options say. Stored hashes and ids depend on the result.
 */
public final class LineFormat {
  private static final Pattern NUMBER_START = Pattern.compile("\\s*[-0-9]");

  /** A whole number that a program has written as a fraction. */
  private static final Pattern ZERO_FRACTION = Pattern.compile("(-?[0-9]+)\\.0+");

  /** How each record of a table ends, since its values are strings. */
  private static final String RECORD_END = "\"}";

  /** An id from a row's content has so many hex digits of its hash. Stored ids depend on it. */
  private static final int ROW_ID_CHARS = 24;

  final JsonColumns members;

  /** Whether the pieces are the elements of arrays, and no lines of text. */
  boolean elements;

  private final LoadOptions options;
  private final @Nullable TableOptions table;

  /** {@code table} is null unless the input is one. */
  LineFormat(LoadOptions options, @Nullable TableOptions table) {
    this.options = options;
    this.table = table;
    this.members = new JsonColumns(options);
  }

  public boolean isTable() {
    return table != null;
  }

  /** The columns or paths that the input has had so far, also those that are left out. */
  public Collection<String> names() {
    return table == null ? members.seen : table.header();
  }

  @Nullable TableOptions table() {
    return table;
  }

  /** {@code numbering} tells the rows apart to which {@code --row-ids} gives the same id. */
  Line line(Splitter from, String piece, UnaryOperator<String> numbering) {
    return line(from.place(), piece, from.typed(), from.isUnterminated(), numbering, from::id);
  }

  /**
   * Builds the line. An id from the content is computed before the values are converted, and one
   * from columns afterwards. Columns get the stream's spelling only after the hash is fixed.
   *
   * @param typed see {@link Splitter#typed}
   * @param ownId see {@link Splitter#id}
   */
  private Line line(
      String place,
      String written,
      Set<String> typed,
      boolean unterminated,
      UnaryOperator<String> numbering,
      BiFunction<String, List<String>, String> ownId) {
    String line = written;
    boolean open = unterminated && mayContinue(line);
    if (options.has(Option.TEXT)) {
      String id = options.has(Option.ROW_IDS) ? numbering.apply(rowId(line)) : null;
      String key = options.text(Option.KEY);
      String payload = "\"text\":" + JsonText.quote(line);
      return new Line(
          place, line, id, key, payload, null, Line.members(id, key, payload), open, null);
    }
    String json = TextFile.trim(line);
    Object value = JsonValues.parse(json);
    if (value == null) {
      throw new BadLineException(notJson(place, json));
    }
    if (options.has(Option.CLOUDEVENTS)) {
      return event(place, line, json, value);
    }
    if (table == null && options.has(Option.LEAVE_OUT)) {
      // Not even an id or a checksum may depend on what is left out.
      value = members.kept(value);
      json = JsonValues.write(value);
      line = json;
    }
    String unconverted = json;
    Object parsed = value;
    Supplier<String> rowId = () -> rowId(content(unconverted, parsed));
    if (table != null) {
      Map<String, String> record = cells(value);
      List<Problem> problems = table.convert(record, typed, place);
      if (!problems.isEmpty()) {
        throw new BadLineException(problems);
      }
      value = record;
      json = JsonText.record(record);
    } else if (options.namesValues()) {
      value = members.converted(value, place);
      json = JsonValues.write(value);
    }
    String idField = options.text(Option.ID_FIELD);
    String id = null;
    if (idField != null) {
      id = id(value, idField, place);
      // Two fees with the order number "--" are not one order, so only their content can tell.
      if (Placeholders.is(String.valueOf(find(value, idFields(value, idField).get(0))))) {
        id += "/" + numbering.apply(rowId.get());
      }
    } else if (options.has(Option.ROW_IDS)) {
      id = rowId.get();
    }
    if (id != null && options.has(Option.ROW_IDS)) {
      id = numbering.apply(id);
    } else if (id != null && idField != null && options.has(Option.LINES)) {
      id = ownId.apply(id, idFields(value, idField));
    }
    Key key = key(value, place);
    String payload = "\"json\":" + json;
    String hashed = Line.members(id, key.written, payload);
    if (table != null && table.respells()) {
      // The hash keeps the file's spelling, so that it does not depend on what else was loaded.
      Map<String, String> respelled = table.respelled(cells(value));
      value = respelled;
      payload = "\"json\":" + JsonText.record(respelled);
    }
    Problem warning = key.warning == null ? warning(place, value) : key.warning;
    return new Line(place, line, id, key.stored, payload, value, hashed, open, warning);
  }

  private static Line event(String place, String line, String json, Object value) {
    if (!(value instanceof Map<?, ?> event)) {
      throw new BadLineException(
          place, "got %s, want a CloudEvent as a JSON object".formatted(JsonText.cut(json)));
    }
    String id = event.get("id") instanceof String text ? text : null;
    String key = event.get("partitionkey") instanceof String text ? text : null;
    return new Line(
        place, line, id, key, "\"json\":" + json, value, "\"event\":" + json, false, null);
  }

  private static Map<String, String> cells(Object record) {
    Map<String, String> cells = new LinkedHashMap<>();
    ((Map<?, ?>) record).forEach((name, cell) -> cells.put(name.toString(), cell.toString()));
    return cells;
  }

  /**
   * What makes a row the same row in another file. It depends on no conversion, and in a table
   * neither on the order and case of the columns nor on empty ones. Stored ids depend on it.
   */
  private String content(String json, Object value) {
    if (table == null) {
      return json;
    }
    return cells(value).entrySet().stream()
        .filter(cell -> !cell.getValue().isBlank())
        .map(
            cell ->
                JsonText.quote(ColumnNames.folded(cell.getKey())) + JsonText.quote(cell.getValue()))
        .sorted()
        .collect(Collectors.joining());
  }

  /** Equal rows that the user gives different keys, such as their shops, are different rows. */
  private String rowId(String content) {
    String key = Objects.requireNonNullElse(options.text(Option.KEY), "");
    return Hash.sha256((JsonText.quote(key) + content).getBytes(UTF_8))
        .hex()
        .substring(0, ROW_ID_CHARS);
  }

  /** An entry's key as the input spells it and as it is stored, with a warning about its form. */
  private record Key(@Nullable String written, @Nullable String stored, @Nullable Problem warning) {
    Key(@Nullable String key, @Nullable Problem warning) {
      this(key, key, warning);
    }
  }

  private Key key(Object value, String place) {
    String field = options.text(Option.KEY_FIELD);
    if (field == null) {
      return new Key(options.text(Option.KEY), null);
    }
    String missing = options.text(Option.MISSING_KEY);
    if (missing != null && lacks(value, field)) {
      return new Key(
          missing, Problem.at(place, "there is no %s, so the key is %s".formatted(field, missing)));
    }
    Object found = fieldIn(value, Option.KEY_FIELD, field, place);
    String written = found.toString();
    if (found instanceof Numeral && !plain(written).equals(written)) {
      return new Key(
          written,
          plain(written),
          Problem.at(
              place,
              "the number %s gives the key %s. Entries of earlier loads may have the key %s, so erase both"
                  .formatted(written, plain(written), written)));
    }
    Matcher whole = ZERO_FRACTION.matcher(written);
    if (!whole.matches()) {
      return new Key(written, null);
    }
    return options.has(Option.PLAIN_KEYS)
        ? new Key(whole.group(1), null)
        : new Key(
            written,
            Problem.at(
                    place,
                    "the key is %s, which a search or an erasure for %s does not find. To drop such zeros, add --plain-keys"
                        .formatted(written, whole.group(1)))
                .in(field)
                .or("The key is " + whole.group(1), Option.PLAIN_KEYS, true));
  }

  private @Nullable Problem warning(String place, Object value) {
    if (value instanceof List && !elements) {
      return Problem.at(
              place,
              "the whole array becomes one entry; for an entry for each element, add --elements")
          .or("One entry for each element", Option.ELEMENTS, true);
    }
    return table == null && value instanceof Map<?, ?> object && object.containsKey("specversion")
        ? Problem.at(
                place,
                "this CloudEvent becomes a plain JSON entry; to identify events by source and id, add --cloudevents")
            .or("Read CloudEvents", Option.CLOUDEVENTS, true)
        : null;
  }

  /** Splits {@code --id-field} at its commas, unless the whole text names one column. */
  private List<String> idFields(Object value, String fields) {
    return find(value, fields) == null ? List.of(fields.split(",", -1)) : List.of(fields);
  }

  private String id(Object value, String fields, String place) {
    StringJoiner id = new StringJoiner("/");
    for (String field : idFields(value, fields)) {
      Object part = fieldIn(value, Option.ID_FIELD, field, place);
      id.add(part instanceof Numeral ? plain(part.toString()) : part.toString());
    }
    return id.toString();
  }

  /** Whether a valid line could be the beginning of another. In JSON, only a number can. */
  public boolean mayContinue(String line) {
    return options.has(Option.TEXT) || table != null || NUMBER_START.matcher(line).lookingAt();
  }

  /** {@link Line#hashed} for any part of a line that {@link #mayContinue}. */
  public String hashedPart(String part) {
    String whole = part;
    if (table != null) {
      // A table's line is its record as JSON. Had the file ended within the last value, that JSON
      // would still have been closed, so the part's last characters are replaced by the closing
      // ones.
      whole = part.substring(0, Math.max(0, part.length() - RECORD_END.length())) + RECORD_END;
    }
    try {
      return table == null || whole.startsWith("{")
          ? line("", whole, Set.of(), false, id -> id, (id, fields) -> id).hashed()
          : "";
    } catch (LoadException e) {
      return "";
    }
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

  private Problem notJson(String place, String line) {
    String start = "got %s, want one JSON value ".formatted(JsonText.cut(line));
    if (elements && !options.has(Option.CLOUDEVENTS)) {
      return Problem.at(place, start + "(check quotes and commas; NaN and Infinity are not JSON)");
    }
    if (options.has(Option.CLOUDEVENTS)) {
      return Problem.at(
          place,
          start
              + "(check quotes and commas; put the events in one array, or on a line each with jq -c)");
    }
    if (line.matches("[\\[{ ]+") || line.startsWith("[") || line.endsWith("},")) {
      return Problem.at(
              place,
              start + "(for an array, add --elements; put other values on a line each with jq -c)")
          .or("The file is a JSON array", Option.ELEMENTS, true);
    }
    if (line.startsWith("{")) {
      return Problem.at(
          place,
          start + "(check quotes, commas and the line's end; NaN and Infinity are not JSON)");
    }
    String advice =
        line.matches("(?s).*[,;\t].*")
            ? "(for CSV, add --csv; --text is only for plain lines, such as a log's)"
            : "(for plain lines, add --text; for CSV, add --csv)";
    return Problem.at(place, start + advice)
        .or("The file is CSV", Option.CSV, true)
        .or("The lines are plain text", Option.TEXT, true);
  }

  /** A column that the table does not have at all is a mistake, which {@link #fieldIn} reports. */
  private boolean lacks(Object value, String field) {
    Object found = find(value, field);
    return found == null
        ? table == null
        : found.equals(JsonValue.NULL) || (found instanceof String text && text.isBlank());
  }

  /** The value of a column or of a path; null if there is none. */
  public @Nullable Object find(Object value, String field) {
    if (value instanceof Map<?, ?> top && top.containsKey(field)) {
      return top.get(field);
    }
    if (table != null) {
      Map<String, String> record = cells(value);
      String column = ColumnNames.find(field, record.keySet());
      return column == null ? null : record.get(column);
    }
    Object found = value;
    for (String name : field.split("\\.", -1)) {
      found = found instanceof Map<?, ?> object ? object.get(name) : null;
    }
    return found;
  }

  /**
   * Returns the value for {@code --key-field} or {@code --id-field}, and refuses a row without one.
   */
  private Object fieldIn(Object value, Option option, String field, String place) {
    Object found = find(value, field);
    String advice =
        options.inherits(option)
            ? ". The stream remembers this column. To load this file without it, give %s ''. To change it for all files, use --remember"
                .formatted(option.flag())
            : "";
    if (table != null && found == null) {
      String fault = ColumnNames.noSuchColumn(option, field, cells(value).keySet()).message();
      throw new LoadException(Problem.of(fault + advice).settledBy(option));
    }
    if (found != null && JsonValues.isScalar(found) && (table == null || !lacks(value, field))) {
      return found;
    }
    // An entry without its key would escape an erasure by key.
    String role = option == Option.KEY_FIELD ? "key" : "id";
    String fault =
        table != null
            ? "the %s column \"%s\" is empty".formatted(role, field)
            : "the %s field \"%s\" is %s"
                .formatted(role, field, found == null ? "missing" : "not a string or number");
    Problem problem;
    if (value instanceof List) {
      problem =
          Problem.at(place, fault + "; for the elements of an array, add --elements")
              .or("One entry for each element", Option.ELEMENTS, true);
    } else if (option == Option.KEY_FIELD && lacks(value, field)) {
      problem =
          Problem.at(place, fault + "; give such entries a key with --missing-key" + advice)
              .or("Give them the key none", Option.MISSING_KEY, "none");
    } else {
      problem = Problem.at(place, fault + advice).settledBy(option);
    }
    throw new BadLineException(problem.in(field));
  }
}
