package io.parley.head;

import io.parley.merkle.Hash;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.FieldReader;
import io.parley.replica.FieldWriter;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** The canonical encoding of this package's records, for messages and rows alike. */
final class Fields {
  /** The first number of each encoding, which names its format. */
  private static final int TAG = 1;

  /** A tree has at most 63 levels, and a consistency proof one more hash. */
  private static final int MAX_PATH = 64;

  private Fields() {}

  static byte[] encode(Consumer<FieldWriter> fields) {
    CanonicalWriter to = new CanonicalWriter(TAG);
    fields.accept(to);
    return to.toByteArray();
  }

  static <T> T decode(byte[] bytes, Function<FieldReader, T> fields) {
    CanonicalReader in = new CanonicalReader(bytes);
    long tag = in.number();
    if (tag != TAG) {
      throw new IllegalArgumentException("tag: got " + tag + ", want " + TAG);
    }
    T value = fields.apply(in);
    in.end();
    return value;
  }

  /**
   * Reads bytes, and turns absent ones into an empty array, which the callers' length checks
   * refuse.
   */
  static byte[] bytes(FieldReader in) {
    byte[] bytes = in.bytes();
    return bytes == null ? new byte[0] : bytes;
  }

  static <E> E choice(String field, E[] values, FieldReader in) {
    long number = in.natural();
    if (number >= values.length) {
      throw new IllegalArgumentException(
          field + ": got " + number + ", want below " + values.length);
    }
    return values[(int) number];
  }

  @SuppressWarnings("EnumOrdinal") // Each such enum says that its order is fixed.
  static FieldWriter choice(Enum<?> value, FieldWriter to) {
    return to.number(value.ordinal());
  }

  static List<Hash> path(FieldReader in) {
    return in.records(MAX_PATH, FieldReader::hash);
  }

  static void path(List<Hash> path, FieldWriter to) {
    to.records(path, (hash, field) -> field.hash(hash));
  }
}
