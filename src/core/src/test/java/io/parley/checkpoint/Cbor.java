package io.parley.checkpoint;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads CBOR according to RFC 8949, without using project code. */
final class Cbor {
  private Cbor() {}

  /** A Long, byte[], String, List, Boolean, or null. */
  static Object item(ByteBuffer in) {
    int head = in.get() & 0xFF;
    int more = head & 0x1F;
    long value =
        switch (more) {
          case 24 -> in.get() & 0xFF;
          case 25 -> in.getShort() & 0xFFFF;
          case 26 -> in.getInt() & 0xFFFFFFFFL;
          case 27 -> in.getLong();
          default -> more;
        };
    return switch (head >>> 5) {
      case 0 -> value;
      case 2 -> bytes(in, value);
      case 3 -> new String(bytes(in, value), StandardCharsets.UTF_8);
      case 4 -> {
        List<Object> items = new ArrayList<>();
        for (long i = 0; i < value; i++) {
          items.add(item(in));
        }
        yield items;
      }
      case 7 -> more == 22 ? null : more == 21;
      default -> throw new AssertionError("major type " + (head >>> 5));
    };
  }

  private static byte[] bytes(ByteBuffer in, long length) {
    byte[] bytes = new byte[(int) length];
    in.get(bytes);
    return bytes;
  }
}
