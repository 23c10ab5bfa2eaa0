package io.parley.replica;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.stream.Patterns;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Selects streams by name. A name consists of tokens between dots. In a pattern, {@code *} matches
 * one token, and a final {@code **} matches one or more.
 */
public record StreamPattern(String text) {
  /** The length limit of names and patterns. */
  public static final int MAX_CHARS = 128;

  private static final String TOKEN = "[A-Za-z0-9_-]+";
  private static final Pattern PATTERN =
      Pattern.compile("((" + TOKEN + "|\\*)\\.)*(" + TOKEN + "|\\*\\*?)");

  /** Refuses an invalid pattern with an {@link InvalidInputException}. */
  public StreamPattern {
    require(text, PATTERN.asMatchPredicate(), "; * for one token, or a final ** for the rest");
  }

  /** Returns a valid stream name, and refuses others with an {@link InvalidInputException}. */
  public static String requireName(String name) {
    require(name, StreamPattern::isName, ", such as orders.berlin");
    return name;
  }

  /** A loop and not a regular expression, because every append calls this. */
  private static boolean isName(String text) {
    char before = '.';
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
      boolean ofToken = letter || (c >= '0' && c <= '9') || c == '_' || c == '-';
      if (!ofToken && (c != '.' || before == '.')) {
        return false;
      }
      before = c;
    }
    return before != '.';
  }

  private static void require(String text, Predicate<String> form, String hint) {
    Checks.present("stream", text);
    Checks.text("stream", text, MAX_CHARS);
    if (!form.test(text)) {
      throw new InvalidInputException(
          "stream: got \"" + text + "\", want tokens of A-Z a-z 0-9 _ - between dots" + hint);
    }
  }

  /** Whether it selects the stream with this valid name. */
  public boolean matches(String stream) {
    return Patterns.covers(text, stream);
  }

  @Override
  public String toString() {
    return text;
  }
}
