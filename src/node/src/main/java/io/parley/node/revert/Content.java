package io.parley.node.revert;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One value without its writer and time, so that a value equals its reverted copy.
 *
 * @param number of a counter or maximum
 * @param mediaType of a register or a map's entry
 * @param expires in microseconds since the epoch; 0: never
 */
public record Content(
    @Nullable BigInteger number, @Nullable String mediaType, ByteBuffer bytes, long expires) {
  private static final byte[] NONE = {};

  static Content of(BigInteger number) {
    return new Content(number, null, ByteBuffer.wrap(NONE), 0);
  }

  static Content of(@Nullable String mediaType, byte @Nullable [] bytes, long expires) {
    return new Content(null, mediaType, ByteBuffer.wrap(bytes == null ? NONE : bytes), expires);
  }

  /** A copy of the bytes. */
  public byte[] toBytes() {
    byte[] copy = new byte[bytes.remaining()];
    bytes.duplicate().get(copy);
    return copy;
  }

  boolean isExpired(long now) {
    return expires != 0 && expires <= now;
  }
}
