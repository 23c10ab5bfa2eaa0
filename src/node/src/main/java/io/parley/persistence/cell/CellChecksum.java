package io.parley.persistence.cell;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The checksum of a {@link CellRow}, in two parts: a CRC-32C of the row's head, which is all that a
 * list of registers reads, and a truncated SHA-256 of the whole row, which also identifies the
 * right copy when a peer repairs the row.
 */
public final class CellChecksum {
  /** How much of the content belongs to the head: more than the longest name and media type. */
  public static final int HEAD_BYTES = 2746;

  private static final int HASH_BYTES = 16;
  private static final int BYTES = Integer.BYTES + HASH_BYTES;

  private CellChecksum() {}

  static byte[] of(Origin origin, CellRow row) {
    byte[] columns = columns(origin, row);
    return ByteBuffer.allocate(BYTES)
        .putInt(head(columns, row.content))
        .put(Hash.sha256(columns, row.content).bytes(), 0, HASH_BYTES)
        .array();
  }

  /** Checks a row whose content may be cut after {@link #HEAD_BYTES}. */
  public static boolean matchesHead(Origin origin, CellRow row) {
    return row.checksum != null
        && row.checksum.length == BYTES
        && ByteBuffer.wrap(row.checksum).getInt() == head(columns(origin, row), row.content);
  }

  private static int head(byte[] columns, byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(columns);
    crc.update(content, 0, Math.min(content.length, HEAD_BYTES));
    return (int) crc.getValue();
  }

  private static byte[] columns(Origin origin, CellRow row) {
    byte[] name = row.name.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(3 * Long.BYTES + 3 * Integer.BYTES + name.length)
        .putLong(origin.incarnation())
        .putLong(row.id)
        .putLong(row.stamp)
        .putInt(row.kind)
        .putInt(row.sizeBytes == null ? -1 : row.sizeBytes)
        .putInt(name.length)
        .put(name)
        .array();
  }
}
