package io.parley.app.view.rows;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A byte string that can be compared and hashed, such as a term of the index, a hash or a {@link
 * Position}. Keys are ordered as unsigned bytes. It has nothing to do with an entry's key.
 */
public final class Key implements Comparable<Key> {
  private final byte[] bytes;

  /** Does not copy the bytes. */
  public Key(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Not a copy; do not change it. */
  public byte[] bytes() {
    return bytes;
  }

  public Key plus(Key suffix) {
    byte[] both = Arrays.copyOf(bytes, bytes.length + suffix.bytes.length);
    System.arraycopy(suffix.bytes, 0, both, bytes.length, suffix.bytes.length);
    return new Key(both);
  }

  /** The least key after this one. */
  public Key next() {
    return new Key(Arrays.copyOf(bytes, bytes.length + 1));
  }

  @Override
  public int compareTo(Key other) {
    return Arrays.compareUnsigned(bytes, other.bytes);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Key key && Arrays.equals(bytes, key.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(bytes);
  }
}
