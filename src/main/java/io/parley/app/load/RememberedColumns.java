package io.parley.app.load;

import static io.parley.app.load.option.Option.ID_FIELD;
import static io.parley.app.load.option.Option.KEY_FIELD;
import static io.parley.app.load.option.Option.LEAVE_OUT;
import static io.parley.app.load.option.Option.MISSING_KEY;
import static io.parley.app.load.option.Option.PLAIN_KEYS;
import static io.parley.app.load.option.Option.ROW_IDS;

import io.parley.app.columns.StreamColumns;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.stream.Stream;

/** Reads and writes a stream's {@link StreamColumns}, and adds them to the options of a load. */
public final class RememberedColumns {
  /** The options of a group are given, remembered and replaced together. */
  private static final List<Option> ID = List.of(ID_FIELD, ROW_IDS);

  private static final List<Option> CUSTOMER = List.of(KEY_FIELD, MISSING_KEY, PLAIN_KEYS);

  private final Target target;
  private final String register;

  RememberedColumns(Target target, String stream) {
    this.target = target;
    this.register = StreamColumns.register(stream);
  }

  public JsonObject read() {
    return target.register(register).orElse(JsonValue.EMPTY_JSON_OBJECT);
  }

  /**
   * Sets what the options name, and returns all. An empty name says that there is no such column.
   * Columns to leave out join the earlier ones, unless one of the names is empty.
   */
  public JsonObject set(LoadOptions given) {
    LoadOptions before = LoadOptions.NONE.with(read());
    List<String> named = given.list(LEAVE_OUT);
    List<String> leftOut =
        named.contains("") ? named : before.with(LEAVE_OUT, named).list(LEAVE_OUT);
    LoadOptions after =
        group(given.has(ID_FIELD, ROW_IDS) ? given : before, ID)
            .with(group(given.has(KEY_FIELD) ? given : before, CUSTOMER).json())
            .with(LEAVE_OUT, leftOut.stream().filter(name -> !name.isEmpty()).distinct().toList());
    if (!after.equals(before)) {
      String put = JsonText.object("op", "put", "name", register, "json", after.json()) + "\n";
      var _ = target.retrying(() -> target.batch(put));
    }
    return after.json();
  }

  /**
   * Returns the options with which to open an input: the user's, and the stream's for what the user
   * has not said. An empty name keeps the stream's column from this one input.
   */
  public LoadOptions complete(LoadOptions given) {
    LoadOptions stored = given.has(Option.TEXT, Option.CLOUDEVENTS) ? LoadOptions.NONE : readable();
    LoadOptions added = group(stored, List.of(LEAVE_OUT));
    if (!given.has(ID_FIELD, ROW_IDS)) {
      added = added.with(group(stored, ID).json());
    }
    if (!given.has(KEY_FIELD, Option.KEY)) {
      added = added.with(group(stored, CUSTOMER).json());
    }
    LoadOptions all = given.inheriting(added.json());
    for (Option option : List.of(ID_FIELD, KEY_FIELD)) {
      all = "".equals(all.text(option)) ? all.with(option, null) : all;
    }
    List<String> leftOut = all.list(LEAVE_OUT).stream().distinct().toList();
    return all.with(LEAVE_OUT, null).with(LEAVE_OUT, leftOut);
  }

  /** Remembers the columns of a load that has succeeded. */
  void learn(LoadOptions options) {
    try {
      if (options.has(ID_FIELD, ROW_IDS, KEY_FIELD, LEAVE_OUT) && !options.has(Option.TEXT)) {
        var _ = set(options);
      }
    } catch (Target.Failure e) {
      // A pipe needs no right to registers (403), and a full node (507) has still stored the load.
      if (e.status != 403 && e.status != 507) {
        throw e;
      }
    }
  }

  private LoadOptions readable() {
    try {
      return LoadOptions.NONE.with(read());
    } catch (Target.Failure e) {
      if (e.status != 403) {
        throw e;
      }
      return LoadOptions.NONE;
    }
  }

  private static LoadOptions group(LoadOptions options, List<Option> group) {
    JsonObject json = options.json();
    return LoadOptions.NONE.with(
        JsonText.object(
            group.stream()
                .flatMap(option -> Stream.of(option.member(), json.get(option.member())))
                .toArray()));
  }
}
