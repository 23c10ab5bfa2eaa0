package io.parley.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/**
 * Decodes UTF-8 strictly.
 *
 * @since 1.0.0
 */
public final class Utf8 {
  /** The byte order mark, which many Windows programs put at the start of a file. */
  public static final String BOM = "\uFEFF";

  private Utf8() {}

  /** The text without a leading byte order mark. */
  public static String decode(byte[] bytes) throws EncodingException {
    return withoutBom(verbatim(bytes));
  }

  /** The text without the byte order marks at its start. */
  public static String withoutBom(String text) {
    int start = 0;
    while (text.startsWith(BOM, start)) {
      start++;
    }
    return text.substring(start);
  }

  /** Decodes any well-formed UTF-8, and removes nothing. */
  static String verbatim(byte[] bytes) throws EncodingException {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      return UTF_8.newDecoder().decode(in).toString();
    } catch (CharacterCodingException e) {
      String valid = new String(bytes, 0, in.position(), UTF_8);
      throw new EncodingException(
          Position.of(valid, valid.length())
              + ": got bytes that are not UTF-8, perhaps UTF-16 or Windows-1252; save the file as UTF-8");
    }
  }
}
