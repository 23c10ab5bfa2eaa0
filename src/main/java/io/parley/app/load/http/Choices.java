package io.parley.app.load.http;

import io.parley.app.load.Target;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;

/** The options of a stream's latest upload, which are proposed for its next one. */
final class Choices {
  /**
   * These options answer a question about one file, so they are not remembered for the next one.
   */
  private static final List<Option> FOR_ONE_FILE =
      List.of(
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
          Option.UNCHECKED);

  private final Target target;
  private final String register;

  Choices(Target target, String stream) {
    this.target = target;
    this.register = "append/" + stream + "/options";
  }

  JsonObject read() {
    return target.register(register).orElse(JsonValue.EMPTY_JSON_OBJECT);
  }

  void remember(LoadOptions options) {
    LoadOptions lasting = options;
    for (Option option : FOR_ONE_FILE) {
      lasting = lasting.with(option, null);
    }
    try {
      if (!lasting.json().equals(read())) {
        var _ =
            target.batch(
                JsonText.object("op", "put", "name", register, "json", lasting.json()) + "\n");
      }
    } catch (Target.Failure e) {
      // An unchecked load needs no right to registers, and a full node has still stored the load.
      if (e.status != 403 && e.status != 507) {
        throw e;
      }
    }
  }
}
