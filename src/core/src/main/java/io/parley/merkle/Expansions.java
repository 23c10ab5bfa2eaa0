package io.parley.merkle;

import java.nio.ByteBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Expands the hash of a set's element, its seed, to the 1024 numbers (lanes) that {@link SetHash}
 * adds up. That takes 64 further hashes, so the lanes of recently added elements are cached for
 * their removal. Thread-safe.
 */
@NullMarked
final class Expansions {
  /**
   * The first byte of each hashed block, which keeps these hashes apart from the package's others.
   */
  private static final byte BLOCK = 0x03;

  /** The size of the cache. Each element's lanes take 2 KiB, so it holds up to 8 MiB. */
  private static final int KEPT = 4096;

  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  private record Kept(Hash seed, short[] lanes) {}

  /**
   * Elements that were added lately, by their seeds. A value that changes often is soon removed
   * again, which then costs no second expansion. Threads may race: a record's fields are final, and
   * a missed one is expanded again.
   */
  private static final @Nullable Kept[] ADDED = new Kept[KEPT];

  private Expansions() {}

  /** The lanes of an element that may be removed soon. Nobody may change them. */
  static short[] ofAdded(Hash seed) {
    short[] lanes = of(seed);
    int first = place(seed, 0);
    int second = place(seed, 1);
    // Use a free place if there is one, and otherwise displace the element in the first.
    ADDED[ADDED[first] == null || ADDED[second] != null ? first : second] = new Kept(seed, lanes);
    return lanes;
  }

  /** The lanes of an element that will not be needed again. Nobody may change them. */
  static short[] ofRemoved(Hash seed) {
    for (int choice = 0; choice < 2; choice++) {
      int place = place(seed, choice);
      Kept kept = ADDED[place];
      if (kept != null && kept.seed().equals(seed)) {
        ADDED[place] = null;
        return kept.lanes();
      }
    }
    return of(seed);
  }

  /** Each seed has two possible places, so that few elements displace each other. */
  private static int place(Hash seed, int choice) {
    return Math.floorMod(seed.hashCode() >>> (Short.SIZE * choice), KEPT);
  }

  static short[] of(Hash seed) {
    MessageDigest digest = Sha256.newDigest();
    byte[] block = new byte[1 + Hash.SIZE + 1];
    block[0] = BLOCK;
    seed.writeTo(block, 1);
    byte[] expanded = new byte[SetHash.SIZE];
    try {
      for (int i = 0; i < SetHash.SIZE / Hash.SIZE; i++) {
        block[block.length - 1] = (byte) i;
        digest.update(block);
        digest.digest(expanded, i * Hash.SIZE, Hash.SIZE);
      }
    } catch (DigestException e) {
      throw new AssertionError("the array has room for each block", e);
    }
    short[] lanes = new short[SetHash.SIZE / Short.BYTES];
    ByteBuffer.wrap(expanded).asShortBuffer().get(lanes);
    return lanes;
  }
}
