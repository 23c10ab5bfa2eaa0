package io.parley.app.view.formula;

import io.parley.json.JsonTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Divides the text of a formula into tokens. */
final class Lexer {
  static final Set<String> KEYWORDS =
      Set.of(
          "and",
          "or",
          "not",
          "in",
          "between",
          "like",
          "ilike",
          "is",
          "null",
          "true",
          "false",
          "case",
          "when",
          "then",
          "else",
          "end",
          "distinct",
          "from");

  private static final int MAX_TEXT = 512;

  /** The first match wins, so a symbol must come before any shorter one with which it begins. */
  private static final List<String> SYMBOLS =
      List.of(
          "||", "<>", "!=", "<=", ">=", "<", ">", "=", "+", "-", "*", "/", "%", "(", ")", "[", "]",
          ",", ".");

  private static final Pattern NUMBER = Pattern.compile("[0-9]++(?:\\.[0-9]++)?+|\\.[0-9]++");
  static final Pattern WORD = Pattern.compile("[\\p{L}_][\\p{L}\\p{Nd}_]*+");

  /**
   * What to write in place of the symbols of other languages. In SQL, two minus signs begin a
   * comment.
   */
  private static final Map<String, String> MISTAKES =
      Map.of(
          "==",
          "=",
          "&&",
          "and",
          "--",
          "a space between two minus signs",
          "!",
          "not",
          "`",
          "double quotes around a name",
          "^",
          "a product such as a * a, because there are no powers");

  enum Kind {
    NUMBER,
    /** It was in single quotes. */
    TEXT,
    /** A keyword, or the name of a function or a value. */
    WORD,
    /** A name that was in double quotes. */
    NAME,
    SYMBOL,
    END
  }

  /**
   * @param text without quotes
   * @param at the index of its first character
   * @param end the index after its last
   */
  record Token(Kind kind, String text, int at, int end) {
    /** Whether it is this symbol or keyword. */
    boolean is(String wanted) {
      return (kind == Kind.SYMBOL || kind == Kind.WORD) && lowerAscii(text).equals(wanted);
    }

    boolean isKeyword() {
      return kind == Kind.WORD && KEYWORDS.contains(lowerAscii(text));
    }

    /** Whether this is a name without quotes. */
    boolean isName() {
      return kind == Kind.WORD && !isKeyword();
    }

    boolean isIndex() {
      return kind == Kind.NUMBER && text.matches("0|[1-9][0-9]*");
    }

    String shown() {
      return kind == Kind.END ? "the end" : JsonTree.shown(text);
    }
  }

  private Lexer() {}

  static boolean needsQuotes(String name) {
    return !WORD.matcher(name).matches() || KEYWORDS.contains(lowerAscii(name));
  }

  /** The last token is the end. */
  static List<Token> tokens(String formula) {
    List<Token> tokens = new ArrayList<>();
    for (int at = 0; at < formula.length(); ) {
      if (" \t\r\n".indexOf(formula.charAt(at)) >= 0) {
        at++;
      } else {
        Token token = next(formula, at);
        tokens.add(token);
        at = token.end();
      }
    }
    tokens.add(new Token(Kind.END, "", formula.length(), formula.length()));
    return tokens;
  }

  private static Token next(String formula, int at) {
    char first = formula.charAt(at);
    if (first == '\'' || first == '"') {
      return quoted(formula, at, first);
    }
    Matcher matcher = NUMBER.matcher(formula).region(at, formula.length());
    if (matcher.lookingAt()) {
      int end = matcher.end();
      // Otherwise 1e3 would be taken for a number and a name.
      if (matcher.usePattern(WORD).region(end, formula.length()).lookingAt()) {
        throw new FormulaException(
            at,
            "got %s, want a number without an exponent, or a name in double quotes"
                .formatted(JsonTree.shown(formula.substring(at, matcher.end()))));
      }
      return new Token(Kind.NUMBER, formula.substring(at, end), at, end);
    }
    if (matcher.usePattern(WORD).region(at, formula.length()).lookingAt()) {
      return new Token(Kind.WORD, matcher.group(), at, matcher.end());
    }
    for (Map.Entry<String, String> mistake : MISTAKES.entrySet()) {
      if (formula.startsWith(mistake.getKey(), at) && !formula.startsWith("!=", at)) {
        throw new FormulaException(
            at, "got \"%s\", want %s".formatted(mistake.getKey(), mistake.getValue()));
      }
    }
    for (String symbol : SYMBOLS) {
      if (formula.startsWith(symbol, at)) {
        return new Token(Kind.SYMBOL, symbol, at, at + symbol.length());
      }
    }
    throw new FormulaException(
        at,
        "got the character %s, want it only in a 'text' or a \"name\", with straight quotes"
            .formatted(JsonTree.shown(Character.toString(formula.codePointAt(at)))));
  }

  private static Token quoted(String formula, int at, char quote) {
    StringBuilder text = new StringBuilder();
    for (int from = at + 1; ; ) {
      int end = formula.indexOf(quote, from);
      if (end < 0) {
        throw new FormulaException(at, "this quote is not closed");
      }
      text.append(formula, from, end);
      if (text.codePointCount(0, text.length()) > MAX_TEXT) {
        throw new FormulaException(
            at, "got more than %s characters in quotes, want fewer".formatted(MAX_TEXT));
      }
      if (end + 1 == formula.length() || formula.charAt(end + 1) != quote) {
        return new Token(quote == '"' ? Kind.NAME : Kind.TEXT, text.toString(), at, end + 1);
      }
      // A doubled quote stands for the quote itself.
      text.append(quote);
      from = end + 2;
    }
  }

  /**
   * Lowers only a text that is all ASCII. Some other letters, such as the Kelvin sign, have an
   * ASCII lower case, and must not become keywords.
   */
  static String lowerAscii(String text) {
    return text.chars().allMatch(one -> one < 0x80) ? text.toLowerCase(Locale.ROOT) : text;
  }
}
