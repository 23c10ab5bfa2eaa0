package io.parley.api.text;

import io.parley.text.Position;
import jakarta.json.stream.JsonParser.Event;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Says what stands where the parser has stopped. The parser's own messages give character codes,
 * and differ between servers.
 *
 * <p>A message shows at most one character of a value, because the value may be a password.
 */
record JsonDiagnosis(String text) {
  private static final String VALUE = "a JSON value";
  private static final Pattern WORD = Pattern.compile("[\\p{L}0-9_.+-]++");

  /** A string up to its closing quote, or up to its fault. */
  private static final Pattern STRING =
      Pattern.compile("\"(?:[^\"\\\\\\x00-\\x1f]++|\\\\[\"\\\\/bfnrt]|\\\\u\\p{XDigit}{4})*+");

  /** Literals of JSON and of the languages that people print it from. */
  private static final Pattern KEYWORD =
      Pattern.compile("(?i)[+-]?(nan|inf|infinity)|true|false|null|none|nil|undefined");

  /**
   * The fault after the last event that the parser has accepted.
   *
   * @param last null if there was none
   * @param end of that event's text
   * @param open the start of the innermost open object or array; null outside all
   */
  JsonFault after(@Nullable Event last, long end, @Nullable Event open) {
    int at = afterBlanks(end);
    if (last == null) {
      return at == text.length() ? fault(at, "nothing", VALUE) : inValue(at, VALUE);
    }
    if (last == Event.KEY_NAME) {
      return isAt(at, ":") ? inValue(afterBlanks(at + 1L), VALUE) : unexpected(at, "':'");
    }
    if (last == Event.VALUE_NUMBER && at == end && at > 0 && isAt(at, "0123456789")) {
      return fault(at - 1, "a malformed number", VALUE);
    }
    if (open == null) {
      return isAt(at, "{[\"-0123456789")
          ? fault(at, "a second value", "one; send several as application/x-ndjson, one per line")
          : unexpected(at, "nothing after the value");
    }
    String close = open == Event.START_OBJECT ? "}" : "]";
    String item = open == Event.START_OBJECT ? "a name in double quotes" : VALUE;
    if (last == open) {
      return inValue(at, item);
    }
    if (!isAt(at, ",")) {
      return unexpected(at, "',' or '" + close + "'");
    }
    int next = afterBlanks(at + 1L);
    return isAt(next, close)
        ? fault(at, "a trailing comma", "none before '" + close + "'")
        : inValue(next, item);
  }

  /** A fault of the name or value that follows this end of an event. */
  JsonFault ofNext(long end, String got, String want) {
    int at = afterBlanks(end);
    return fault(isAt(at, ",:") ? afterBlanks(at + 1L) : at, got, want);
  }

  private JsonFault inValue(int at, String want) {
    Matcher string = STRING.matcher(text).region(at, text.length());
    if (!string.lookingAt()) {
      return unexpected(at, want);
    }
    int stop = string.end();
    if (stop == text.length()) {
      return fault(at, "an unclosed string", "a closing quote");
    }
    return switch (text.charAt(stop)) {
      case '"' -> fault(at, "a value beyond the parser's limits", "a smaller one");
      case '\\' -> fault(stop, "an invalid escape", "a backslash written as \\\\");
      default -> fault(stop, character(stop) + " in a string", "it escaped, or a closing quote");
    };
  }

  private JsonFault unexpected(int at, String want) {
    return fault(at, found(at), want);
  }

  private String found(int at) {
    if (at == text.length()) {
      return "the end of the text";
    }
    if (text.startsWith("//", at) || text.startsWith("/*", at) || isAt(at, "#")) {
      return "a comment";
    }
    Matcher word = WORD.matcher(text).region(at, text.length());
    if (!word.lookingAt()) {
      return character(at);
    }
    if (KEYWORD.matcher(word.group()).matches()) {
      return word.group();
    }
    return isAt(at, "0123456789+-.")
        ? "a malformed or misplaced number"
        : "unquoted text starting with " + character(at);
  }

  private String character(int at) {
    int c = text.codePointAt(at);
    return switch (c) {
      case '"' -> "a string";
      case '\'' -> "a single quote";
      case '“', '”', '„', '‘', '’' -> "a curly quote";
      case '\n', '\r' -> "a line break";
      case '\t' -> "a tab";
      case 0xa0 -> "a no-break space";
      case 0xfeff -> "a byte order mark";
      default ->
          (c > ' ' && c <= '~') || Character.isLetter(c)
              ? "'%c'".formatted(c)
              : "U+%04X".formatted(c);
    };
  }

  private JsonFault fault(int at, String got, String want) {
    return new JsonFault(Position.of(text, at), got, want);
  }

  /** The parser's offset overshoots at the end of the text. */
  private int afterBlanks(long offset) {
    int at = (int) Math.max(0, Math.min(offset, text.length()));
    while (isAt(at, " \t\r\n")) {
      at++;
    }
    return at;
  }

  private boolean isAt(int at, String anyOf) {
    return at < text.length() && anyOf.indexOf(text.charAt(at)) >= 0;
  }
}
