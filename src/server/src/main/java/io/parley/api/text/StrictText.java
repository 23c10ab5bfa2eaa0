package io.parley.api.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Decodes text strictly: malformed bytes are refused, never replaced. */
public final class StrictText {
  private StrictText() {}

  public static Optional<String> decode(byte[] bytes) {
    return decode(bytes, 0, bytes.length, StandardCharsets.UTF_8);
  }

  public static Optional<String> decode(byte[] bytes, int from, int length, Charset charset) {
    // This is many times faster than a decoder, and marks each malformed byte with U+FFFD. Only if
    // that character occurs must a decoder tell whether it was really in the text.
    String lenient = new String(bytes, from, length, charset);
    if (lenient.indexOf(0xfffd) < 0) {
      return Optional.of(lenient);
    }
    try {
      return Optional.of(
          charset.newDecoder().decode(ByteBuffer.wrap(bytes, from, length)).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  /** The bytes of a text; empty if the charset cannot write it. UTF-8 has no lone surrogates. */
  public static Optional<byte[]> encode(String text, Charset charset) {
    if (!charset.canEncode()) {
      return Optional.empty();
    }
    byte[] bytes = text.getBytes(charset);
    // Reading it back is many times faster than asking an encoder.
    return new String(bytes, charset).equals(text) ? Optional.of(bytes) : Optional.empty();
  }
}
