package io.parley.tlog;

import io.parley.merkle.Hash;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads the values that the text formats share. Each has exactly one valid spelling. */
final class Syntax {
  private static final int MAX_QUOTED = 100;
  private static final Pattern KEY_NAME = Pattern.compile("[^+\\p{Z}\\p{Cc}\\p{Cs}]+");

  /** Includes the no-break spaces of web pages, and the byte order marks of joined files. */
  private static final Pattern BLANKS = Pattern.compile("[\\h\\uFEFF]+");

  private Syntax() {}

  static IllegalArgumentException invalid(String field, String got, String want) {
    return new IllegalArgumentException(
        "%s: got \"%s\", want %s".formatted(field, shown(got), want));
  }

  /** Makes unverified text short, and safe for a terminal. */
  static String shown(String text) {
    String start = text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text;
    return start.replaceAll("[\\p{C}\\v]", "?");
  }

  /** Names the part that was being read in any syntax error. */
  static <T> T within(String part, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(part + ": " + e.getMessage(), e);
    }
  }

  static long number(String field, String text) {
    if (!text.matches("0|[1-9][0-9]{0,18}") || Long.parseUnsignedLong(text) < 0) {
      throw invalid(field, text, "a decimal number below 2^63 without leading zeros");
    }
    return Long.parseLong(text);
  }

  static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  static byte[] bytes(String field, String text) {
    try {
      byte[] bytes = Base64.getDecoder().decode(text);
      if (base64(bytes).equals(text)) {
        return bytes;
      }
    } catch (IllegalArgumentException e) {
      // Reported below, with the field's name.
    }
    throw invalid(field, text, "base64 with padding");
  }

  static Hash hash(String field, String text) {
    byte[] bytes = bytes(field, text);
    if (bytes.length != Hash.SIZE) {
      throw invalid(field, text, "32 bytes in base64");
    }
    return Hash.of(bytes);
  }

  static void keyName(String name) {
    if (!KEY_NAME.matcher(name).matches()) {
      throw invalid("key name", name, "one without spaces or +");
    }
  }

  /** The trimmed lines of a user's file, with any line ending, and one space between words. */
  static List<String> lines(String file) {
    return file.lines().map(line -> BLANKS.matcher(line).replaceAll(" ").strip()).toList();
  }
}
