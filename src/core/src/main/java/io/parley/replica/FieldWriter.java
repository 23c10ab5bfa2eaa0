package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Records;
import java.util.Collection;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes the fields of a cell in order. */
public interface FieldWriter {
  /** A number of 64 bits, unsigned; 0 is the same as absent. */
  FieldWriter number(long value);

  /** A boolean; false is the same as absent. */
  FieldWriter flag(boolean value);

  /** A text; null: absent. */
  FieldWriter text(@Nullable String value);

  /** Bytes; null: absent. */
  FieldWriter bytes(byte @Nullable [] value);

  /** A list of texts; an empty one is the same as absent. */
  FieldWriter texts(Collection<String> values);

  /** The bytes of a hash. */
  default FieldWriter hash(Hash value) {
    return bytes(value.bytes());
  }

  /** A list of records, as bytes: for each its length in 4 bytes, then its canonical fields. */
  default <T> FieldWriter records(Collection<T> values, BiConsumer<T, FieldWriter> fields) {
    return bytes(Records.encode(values, fields));
  }
}
