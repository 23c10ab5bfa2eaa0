package io.parley.api.text;

import io.parley.text.Position;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first fault in a text that the parser has rejected. The parser's own positions are
 * imprecise, and its messages differ between servers.
 *
 * <p>A message shows at most one character of a value, because the value may be a password.
 */
final class JsonDiagnosis {
  private static final String VALUE = "a JSON value";
  private static final Pattern LITERAL =
      Pattern.compile("true|false|null|-?(0|[1-9][0-9]*+)(\\.[0-9]++)?([eE][+-]?[0-9]++)?");
  private static final Pattern WORD = Pattern.compile("[\\p{L}0-9_.+-]++");
  private static final Pattern ESCAPE = Pattern.compile("\\\\([\"\\\\/bfnrt]|u\\p{XDigit}{4})");

  /** Literals of JSON and of the languages that people print it from. */
  private static final Pattern KEYWORD =
      Pattern.compile("(?i)[+-]?(nan|inf|infinity)|true|false|null|none|nil|undefined");

  private final String text;
  private final int maxDepth;
  private int at;
  private @Nullable JsonFault fault;

  private JsonDiagnosis(String text, int maxDepth) {
    this.text = text;
    this.maxDepth = maxDepth;
  }

  static JsonFault of(String text, int maxDepth) {
    JsonDiagnosis diagnosis = new JsonDiagnosis(text, maxDepth);
    diagnosis.document();
    return diagnosis.fault != null
        ? diagnosis.fault
        : new JsonFault(new Position(1, 1), "a value beyond the parser's limits", "a smaller one");
  }

  private void document() {
    skipBlanks();
    if (at == text.length()) {
      fail("nothing", VALUE);
    } else if (value(0)) {
      skipBlanks();
      if (isAt("{[\"") || match(LITERAL).lookingAt()) {
        fail("a second value", "one; send several as application/x-ndjson, one per line");
      } else if (at < text.length()) {
        unexpected("nothing after the value");
      }
    }
  }

  /** Like the methods below, moves past valid text, or records a fault and returns false. */
  private boolean value(int depth) {
    skipBlanks();
    if (isAt("{[")) {
      return depth < maxDepth
          ? container(depth + 1)
          : fail("values nested deeper than " + maxDepth, "at most that");
    }
    if (isAt("\"")) {
      return string();
    }
    Matcher word = match(WORD);
    if (word.lookingAt() && LITERAL.matcher(word.group()).matches()) {
      at = word.end();
      return true;
    }
    return unexpected(VALUE);
  }

  private boolean container(int depth) {
    boolean object = text.charAt(at++) == '{';
    String close = object ? "}" : "]";
    Set<String> names = new HashSet<>();
    if (take(close)) {
      return true;
    }
    while ((!object || name(names)) && value(depth)) {
      if (!take(",")) {
        return take(close) || unexpected("',' or '" + close + "'");
      }
      int comma = at - 1;
      if (take(close)) {
        at = comma;
        return fail("a trailing comma", "none before '" + close + "'");
      }
    }
    return false;
  }

  private boolean name(Set<String> earlier) {
    int start = at;
    if (!isAt("\"")) {
      return unexpected("a name in double quotes");
    }
    if (!string()) {
      return false;
    }
    String name = unquoted(text.substring(start, at));
    if (!earlier.add(name)) {
      at = start;
      return fail("the name %s twice in one object".formatted(Quoted.of(name)), "it once");
    }
    return take(":") || unexpected("':'");
  }

  private static String unquoted(String string) {
    if (string.indexOf('\\') < 0) {
      return string.substring(1, string.length() - 1);
    }
    try (JsonParser parser = Json.PROVIDER.createParser(new StringReader(string))) {
      parser.next();
      return parser.getString();
    }
  }

  private boolean string() {
    int start = at++;
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c < ' ') {
        return fail(character() + " in a string", "it escaped, or a closing quote");
      } else if (c == '\\') {
        Matcher escape = match(ESCAPE);
        if (!escape.lookingAt()) {
          return fail("an invalid escape", "a backslash written as \\\\");
        }
        at = escape.end();
      } else {
        at++;
        if (c == '"') {
          return true;
        }
      }
    }
    at = start;
    return fail("an unclosed string", "a closing quote");
  }

  private boolean unexpected(String want) {
    return fail(found(), want);
  }

  private String found() {
    if (at == text.length()) {
      return "the end of the text";
    }
    if (text.startsWith("//", at) || text.startsWith("/*", at) || isAt("#")) {
      return "a comment";
    }
    Matcher word = match(WORD);
    if (!word.lookingAt()) {
      return character();
    }
    if (KEYWORD.matcher(word.group()).matches()) {
      return word.group();
    }
    if (isAt("0123456789+-.")) {
      return LITERAL.matcher(word.group()).matches() ? "a number" : "a malformed number";
    }
    return "unquoted text starting with " + character();
  }

  private String character() {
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

  private boolean fail(String got, String want) {
    fault = new JsonFault(Position.of(text, at), got, want);
    return false;
  }

  private boolean take(String character) {
    skipBlanks();
    boolean found = isAt(character);
    at += found ? 1 : 0;
    return found;
  }

  private void skipBlanks() {
    while (isAt(" \t\r\n")) {
      at++;
    }
  }

  private boolean isAt(String anyOf) {
    return at < text.length() && anyOf.indexOf(text.charAt(at)) >= 0;
  }

  private Matcher match(Pattern pattern) {
    return pattern.matcher(text).region(at, text.length());
  }
}
