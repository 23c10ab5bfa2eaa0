package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts a consumer's cursor, which is a version vector, to and from the text that the API shows.
 *
 * <p>Base64url without padding of a format byte (1) and, for each origin in order: the length of
 * the node id (one byte, 0: the same as before) and its characters, the incarnation (8 bytes,
 * big-endian), the version (LEB128).
 */
public final class CursorText {
  private static final int FORMAT = 1;

  private CursorText() {}

  /** The text of a vector. Equal vectors have equal texts. */
  public static String encode(VersionVector vector) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(FORMAT);
    String before = "";
    for (Map.Entry<Origin, Long> one : vector.asMap().entrySet()) {
      String node = one.getKey().node();
      byte[] id = node.equals(before) ? new byte[0] : node.getBytes(StandardCharsets.US_ASCII);
      out.write(id.length);
      out.writeBytes(id);
      out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(one.getKey().incarnation()).array());
      long version = one.getValue();
      for (; version > 0x7f; version >>>= 7) {
        out.write((int) (version & 0x7f) | 0x80);
      }
      out.write((int) version);
      before = node;
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toByteArray());
  }

  /**
   * Reads the bytes within the Base64. Malformed ones cause an {@link IllegalArgumentException} or
   * a {@link java.nio.BufferUnderflowException}.
   */
  public static VersionVector decode(ByteBuffer bytes) {
    require(bytes.get() == FORMAT);
    Map<Origin, Long> versions = new TreeMap<>();
    String node = "";
    while (bytes.hasRemaining()) {
      require(versions.size() < Limits.MAX_ORIGINS);
      int length = bytes.get() & 0xff;
      if (length > 0) {
        require(length <= Math.min(bytes.remaining(), Origin.MAX_NODE_ID_LENGTH));
        byte[] id = new byte[length];
        bytes.get(id);
        node = new String(id, StandardCharsets.US_ASCII);
      }
      versions.put(new Origin(node, bytes.getLong()), version(bytes));
    }
    return VersionVector.of(versions);
  }

  private static long version(ByteBuffer bytes) {
    long version = 0;
    for (int shift = 0; shift < Long.SIZE - 1; shift += 7) {
      byte next = bytes.get();
      version |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return version;
      }
    }
    throw new IllegalArgumentException("version: got more than 63 bits");
  }

  private static void require(boolean holds) {
    if (!holds) {
      throw new IllegalArgumentException("cursor: malformed");
    }
  }
}
