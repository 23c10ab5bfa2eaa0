package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.text.TextFile;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the format of an input from its name or its first characters. */
public final class Sniffer {
  private static final Pattern CSV_NAME = Pattern.compile("(?is).*\\.[ct]sv(\\.[0-9]+)?(\\.gz)?");
  private static final Pattern JSON_NAME = Pattern.compile("(?is).*\\.(nd)?jsonl?(\\.gz)?");

  /** Matches the start of an object, perhaps within arrays, up to the quote of its first name. */
  private static final Pattern JSON_START = Pattern.compile("[\\ufeff\\s\\[]*+\\{\\s*+(\"|$)");

  /** Matches a first line that has an opening bracket, alone or followed by an object. */
  private static final Pattern ARRAY_LINE =
      Pattern.compile("[\\ufeff\\s]*+\\[[ \\t]*+(\\{[^\\r\\n]*+)?[\\r\\n]");

  /** So many JSON values make a file JSON Lines, whatever its name. */
  private static final int JSON_LINES = 32;

  private Sniffer() {}

  static boolean isCsv(String name) {
    return CSV_NAME.matcher(name).matches();
  }

  /** Whether the name is that of a CSV or JSON file. */
  public static boolean isText(String name) {
    return isCsv(name) || JSON_NAME.matcher(name).matches();
  }

  static boolean isJson(String name, String start) {
    return JSON_NAME.matcher(name).matches() || JSON_START.matcher(start).lookingAt();
  }

  /**
   * Whether the first line opens an array and does not close it. An array on one line stays one
   * entry, because stored hashes depend on that.
   */
  static boolean isIndentedArray(String start) {
    Matcher line = ARRAY_LINE.matcher(start);
    return line.lookingAt() && !line.group().strip().endsWith("]");
  }

  /** Whether a text has lines, and the first ones are all JSON values. */
  static boolean isJsonLines(TextReader text) throws IOException {
    Splitter lines = new LineSplitter(text);
    int count = 0;
    try {
      for (String line; count < JSON_LINES && (line = lines.next()) != null; count++) {
        if (JsonValues.parse(TextFile.trim(line)) == null) {
          return false;
        }
      }
      return count > 0;
    } catch (BadLineException e) {
      return false;
    }
  }
}
