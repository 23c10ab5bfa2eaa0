package io.parley.checkpoint;

import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A piece of a state: {@link #SIZE} bytes, the last one of a state from 1 to {@link #SIZE}.
 *
 * <p>Named by its leaf hash in the state's RFC 9162 tree, so equal chunks have equal names in all
 * states. The bytes are owned by the chunk and must not be changed by anyone.
 *
 * @param name the RFC 9162 leaf hash of {@code bytes}
 */
public record Chunk(Hash name, byte[] bytes) {
  /** 64 KiB: few hashes for a large state, and little to send again for a small change. */
  public static final int SIZE = 64 * 1024;

  /** Refuses a length outside 1 to {@link #SIZE}. The caller must ensure that the name matches. */
  public Chunk {
    Objects.requireNonNull(name, "name");
    if (bytes.length < 1 || bytes.length > SIZE) {
      throw new IllegalArgumentException(
          "chunk: got " + bytes.length + " bytes, want 1 to " + SIZE);
    }
  }

  /** A chunk of these bytes, named by their hash. */
  public static Chunk of(byte[] bytes) {
    return new Chunk(MerkleTree.leafHash(bytes), bytes);
  }

  /** Whether the bytes hash to the name. */
  public boolean intact() {
    return MerkleTree.leafHash(bytes).equals(name);
  }

  @Override
  public boolean equals(@Nullable Object o) {
    return o instanceof Chunk c && name.equals(c.name) && Arrays.equals(bytes, c.bytes);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public String toString() {
    return "Chunk[" + name + " " + bytes.length + " B]";
  }
}
