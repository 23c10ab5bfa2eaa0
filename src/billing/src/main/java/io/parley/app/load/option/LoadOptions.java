package io.parley.app.load.option;

import static io.parley.app.load.option.Option.BATCH;
import static io.parley.app.load.option.Option.CLOUDEVENTS;
import static io.parley.app.load.option.Option.CSV;
import static io.parley.app.load.option.Option.ELEMENTS;
import static io.parley.app.load.option.Option.ENCODING;
import static io.parley.app.load.option.Option.FILL_DOWN;
import static io.parley.app.load.option.Option.FILL_WITHIN;
import static io.parley.app.load.option.Option.HEADER_LINE;
import static io.parley.app.load.option.Option.ID_FIELD;
import static io.parley.app.load.option.Option.KEY;
import static io.parley.app.load.option.Option.KEY_FIELD;
import static io.parley.app.load.option.Option.MISSING_KEY;
import static io.parley.app.load.option.Option.NEW_FILE;
import static io.parley.app.load.option.Option.PLAIN_KEYS;
import static io.parley.app.load.option.Option.REASON;
import static io.parley.app.load.option.Option.RECORDS;
import static io.parley.app.load.option.Option.REMOVED_ROWS;
import static io.parley.app.load.option.Option.REPLACE;
import static io.parley.app.load.option.Option.ROW_IDS;
import static io.parley.app.load.option.Option.SOURCE;
import static io.parley.app.load.option.Option.SUMMARY_ROWS;
import static io.parley.app.load.option.Option.TEXT;
import static io.parley.app.load.option.Option.UNCHECKED;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.EntryAttributes;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the user says about a load. Begin with {@link #NONE} or {@link #of}, which check the types.
 *
 * @param json the options in the order of {@link Option}, without false ones and empty lists
 * @param inherited the options that the stream has added to the user's
 */
public record LoadOptions(JsonObject json, JsonObject inherited) {
  public static final LoadOptions NONE =
      new LoadOptions(JsonValue.EMPTY_JSON_OBJECT, JsonValue.EMPTY_JSON_OBJECT);

  /** Reads the JSON form. Throws a {@link LoadException} for options that are wrong or clash. */
  public static LoadOptions of(JsonObject json) {
    return NONE.with(json).checked();
  }

  /** Takes the value of each {@link Option#flag} from a command. They are not checked yet. */
  public static LoadOptions ofFlags(Function<String, @Nullable Object> values) {
    JsonObjectBuilder json = JsonText.builder();
    for (Option option : Option.values()) {
      json.add(option.member(), JsonText.value(values.apply(option.flag())));
    }
    return NONE.with(json.build());
  }

  /** Applies a {@link Problem.Choice}. A list is added to, and null removes an option. */
  public LoadOptions with(JsonObject patch) {
    Map<Option, JsonValue> changed = new EnumMap<>(Option.class);
    json.forEach((member, value) -> changed.put(named(member), value));
    patch.forEach(
        (member, value) -> {
          Option option = named(member);
          if (value.equals(JsonValue.NULL)) {
            changed.remove(option);
          } else if (!fits(option, value)) {
            throw new LoadException(
                "%s: got %s, want %s"
                    .formatted(member, JsonText.cut(value.toString()), option.type.wanted));
          } else if (value.equals(JsonValue.FALSE)) {
            changed.remove(option);
          } else if (!(value instanceof JsonArray more)) {
            changed.put(option, value);
          } else if (!more.isEmpty()) {
            List<String> all = new ArrayList<>(list(option));
            all.addAll(more.getValuesAs(JsonString::getString));
            changed.put(option, JsonText.array(all));
          }
        });
    JsonObjectBuilder all = JsonText.builder();
    changed.forEach((option, value) -> all.add(option.member(), value));
    return new LoadOptions(all.build(), inherited);
  }

  /** Adds options that the stream remembers. */
  public LoadOptions inheriting(JsonObject remembered) {
    return new LoadOptions(with(remembered).json, JsonText.merged(inherited, remembered));
  }

  /** Whether the stream has added the option, or somebody has said that there is no such column. */
  public boolean inherits(Option option) {
    return inherited.containsKey(option.member());
  }

  /** Whether the stream leaves out this item of {@code --leave-out}, so it cannot be misspelt. */
  public boolean mayLack(String leftOut) {
    return JsonText.texts(inherited, Option.LEAVE_OUT.member()).contains(leftOut);
  }

  /** The same for one option. The value is a boolean, a number, a string or a list of strings. */
  public LoadOptions with(Option option, @Nullable Object value) {
    return with(JsonText.builder().add(option.member(), JsonText.value(value)).build());
  }

  public LoadOptions without(Option... options) {
    JsonObjectBuilder patch = JsonText.builder();
    Stream.of(options).forEach(option -> patch.addNull(option.member()));
    return with(patch.build());
  }

  private static Option named(String member) {
    return Stream.of(Option.values())
        .filter(option -> option.member().equals(member))
        .findFirst()
        .orElseThrow(() -> new LoadException("option " + JsonText.shown(member) + ": unknown"));
  }

  private static boolean fits(Option option, JsonValue value) {
    return switch (option.type) {
      case FLAG -> value.equals(JsonValue.TRUE) || value.equals(JsonValue.FALSE);
      case TEXT -> value instanceof JsonString;
      case NUMBER -> value instanceof JsonNumber && value.toString().matches("-?[0-9]{1,18}");
      case LIST ->
          value instanceof JsonArray items && items.stream().allMatch(JsonString.class::isInstance);
    };
  }

  /** Whether any of them is given. */
  public boolean has(Option... options) {
    // This runs many times for each row, where a stream is too slow.
    for (Option option : options) {
      if (json.containsKey(option.member())) {
        return true;
      }
    }
    return false;
  }

  public @Nullable String text(Option option) {
    return json.get(option.member()) instanceof JsonString text ? text.getString() : null;
  }

  public long number(Option option, long otherwise) {
    return has(option) ? JsonText.number(json, option.member()) : otherwise;
  }

  public List<String> list(Option option) {
    return JsonText.texts(json, option.member());
  }

  /**
   * Whether the user has said that the input is a table. {@code --fill-down} does not say so beside
   * {@code --lines}, where it applies to JSON.
   */
  public boolean namesTable() {
    return EnumSet.range(CSV, SUMMARY_ROWS).stream()
        .anyMatch(option -> has(option) && !(option == FILL_DOWN && has(Option.LINES)));
  }

  /** Whether the user has said how some columns or members are written. */
  public boolean namesValues() {
    return EnumSet.range(Option.DECIMAL_COMMA, Option.VERBATIM).stream().anyMatch(this::has);
  }

  /** Whether the user has named a format that is no table. */
  public boolean namesOtherFormat() {
    return has(TEXT, ELEMENTS, RECORDS, CLOUDEVENTS);
  }

  /** Whether the entries bring their own identities, and need no sequence numbers. */
  public boolean hasIds() {
    return has(CLOUDEVENTS, ID_FIELD, ROW_IDS);
  }

  /** Whether rows that share the values of their id columns are told apart by their order. */
  public boolean numbersIds() {
    return has(ID_FIELD) && has(ROW_IDS);
  }

  /** Whether a row that shares its id can get another number than that of its position. */
  public boolean matchesByContent() {
    return numbersIds() && (replaces() || "add".equals(text(Option.UNMATCHED_ROWS)));
  }

  /** Whether equal rows are to be other events, although a row's id is a hash of its content. */
  public boolean separatesRowIds() {
    return "separate".equals(text(Option.OVERLAP)) && has(Option.ROW_IDS) && !has(Option.ID_FIELD);
  }

  /** Whether the file takes the place of an earlier one. */
  public boolean supersedes() {
    return has(Option.SUPERSEDE, Option.RELOAD);
  }

  /** Whether a row corrects the entry that has its id and other content. */
  public boolean replaces() {
    return has(REPLACE) || (supersedes() && hasIds());
  }

  /** Whether rows that were erased or voided are to be brought back. */
  public boolean restores() {
    return "restore".equals(text(REMOVED_ROWS));
  }

  /** Whether rows are also left out that only may have been erased or voided. */
  public boolean skipsUnclearRows() {
    return "skip-all".equals(text(REMOVED_ROWS));
  }

  public Charset encoding() {
    String name = text(ENCODING);
    try {
      return name == null ? UTF_8 : Charset.forName(name);
    } catch (IllegalArgumentException e) {
      throw new LoadException("--encoding: got " + name + ", want a name such as windows-1252");
    }
  }

  /** Returns these options, unless they clash or one has a wrong value. */
  public LoadOptions checked() {
    refuse(
        namesTable() && namesOtherFormat(),
        "--csv and its options cannot be combined with --text, --elements, --records or --cloudevents");
    refuse(
        has(CLOUDEVENTS) && has(TEXT, KEY, KEY_FIELD, ID_FIELD, ROW_IDS),
        "--cloudevents cannot be combined with --text, --key, --key-field, --id-field or --row-ids; an event has its own id, and partitionkey is its key");
    refuse(
        (namesValues() || has(Option.LEAVE_OUT)) && has(TEXT, CLOUDEVENTS),
        "--leave-out and the options for dates and numbers cannot be combined with --text or --cloudevents");
    refuse(has(ID_FIELD) && has(TEXT), "give either --id-field or --text");
    refuse(has(KEY_FIELD) && has(TEXT, KEY), "--key-field cannot be combined with --text or --key");
    refuse(has(ELEMENTS) && has(TEXT), "give either --elements or --text");
    refuse(
        has(RECORDS) && has(TEXT, ELEMENTS), "give only one of --records, --elements and --text");
    refuse(
        has(Option.LINES) && (namesTable() || has(TEXT, CLOUDEVENTS)),
        "--lines cannot be combined with --text, --cloudevents, or --csv and its options");
    refuse(has(FILL_WITHIN) && !has(FILL_DOWN), "--fill-within needs --fill-down");
    refuse(
        has(NEW_FILE) && has(SOURCE, UNCHECKED),
        "--new-file cannot be combined with --source or --unchecked");
    refuse(
        supersedes() && has(UNCHECKED),
        "--unchecked cannot be combined with --supersede or --reload");
    refuse(
        has(UNCHECKED) && (has(REPLACE) || restores()),
        "--unchecked cannot be combined with --replace or --removed-rows restore");
    refuse(number(BATCH, 1) < 1, "--batch: got " + number(BATCH, 1) + ", want 1 or more");
    refuse(
        number(HEADER_LINE, 1) < 1,
        "--header-line: got %s, want 1 or more; without a header, give only --columns"
            .formatted(number(HEADER_LINE, 1)));
    requireEither(SUMMARY_ROWS, "skip", "keep");
    requireEither(Option.HIDDEN_ROWS, "skip", "keep");
    if (!skipsUnclearRows()) {
      requireEither(REMOVED_ROWS, "skip", "restore");
    }
    requireEither(Option.OVERLAP, "same", "separate");
    requireEither(Option.MISSING, "keep", "void");
    refuse(
        has(Option.OVERLAP, Option.MISSING) && has(UNCHECKED, TEXT, CLOUDEVENTS),
        "--overlap and --missing cannot be combined with --unchecked, --text or --cloudevents");
    refuse(
        "void".equals(text(Option.MISSING))
            && ("separate".equals(text(Option.OVERLAP)) || has(Option.RELOAD)),
        "--missing void cannot be combined with --overlap separate or --reload");
    requireEither(Option.UNMATCHED_ROWS, "add", "replace");
    // This throws for an unknown encoding.
    var _ = encoding();
    try {
      for (Option option : List.of(SOURCE, KEY, REASON)) {
        EntryAttributes.check(option.flag(), text(option));
      }
    } catch (InvalidInputException e) {
      throw new LoadException(String.valueOf(e.getMessage()));
    }
    return this;
  }

  /** Also refuses options that need a column which neither the user nor the stream has named. */
  public LoadOptions requireColumns() {
    String missingKey = text(MISSING_KEY);
    refuse(
        missingKey != null && (!has(KEY_FIELD) || missingKey.isBlank()),
        "--missing-key needs a key, and --key-field");
    refuse(has(PLAIN_KEYS) && !has(KEY_FIELD), "--plain-keys needs --key-field");
    refuse(
        has(REPLACE) && !hasIds(),
        "--replace needs --id-field, which tells the entry that a row replaces. Without ids, name the earlier file with --supersede, or take it back with --undo");
    return checked();
  }

  private void requireEither(Option option, String one, String other) {
    String given = text(option);
    refuse(
        given != null && !given.equals(one) && !given.equals(other),
        "%s: got %s, want %s or %s".formatted(option.flag(), given, one, other));
  }

  private static void refuse(boolean wrong, String message) {
    if (wrong) {
      throw new LoadException(message);
    }
  }
}
