package io.parley.client.internal.json;

import io.parley.client.Codec;

/** A codec that can tell whether it will read back what it writes. */
public interface CheckingCodec<T> extends Codec<T> {
  /**
   * As {@link #encode}, for a value that this codec must read again. An event need not be one,
   * because it is often written for views or other programs.
   *
   * @throws IllegalArgumentException if the value would not come back as it is
   */
  byte[] encodeReadable(T value);

  /** Encodes a value that any codec must read again, with the check if that codec has one. */
  static <T> byte[] encodeReadable(T value, Codec<T> codec) {
    return codec instanceof CheckingCodec<T> checking
        ? checking.encodeReadable(value)
        : codec.encode(value);
  }
}
