package io.parley.export;

import io.parley.replica.CanonicalReader;
import io.parley.replica.FieldReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads what {@link RecordWriter} wrote, or throws an {@link IllegalArgumentException}. */
final class RecordReader {
  /** The tag of all records after a frame's first. */
  static final int ITEM = 1;

  private final ByteBuffer content;

  RecordReader(byte[] content) {
    this.content = ByteBuffer.wrap(content);
  }

  /** The next record, positioned at its tag. */
  CanonicalReader next() {
    int length = content.remaining() < Integer.BYTES ? 0 : content.getInt();
    if (length < 1 || length > content.remaining()) {
      throw new IllegalArgumentException(
          "record's length: got " + length + ", want 1 to " + content.remaining());
    }
    byte[] bytes = new byte[length];
    content.get(bytes);
    return new CanonicalReader(bytes);
  }

  <T> List<T> items(long count, int max, Function<FieldReader, T> fields) {
    if (count > max) {
      throw new IllegalArgumentException("records: got " + count + ", want at most " + max);
    }
    List<T> items = new ArrayList<>();
    while (items.size() < count) {
      CanonicalReader in = next();
      long tag = in.number();
      if (tag != ITEM) {
        throw new IllegalArgumentException("record's tag: got " + tag + ", want " + ITEM);
      }
      items.add(fields.apply(in));
      in.end();
    }
    return items;
  }

  /** Reads a field of bytes, and takes an absent one as empty. */
  static byte[] bytes(FieldReader in) {
    byte[] bytes = in.bytes();
    return bytes == null ? new byte[0] : bytes;
  }

  void end() {
    if (content.hasRemaining()) {
      throw new IllegalArgumentException(content.remaining() + " bytes follow the last record");
    }
  }
}
