package io.parley.cli.remote;

import io.parley.crdt.Origin;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names an entry by its place in a log. Its text is {@code ORIGIN/SEQUENCE}. */
public record EntryName(Origin origin, long sequence) {
  private static final Pattern PARTS = Pattern.compile("([^/\\s]+)(?:/|\\s+)([0-9]{1,18})");

  /** The text for an item of the API, which may lack a sequence. Then it is empty. */
  public static String textOf(Fields entry) {
    return entry.has("sequence") ? entry.text("origin") + "/" + entry.text("sequence") : "";
  }

  /**
   * Reads origin and sequence, with a slash or blanks between them, or from a JSON object.
   *
   * @throws IllegalArgumentException if the text does not name one entry
   */
  public static EntryName parse(String text) {
    String given = text.strip();
    Matcher parts = PARTS.matcher(Fields.parse(given).map(EntryName::textOf).orElse(given));
    if (parts.matches()) {
      return new EntryName(Origin.parse(parts.group(1)), Long.parseLong(parts.group(2)));
    }
    throw new IllegalArgumentException(
        "got %s, want ORIGIN/SEQUENCE, or one entry as JSON with origin and sequence"
            .formatted(
                given.contains("\n")
                    ? "several lines (choose one with -n 1)"
                    : "\"%.100s\"".formatted(given)));
  }

  @Override
  public String toString() {
    return origin + "/" + sequence;
  }
}
