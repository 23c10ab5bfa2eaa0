package io.parley.export;

import io.parley.replica.CanonicalWriter;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/** Builds a frame's content: canonical records, each after its length. */
final class RecordWriter {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  void add(CanonicalWriter record) {
    byte[] bytes = record.toByteArray();
    out.writeBytes(length(bytes));
    out.writeBytes(bytes);
  }

  static byte[] length(byte[] bytes) {
    return ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array();
  }

  byte[] bytes() {
    return out.toByteArray();
  }
}
