package io.parley.tlog;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Byte strings, each after its length in two bytes: the entry bundle of C2SP tlog-tiles. */
public final class Bundle {
  private Bundle() {}

  /** Refuses an item of more than 65,535 bytes. */
  public static byte[] encode(List<byte[]> items) {
    ByteBuffer bytes =
        ByteBuffer.allocate(items.stream().mapToInt(item -> Character.BYTES + item.length).sum());
    for (byte[] item : items) {
      if (item.length > Character.MAX_VALUE) {
        throw new IllegalArgumentException(
            "entry: got " + item.length + " bytes, want at most 65535");
      }
      bytes.putChar((char) item.length).put(item);
    }
    return bytes.array();
  }

  /** Reads what {@link #encode} writes, up to the width of a tile. */
  public static List<byte[]> decode(byte[] bytes) {
    List<byte[]> items = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(bytes); in.hasRemaining(); ) {
      if (items.size() == Tile.WIDTH) {
        throw new IllegalArgumentException("bundle: got more than " + Tile.WIDTH + " entries");
      }
      items.add(next("bundle", in));
    }
    return items;
  }

  static byte[] next(String field, ByteBuffer in) {
    int length = in.remaining() < Character.BYTES ? Integer.MAX_VALUE : in.getChar();
    if (length > in.remaining()) {
      throw new IllegalArgumentException(field + ": truncated after byte " + in.position());
    }
    byte[] item = new byte[length];
    in.get(item);
    return item;
  }
}
