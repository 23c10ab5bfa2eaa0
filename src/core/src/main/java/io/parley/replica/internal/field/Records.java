package io.parley.replica.internal.field;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.CanonicalReader;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.FieldReader;
import io.parley.replica.FieldWriter;
import io.parley.replica.Limits;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a list of records as one field of a cell. Each record is its length in 4 bytes, followed
 * by its fields as {@link CanonicalWriter} writes them. Equal lists give equal bytes, as hashing
 * requires.
 */
public final class Records {
  private static final int TAG = 1;

  private Records() {}

  public static <T> byte @Nullable [] encode(
      Collection<T> values, BiConsumer<T, FieldWriter> fields) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (T value : values) {
      CanonicalWriter one = new CanonicalWriter(TAG);
      fields.accept(value, one);
      byte[] bytes = one.toByteArray();
      out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
      out.writeBytes(bytes);
    }
    return values.isEmpty() ? null : out.toByteArray();
  }

  public static <T> List<T> decode(
      byte @Nullable [] bytes, int max, Function<FieldReader, T> fields) {
    if (bytes == null) {
      return List.of();
    }
    ByteBuffer in = ByteBuffer.wrap(Checks.bytes("records", bytes, Limits.MAX_VALUE_BYTES));
    List<T> values = new ArrayList<>();
    do {
      int length = in.remaining() < Integer.BYTES ? 0 : in.getInt();
      byte[] one = new byte[Checks.range("record's length", length, 1, in.remaining())];
      in.get(one);
      CanonicalReader reader = new CanonicalReader(one);
      Checks.range("record's tag", reader.number(), TAG, TAG);
      values.add(fields.apply(reader));
      reader.end();
      Checks.range("records", values.size(), 1, max);
    } while (in.hasRemaining());
    return Collections.unmodifiableList(values);
  }

  /** A copy of a list that stands for a set or map, and so must have one form. */
  public static <T, K extends Comparable<K>> List<T> ascending(
      String what, List<T> values, Function<T, K> key, int max) {
    Checks.range(what, values.size(), 0, max);
    for (int i = 1; i < values.size(); i++) {
      K next = key.apply(values.get(i));
      int order = key.apply(values.get(i - 1)).compareTo(next);
      if (order >= 0) {
        throw new InvalidInputException(
            what + ": got " + next + (order == 0 ? " twice, want each once" : " out of order"));
      }
    }
    return List.copyOf(values);
  }
}
