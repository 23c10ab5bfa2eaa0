package io.parley.app.load.option;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fault in a file, or a doubt about it. It may offer choices, which the page shows as buttons.
 *
 * @param line the number of the line, row or element; 0 if it concerns no single one
 * @param message the whole text, which also names the line
 * @param option the option that settles it, perhaps with a value that is none of the choices
 * @param code a stable name for programs; null if it has none
 * @param text the message without any option of the command; null if it has no code
 * @param rows the first rows that it is about, each with the members {@code line}, {@code file} and
 *     {@code stored}, as far as it has them
 */
public record Problem(
    long line,
    @Nullable String column,
    String message,
    @Nullable Option option,
    List<Choice> choices,
    @Nullable String code,
    @Nullable String text,
    List<JsonObject> rows) {
  public static final int MAX_ROWS = 10;

  /**
   * An answer. {@link LoadOptions#with(JsonObject)} applies its options. The totals are those after
   * a load with it, for each column in which the answers differ, if they are known.
   */
  public record Choice(String label, JsonObject options, @Nullable List<JsonObject> totals) {
    JsonObject json() {
      return JsonText.object("label", label, "options", options, "totals", totals);
    }
  }

  public static Problem of(String message) {
    return of(0, message);
  }

  public static Problem of(long line, String message) {
    return new Problem(line, null, message, null, List.of(), null, null, List.of());
  }

  /** The advice names the command's flags, so the {@link #text} goes without it. */
  public static Problem question(String code, String place, String text, String advice) {
    String whole = place.isEmpty() ? text : place + ": " + text;
    return of(numberOf(place), whole + ". " + advice).coded(code, whole);
  }

  /** A place is a text such as "line 3". */
  public static Problem at(String place, String reason) {
    return of(numberOf(place), place + ": " + reason);
  }

  /** Returns the number in a place such as "line 3"; 0 for an empty place. */
  public static long numberOf(String place) {
    return place.isEmpty() ? 0 : Long.parseLong(place.substring(place.indexOf(' ') + 1));
  }

  /** Names the column that it concerns. */
  public Problem in(String name) {
    return new Problem(line, name, message, option, choices, code, text, rows);
  }

  public Problem settledBy(Option answer) {
    return new Problem(line, column, message, answer, choices, code, text, rows);
  }

  /** Gives it a {@link #code}, and the {@link #text} that goes without the command's options. */
  public Problem coded(String name, String withoutOptions) {
    return new Problem(line, column, message, option, choices, name, withoutOptions, rows);
  }

  /** Adds a choice. The first one also gives the problem its option. */
  public Problem or(String label, Option answer, Object value) {
    return settledBy(option == null ? answer : option)
        .or(label, LoadOptions.NONE.with(answer, value).json());
  }

  /** Adds a choice that may set several options. */
  public Problem or(String label, JsonObject options) {
    return offering(
        Stream.concat(choices.stream(), Stream.of(new Choice(label, options, null))).toList());
  }

  public Problem offering(List<Choice> all) {
    return new Problem(line, column, message, option, all, code, text, rows);
  }

  /** Adds to its {@link #rows}, up to a limit that leaves room for two kinds of them. */
  public Problem showing(List<JsonObject> more) {
    List<JsonObject> all = Stream.concat(rows.stream(), more.stream()).limit(2 * MAX_ROWS).toList();
    return new Problem(line, column, message, option, choices, code, text, all);
  }

  /**
   * Returns a text that is equal for problems which differ only in their line and value. That is
   * the column with the option if there are both. Otherwise it is the message without quoted texts,
   * numbers, and whatever stands between "got" and "want".
   */
  public String kind() {
    return column != null && option != null
        ? column + option.flag()
        : message.replaceAll("\"(?:[^\"\\\\]++|\\\\.)*+\"|[0-9]+|(?<=got ).*(?=, want)", "")
            + column;
  }

  public JsonObject json() {
    List<JsonObject> answers = choices.stream().map(Choice::json).toList();
    return JsonText.object(
        "line", line > 0 ? line : null,
        "column", column,
        "message", message,
        "code", code,
        "text", text,
        "rows", rows.isEmpty() ? null : rows,
        "option", option == null ? null : option.member(),
        "choices", answers);
  }
}
