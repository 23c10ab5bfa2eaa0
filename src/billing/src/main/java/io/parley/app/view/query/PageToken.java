package io.parley.app.view.query;

import io.parley.crdt.InvalidInputException;
import java.util.Base64;

/**
 * Encodes the opaque token of {@link ResultPage#next}, which a client sends back as {@code after}.
 */
public final class PageToken {
  private PageToken() {}

  public static String of(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  public static byte[] bytesOf(String token) {
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(token);
      // Every kind of token has a time or marker of eight bytes, and something more.
      if (bytes.length > Long.BYTES) {
        return bytes;
      }
    } catch (IllegalArgumentException e) {
      // A token that is not Base64 gets the same error as one that is too short.
    }
    throw wrong();
  }

  public static InvalidInputException wrong() {
    return new InvalidInputException(
        "after: got another text, want the next of an earlier page. Pass that page's \"next\" unchanged and with the same query, or leave after out to begin again");
  }
}
