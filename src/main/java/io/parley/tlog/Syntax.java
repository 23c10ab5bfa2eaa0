package io.parley.tlog;

import io.parley.merkle.Hash;
import java.util.Base64;

/** Reads the values that the text formats share. Each has exactly one valid spelling. */
final class Syntax {
  private static final int MAX_QUOTED = 80;

  private Syntax() {}

  static IllegalArgumentException invalid(String field, String got, String want) {
    String shown = got.length() > MAX_QUOTED ? got.substring(0, MAX_QUOTED) + "..." : got;
    return new IllegalArgumentException(
        "%s: got \"%s\", want %s".formatted(field, shown.replaceAll("\\p{C}", "?"), want));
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
    if (!name.matches("[^+\\p{Z}\\p{Cc}\\p{Cs}]+")) {
      throw invalid("key name", name, "one without spaces or +");
    }
  }

  /** Undoes what editors and mail programs add: a byte order mark and CR LF. */
  static String file(String text) {
    return (text.startsWith("\uFEFF") ? text.substring(1) : text).replace("\r\n", "\n");
  }
}
