package io.parley.persistence.log;

import io.parley.merkle.Hash;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * A full tile of a log's Merkle tree. Entries are checked against it. It has the hashes of {@value
 * #WIDTH} entries or, at the levels above, of as many tiles below.
 *
 * <p>Source: C2SP, "Tiled Transparency Logs", section "Merkle Tree".
 */
@Entity
@Table(name = "parley_tile")
public class TileRow {
  public static final int WIDTH = 256;

  /** Native, because an entity costs more than hashing the tile's entries. */
  public static final String INSERT = "insert into parley_tile (id, hashes) values (?, ?)";

  /** Bits of a tile's number within its level; enough for the longest log. */
  private static final int INDEX_BITS = 37;

  @Id long id;

  @Column(nullable = false)
  byte[] hashes;

  protected TileRow() {}

  /** The column {@code hashes} of the tile with this key. */
  public static byte[] encode(long id, List<Hash> hashes) {
    if (hashes.size() != WIDTH) {
      throw new IllegalStateException(
          "tile " + id + ": got " + hashes.size() + " hashes, want " + WIDTH);
    }
    byte[] bytes = new byte[WIDTH * Hash.SIZE];
    for (int i = 0; i < WIDTH; i++) {
      hashes.get(i).writeTo(bytes, i * Hash.SIZE);
    }
    return bytes;
  }

  /**
   * Returns a tile's key.
   *
   * @param level 0 for the hashes of entries
   * @param index from 0, from left to right
   */
  public static long id(int originNo, int level, long index) {
    return OriginKey.of(originNo, (long) level << INDEX_BITS | index);
  }

  static List<Hash> decode(byte[] hashes) {
    List<Hash> all = new ArrayList<>(WIDTH);
    for (int at = 0; at < hashes.length; at += Hash.SIZE) {
      all.add(Hash.of(hashes, at));
    }
    return all;
  }
}
