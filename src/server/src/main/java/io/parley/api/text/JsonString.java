package io.parley.api.text;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Encodes text as a JSON string (RFC 8259, section 7) in UTF-8. Needs at most six bytes per char.
 * The library's encoder allocates hundreds for a control character.
 */
public final class JsonString {
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  private JsonString() {}

  public static byte[] of(String text) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(text.length() + text.length() / 8 + 2);
    out.write('"');
    int unwritten = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isPlain(text, i)) {
        continue;
      }
      // A whole surrogate pair needs no escape. A lone surrogate does, because UTF-8 cannot hold
      // it.
      if (Character.isHighSurrogate(c)
          && i + 1 < text.length()
          && Character.isLowSurrogate(text.charAt(i + 1))) {
        i++;
        continue;
      }
      out.writeBytes(text.substring(unwritten, i).getBytes(StandardCharsets.UTF_8));
      escape(out, c);
      unwritten = i + 1;
    }
    out.writeBytes(text.substring(unwritten).getBytes(StandardCharsets.UTF_8));
    out.write('"');
    return out.toByteArray();
  }

  /** Whether the text is certain to need no escape. */
  public static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (!isPlain(text, i)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isPlain(String text, int at) {
    char c = text.charAt(at);
    return c >= ' ' && c != '"' && c != '\\' && !Character.isSurrogate(c);
  }

  private static void escape(ByteArrayOutputStream out, char c) {
    out.write('\\');
    if (c == '"' || c == '\\') {
      out.write(c);
    } else if (c == '\n') {
      out.write('n');
    } else {
      out.write('u');
      for (int shift = 12; shift >= 0; shift -= 4) {
        out.write(HEX[c >> shift & 0xf]);
      }
    }
  }
}
