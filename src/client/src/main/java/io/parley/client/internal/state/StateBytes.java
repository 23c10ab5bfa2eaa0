package io.parley.client.internal.state;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;

/**
 * The bytes of a {@link StateTable}, with their Merkle root (RFC 9162) over chunks of 64 KiB. It
 * tracks which chunks have changed, so that a checkpoint hashes and uploads only those. For one
 * thread.
 */
public final class StateBytes {
  public static final int CHUNK = 64 * 1024;

  private final MessageDigest sha256 = sha256();

  /** The chunks that have changed since their hashes in {@link #leaves} were computed. */
  private final BitSet unhashed = new BitSet();

  private byte[] bytes;
  private int size;
  private byte[][] leaves = {};

  /** The hash of each chunk at the last {@link #markStored}. */
  private byte[][] storedLeaves = {};

  /** Takes over the array. */
  public StateBytes(byte[] bytes) {
    this.bytes = bytes;
    this.size = bytes.length;
    touch(0, size);
  }

  public int size() {
    return size;
  }

  /** A view that is valid until the next change. */
  ByteBuffer view() {
    return ByteBuffer.wrap(bytes, 0, size);
  }

  byte[] read(int offset, int length) {
    return Arrays.copyOfRange(bytes, offset, offset + length);
  }

  /** A view through which the caller replaces this range. */
  ByteBuffer write(int offset, int length) {
    touch(offset, offset + length);
    return ByteBuffer.wrap(bytes, offset, length);
  }

  void erase(int offset, int length) {
    touch(offset, offset + length);
    Arrays.fill(bytes, offset, offset + length, (byte) 0);
  }

  /** The caller must write any bytes that this adds. */
  void resize(int next) {
    // The array gets half its size in reserve, and shrinks only below a quarter, so that copies are
    // rare.
    if (next > bytes.length || next < bytes.length / 4) {
      bytes = Arrays.copyOf(bytes, Math.max(next, next + next / 2));
    }
    touch(Math.min(size, next), Math.max(size, next));
    size = next;
  }

  private void touch(int from, int to) {
    unhashed.set(from / CHUNK, chunks(to));
  }

  private static int chunks(int size) {
    return (int) ((size + CHUNK - 1L) / CHUNK);
  }

  private int length(int chunk) {
    return Math.min(CHUNK, size - chunk * CHUNK);
  }

  /** Returns the Merkle root in hexadecimal, or an empty text if there are no bytes. */
  public String root() {
    hash();
    return size == 0 ? "" : HexFormat.of().formatHex(subtree(0, leaves.length));
  }

  private void hash() {
    leaves = Arrays.copyOf(leaves, chunks(size));
    for (int i = unhashed.nextSetBit(0);
        i >= 0 && i < leaves.length;
        i = unhashed.nextSetBit(i + 1)) {
      // RFC 9162 begins a leaf's input with 0, and an inner node's with 1.
      sha256.update((byte) 0);
      sha256.update(bytes, i * CHUNK, length(i));
      leaves[i] = sha256.digest();
    }
    unhashed.clear();
  }

  private byte[] subtree(int first, int count) {
    if (count == 1) {
      return leaves[first];
    }
    // The left subtree takes the largest power of two that is less than the count.
    int split = Integer.highestOneBit(count - 1);
    byte[] left = subtree(first, split);
    byte[] right = subtree(first + split, count - split);
    sha256.update((byte) 1);
    sha256.update(left);
    return sha256.digest(right);
  }

  /** Records that a node has the present bytes. */
  public void markStored() {
    hash();
    storedLeaves = leaves.clone();
  }

  /** The chunks that differ from those at {@link #markStored}. */
  public BitSet changedChunks() {
    hash();
    BitSet changed = new BitSet();
    for (int i = 0; i < leaves.length; i++) {
      changed.set(i, i >= storedLeaves.length || !Arrays.equals(leaves[i], storedLeaves[i]));
    }
    return changed;
  }

  /** A copy of these chunks, one after the other. */
  public byte[] copy(BitSet chunks) {
    ByteBuffer copy = ByteBuffer.allocate(chunks.stream().map(this::length).sum());
    chunks.stream().forEach(chunk -> copy.put(bytes, chunk * CHUNK, length(chunk)));
    return copy.array();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("This JVM has no SHA-256", e);
    }
  }
}
