package io.parley.head;

import io.parley.merkle.ConsistencyProof;
import io.parley.merkle.Hash;
import java.util.List;

/**
 * Proves the root of a log's first {@code size} entries by a signed head that covers them.
 *
 * @param path the consistency proof from that root to the head
 */
public record PrefixProof(Head head, long size, Hash root, List<Hash> path) {
  /** Refuses a size that the head does not cover. */
  public PrefixProof {
    path = new ConsistencyProof(size, head.size(), path).path();
  }

  /**
   * Builds a proof from this node's tiles, which must reach the head.
   *
   * @throws io.parley.replica.StoreException if they cannot be read
   */
  public static PrefixProof of(Head head, long size, LogTiles tiles) {
    return new PrefixProof(
        head.only(one -> !one.role().cosigns()),
        size,
        tiles.tree(head.origin(), size).root(),
        tiles.tree(head.origin(), head.size()).consistency(size).path());
  }

  /** Whether the path leads to the head's root. It says nothing about the signatures. */
  public boolean isValid() {
    return new ConsistencyProof(size, head.size(), path).verify(root, head.root());
  }

  /** The canonical bytes. */
  public byte[] encode() {
    return Fields.encode(
        to -> {
          head.write(to);
          Fields.path(path, to.number(size).hash(root));
        });
  }

  /** Reads what {@link #encode} wrote, or throws an {@link IllegalArgumentException}. */
  public static PrefixProof decode(byte[] bytes) {
    return Fields.decode(
        bytes, in -> new PrefixProof(Head.read(in), in.natural(), in.hash(), Fields.path(in)));
  }
}
