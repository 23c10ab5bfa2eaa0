package io.parley.app.load.http;

import io.parley.app.load.Target;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.Set;

/** The options of a stream's latest upload, which are proposed for its next one. */
record Choices(Target target, String stream) {
  /** These answer a question about one file, or the stream remembers them with its columns. */
  private static final Option[] NOT_KEPT = {
    Option.ID_FIELD,
    Option.ROW_IDS,
    Option.KEY_FIELD,
    Option.MISSING_KEY,
    Option.PLAIN_KEYS,
    Option.LEAVE_OUT,
    Option.REPLACE,
    Option.SUPERSEDE,
    Option.RELOAD,
    Option.REASON,
    Option.REMOVED_ROWS,
    Option.NEW_FILE,
    Option.OVERLAP,
    Option.MISSING,
    Option.UNMATCHED_ROWS,
    Option.FORCE,
    Option.SOURCE,
    Option.UNCHECKED
  };

  private String register() {
    return "append/" + stream + "/options";
  }

  JsonObject read() {
    return target.register(register()).orElse(JsonValue.EMPTY_JSON_OBJECT);
  }

  void remember(LoadOptions options) {
    JsonObject json = options.without(NOT_KEPT).json();
    // An unchecked load needs no right to registers, and a full node has still stored the load.
    var _ =
        Target.Failure.ignoring(
            Set.of(403, 507), () -> json.equals(read()) ? json : target.put(register(), json));
  }
}
