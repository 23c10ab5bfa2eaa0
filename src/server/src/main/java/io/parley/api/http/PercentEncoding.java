package io.parley.api.http;

import io.parley.api.text.StrictText;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Percent-encoding in a path or a query (RFC 3986, sections 2.1, 3.3 and 3.4). */
public final class PercentEncoding {
  /** The characters that a path may hold unencoded, besides letters and digits. */
  private static final String PATH_SIGNS = "-._~!$&'()*+,;=:@/%";

  /** A query may also hold brackets: clients send them unencoded, and every server accepts them. */
  private static final String QUERY_SIGNS = PATH_SIGNS + "?[]";

  private PercentEncoding() {}

  public static boolean wellFormedPath(String path) {
    return wellFormed(path, PATH_SIGNS);
  }

  public static boolean wellFormedQuery(String query) {
    return wellFormed(query, QUERY_SIGNS);
  }

  /** Whether all characters that need encoding are encoded, as UTF-8. */
  private static boolean wellFormed(String text, String signs) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= 0x80 || !(Character.isLetterOrDigit(c) || signs.indexOf(c) >= 0)) {
        return false;
      }
    }
    return decoded(text).isPresent();
  }

  /** Decodes the text; empty if an escape is malformed or the bytes are not UTF-8. */
  public static Optional<String> decoded(String text) {
    byte[] bytes = new byte[text.length()];
    int length = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '%') {
        if (i + 2 >= text.length()) {
          return Optional.empty();
        }
        int high = Character.digit(text.charAt(i + 1), 16);
        int low = Character.digit(text.charAt(i + 2), 16);
        if (high < 0 || low < 0) {
          return Optional.empty();
        }
        bytes[length++] = (byte) (high << 4 | low);
        i += 2;
      } else {
        bytes[length++] = (byte) c;
      }
    }
    return StrictText.decode(bytes, 0, length, StandardCharsets.UTF_8);
  }
}
