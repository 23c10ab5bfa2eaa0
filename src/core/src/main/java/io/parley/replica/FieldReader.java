package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Records;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a cell, in the order in which {@link FieldWriter} wrote them. Every method
 * throws an {@link IllegalArgumentException} if the next field is of another type.
 */
public interface FieldReader {
  /** A number of 64 bits; 0 if absent. */
  long number();

  /** A number that is not negative; 0 if absent. */
  long natural();

  /** True or false; false if absent. */
  boolean flag();

  /** A text; null if absent. */
  @Nullable String text();

  /** A text that must be there, such as a name. */
  String name();

  /** Bytes, a copy; null if absent. */
  byte @Nullable [] bytes();

  /** A hash, which must be there. */
  Hash hash();

  /** A list of at most {@code max} texts; empty if absent. */
  List<String> texts(int max);

  /** A list of at most {@code max} records; empty if absent. */
  default <T> List<T> records(int max, Function<FieldReader, T> fields) {
    return Records.decode(bytes(), max, fields);
  }
}
