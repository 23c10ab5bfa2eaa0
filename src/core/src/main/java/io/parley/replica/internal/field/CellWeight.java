package io.parley.replica.internal.field;

import io.parley.replica.FieldWriter;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Computes a cell's weight, an upper bound of its size in bytes, by adding up its fields without
 * encoding them.
 */
public final class CellWeight implements FieldWriter {
  /** Bytes for the stamp, a row and an object. */
  private static final int OVERHEAD = 96;

  /** The most bytes that a number takes in CBOR. */
  private static final int NUMBER = 9;

  /** Bytes for a value's head and for its object in memory. */
  private static final int VALUE = 16;

  private static final int MAX_BYTES_OF_CHAR = 3;

  private int bytes = OVERHEAD;

  public int bytes() {
    return bytes;
  }

  @Override
  public FieldWriter number(long value) {
    bytes += NUMBER;
    return this;
  }

  @Override
  public FieldWriter flag(boolean value) {
    bytes++;
    return this;
  }

  @Override
  public FieldWriter text(@Nullable String value) {
    bytes += value == null ? 1 : VALUE + MAX_BYTES_OF_CHAR * value.length();
    return this;
  }

  @Override
  public FieldWriter bytes(byte @Nullable [] value) {
    bytes += value == null ? 1 : VALUE + value.length;
    return this;
  }

  @Override
  public FieldWriter texts(Collection<String> values) {
    values.forEach(this::text);
    return number(values.size());
  }
}
