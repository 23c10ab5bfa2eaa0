package io.parley.checkpoint;

import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The names of a state's chunks, in their order. It has been checked against the state's root, so
 * callers need not check it again. Immutable; at most 16,384 names.
 */
public final class Manifest {
  private final StateHead head;
  private final List<Hash> chunks;

  private Manifest(StateHead head, List<Hash> chunks) {
    this.head = head;
    this.chunks = chunks;
  }

  /**
   * Checks a list of names from a disk or a peer.
   *
   * @return empty if these are not the chunks of that state
   */
  public static Optional<Manifest> of(StateHead head, List<Hash> chunks) {
    return matches(head, chunks)
        ? Optional.of(new Manifest(head, List.copyOf(chunks)))
        : Optional.empty();
  }

  private static boolean matches(StateHead head, List<Hash> chunks) {
    return chunks.size() == head.chunks() && MerkleTree.root(chunks).equals(head.root());
  }

  /** Size and root of the state. */
  public StateHead head() {
    return head;
  }

  /** The names of all chunks. */
  public List<Hash> chunks() {
    return chunks;
  }

  /** The name of the last chunk, whose length proves the state's size. */
  public Hash last() {
    return chunks.get(chunks.size() - 1);
  }

  @Override
  public String toString() {
    return "Manifest[" + head + "]";
  }

  /** The bytes of the chunks that are not among the known ones. A repeated chunk counts once. */
  public long bytesBeyond(Collection<Hash> known) {
    Set<Hash> seen = new HashSet<>(known);
    long bytes = 0;
    for (int i = 0; i < chunks.size(); i++) {
      if (seen.add(chunks.get(i))) {
        bytes += head.chunkBytes(i);
      }
    }
    return bytes;
  }
}
