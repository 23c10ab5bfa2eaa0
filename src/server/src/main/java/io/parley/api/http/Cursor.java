package io.parley.api.http;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.api.text.StrictText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * A position in a list as opaque text: base64url of the list's letter and the key of the last item.
 */
public final class Cursor {
  /**
   * The length limit of a cursor. The longest key, a name of 200 characters, fits well within it
   * after encoding.
   */
  private static final int MAX_CHARS = 4096;

  private Cursor() {}

  public static String encode(char list, String key) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString((list + key).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * The key in a cursor of this list.
   *
   * @throws RequestException if {@code text} is not a cursor of this list
   */
  public static String decode(char list, String text) {
    byte[] bytes = bytes(text, MAX_CHARS);
    String key = StrictText.decode(bytes).orElseThrow(() -> notOne(text));
    // Encoding the key again refuses other spellings of the same bytes, such as padded base64.
    if (key.isEmpty() || key.charAt(0) != list || !encode(list, key.substring(1)).equals(text)) {
      throw notOne(text);
    }
    return key.substring(1);
  }

  /**
   * Decodes a cursor of a list with numeric keys.
   *
   * @param text the cursor; if null, the result is {@code none}
   */
  public static long number(char list, @Nullable String text, long none) {
    if (text == null) {
      return none;
    }
    String key = decode(list, text);
    if (!key.matches("[0-9]{1,18}")) {
      throw notOne(text);
    }
    return Long.parseLong(key);
  }

  public static byte[] bytes(String text, int maxChars) {
    if (text.isEmpty() || text.length() > maxChars) {
      throw notOne(text);
    }
    try {
      return Base64.getUrlDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw notOne(text);
    }
  }

  public static RequestException notOne(String text) {
    return RequestException.invalid(
        "after: got %s, want what an earlier page of this list or feed gave as next"
            .formatted(Quoted.of(text)));
  }
}
