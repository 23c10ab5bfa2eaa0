package io.parley.tlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads the first fields of a CBOR array that a hash covers. Fields beyond its end are absent. */
final class CborFields {
  private static final int UNSIGNED = 0;
  private static final int BYTES = 2;
  private static final int TEXT = 3;
  private static final int ARRAY = 4;
  private static final byte NULL = (byte) 0xF6;

  private final String what;
  private final ByteBuffer in;
  private long left;

  CborFields(String what, ByteBuffer in) {
    this.what = what;
    this.in = in;
    this.left = head(ARRAY);
  }

  long number() {
    return left-- > 0 ? head(UNSIGNED) : 0;
  }

  byte @Nullable [] bytes() {
    return string(BYTES);
  }

  @Nullable String text() {
    byte[] bytes = string(TEXT);
    return bytes == null ? null : new String(bytes, UTF_8);
  }

  <T> T required(@Nullable T value) {
    if (value == null) {
      throw malformed();
    }
    return value;
  }

  /** Reads the tag, which must be 1. */
  CborFields tagged() {
    if (number() != 1) {
      throw malformed();
    }
    return this;
  }

  private byte @Nullable [] string(int type) {
    if (left-- <= 0) {
      return null;
    }
    if (in.hasRemaining() && in.get(in.position()) == NULL) {
      next();
      return null;
    }
    long length = head(type);
    if (length < 0 || length > in.remaining()) {
      throw malformed();
    }
    byte[] bytes = new byte[(int) length];
    in.get(bytes);
    return bytes;
  }

  private long head(int type) {
    int head = next();
    int small = head & 0x1F;
    if (head >>> 5 != type || small > 27) {
      throw malformed();
    }
    if (small < 24) {
      return small;
    }
    long value = 0;
    for (int i = 0; i < 1 << (small - 24); i++) {
      value = value << 8 | next();
    }
    return value;
  }

  private int next() {
    if (!in.hasRemaining()) {
      throw malformed();
    }
    return in.get() & 0xFF;
  }

  IllegalArgumentException malformed() {
    return new IllegalArgumentException(what + ": malformed at byte " + in.position());
  }
}
