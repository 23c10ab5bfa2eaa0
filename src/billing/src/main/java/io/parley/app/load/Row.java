package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Line;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A line of the input on its way to the node, with what the node has answered about it. {@link
 * RowCorrections#lookUp} fills in the answers.
 */
final class Row {
  final Line line;

  /** The JSON members that name its entry in a correction; empty if it is not to be looked up. */
  String event;

  /** Its line in a batch, or its CloudEvent. It is empty if an earlier run has appended it. */
  final String request;

  /** Where the input stands once the row is stored. */
  final Bookmark end;

  Standing standing;

  /** The place of its event's first entry. It is empty if the node has none, or it has expired. */
  JsonObject entry = JsonValue.EMPTY_JSON_OBJECT;

  /** Why the node would refuse to correct its entry. */
  String obstacle = "";

  /** Why it is left out, unless that is because its own entry was erased or voided. */
  String doubt = "";

  /** Whether a view would not count it under its id, although the log would take it. */
  boolean uncountable;

  /** The values of its entry, if they are known to differ. */
  Map<?, ?> stored = Map.of();

  boolean hasOtherTime;

  /** Whether a {@link Plan} has seen its entry. */
  boolean matched;

  /** Whether {@link RowMatching} has given it another number than that of its position. */
  boolean renumbered;

  /** Whether an entry that was never corrected has its id and other content. */
  boolean differsFromOriginal;

  /** Whether a person has replaced its entry, and no load has done so since. */
  boolean correctedByHand;

  /** Whether it equals what was loaded before a person's correction, which therefore stays. */
  boolean unchangedSinceLoad;

  /**
   * Whether {@link BatchSender} has counted it in the report. A settled row is neither counted nor
   * corrected again.
   */
  boolean settled;

  /** See {@link SkippedRows#providers}; null unless it is {@link #skip skipped}. */
  @Nullable Map<String, Long> providers;

  Row(Line line, String event, String request, Bookmark end, Standing standing) {
    this.line = line;
    this.event = event;
    this.request = request;
    this.end = end;
    this.standing = standing;
  }

  /** Keeps it from being looked up or appended, because another file has an equal row. */
  void skip(Standing found, Map<String, Long> sources) {
    standing = found;
    providers = sources;
    event = "";
  }

  /**
   * Overrules the node, which compares bytes. The exporter has changed nothing if the row has the
   * values that were loaded, so a person's correction stays.
   *
   * @param needsNoChange whether an entry that nobody has corrected may stay as it is
   */
  void compareCells(boolean sameValues, boolean needsNoChange) {
    if (correctedByHand && sameValues) {
      standing = Standing.CORRECTED;
      unchangedSinceLoad = true;
    } else if (!correctedByHand && needsNoChange) {
      standing = Standing.KNOWN;
      differsFromOriginal = false;
    }
  }

  /** A row that is never stored, and only asks the node about the line's id and content. */
  static Row question(Line line) {
    String event = BatchSender.OWN + "\"id\":" + JsonText.quote(String.valueOf(line.id()));
    // The request is never sent. It only must not be empty, which would mean "appended already".
    return new Row(line, event, "?", Bookmark.START, Standing.UNCERTAIN);
  }

  /** Why it is not stored, if the stream has its id with other content. */
  Problem changed(LoadOptions options) {
    if (!obstacle.isEmpty()) {
      return Problem.at(
          line.place(),
          "the stream has the id %s with other content. That entry cannot be replaced: %s"
              .formatted(JsonText.shown(String.valueOf(line.id())), obstacle));
    }
    Problem problem =
        Problem.question(
                "rows-changed",
                line.place(),
                "the stream has the id %s with other content%s"
                    .formatted(
                        JsonText.shown(String.valueOf(line.id())),
                        correctedByHand ? ", which somebody has corrected" : ""),
                "If this row corrects that entry, add --replace. If it is another event, add --unmatched-rows add")
            .or("Replace the entries of changed rows", Option.REPLACE, true)
            .showing(List.of(RowSet.shown(line, stored)));
    // Rows may share a numbered id, and a till may number its receipts from 1 again each year.
    return options.numbersIds() || hasOtherTime
        ? problem.or("They are other events with the same ids", Option.UNMATCHED_ROWS, "add")
        : problem;
  }

  /** Why it is left out, if its entry was erased or voided, or may have been. */
  Problem removed() {
    String cause = standing == Standing.ERASED ? "erased" : "voided";
    // A job that always skips removed rows must not lose a row that only may be one.
    String skip = doubt.isEmpty() ? "skip" : "skip-all";
    Problem problem =
        Problem.question(
                uncountable ? "rows-uncountable" : "rows-" + cause,
                line.place(),
                doubt.isEmpty() ? "its entry was " + cause : doubt,
                "To leave such rows out, add --removed-rows %s. To store them, ".formatted(skip)
                    + (uncountable
                        ? "name other columns with --id-field, or give --id-field ''"
                        : "add --removed-rows restore"))
            .or("Leave such rows out", Option.REMOVED_ROWS, skip)
            .showing(List.of(RowSet.shown(line, Map.of())));
    return uncountable
        ? problem.or(
            "Load the file without these ids",
            JsonText.object("idField", "", "rowIds", false, "replace", false))
        : problem.or("Store them again", Option.REMOVED_ROWS, "restore");
  }

  /** Whether an earlier run has appended this line. */
  boolean wasAppended() {
    return request.isEmpty();
  }

  boolean needsAppending() {
    return standing == Standing.NEW || standing == Standing.UNCERTAIN;
  }
}
