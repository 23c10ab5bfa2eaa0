package io.parley.api.text;

/** Bad input as it appears in a message: in quotes, and never longer than a line of a log. */
public final class Quoted {
  private static final int MAX_CHARS = 100;

  private Quoted() {}

  public static String of(String text) {
    if (text == null) {
      return "none";
    }
    int characters = text.codePointCount(0, text.length());
    return characters <= MAX_CHARS
        ? '"' + text + '"'
        : '"'
            + text.substring(0, text.offsetByCodePoints(0, MAX_CHARS))
            + "…\" ("
            + characters
            + " characters)";
  }
}
