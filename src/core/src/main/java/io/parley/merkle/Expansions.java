package io.parley.merkle;

import java.nio.ByteBuffer;
import java.nio.ShortBuffer;
import java.security.DigestException;
import java.security.MessageDigest;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Expands the hash of a set's element, its seed, to the 1024 numbers (lanes) that {@link SetHash}
 * adds up. That takes 64 further hashes, so the lanes of recently added elements are cached for
 * their removal. An instance is for one thread, and all share the cache.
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

  private final MessageDigest digest = Sha256.newDigest();
  private final byte[] block = new byte[1 + Hash.SIZE + 1];
  private final byte[] expanded = new byte[SetHash.SIZE];
  private final ShortBuffer asLanes = ByteBuffer.wrap(expanded).asShortBuffer();
  private final short[] lanes = new short[SetHash.LANES];

  /** Adds an element to a sum so many times, or subtracts it. */
  void add(short[] sum, Hash seed, int times) {
    add(sum, expand(seed, lanes), times);
  }

  /** The same for an element that may be removed soon. */
  void addAndKeep(short[] sum, Hash seed, int times) {
    short[] terms = expand(seed, new short[SetHash.LANES]);
    int first = place(seed, 0);
    int second = place(seed, 1);
    // Use a free place if there is one, and otherwise displace the element in the first.
    ADDED[ADDED[first] == null || ADDED[second] != null ? first : second] = new Kept(seed, terms);
    add(sum, terms, times);
  }

  /** The same for an element that will not be needed again. */
  void addAndForget(short[] sum, Hash seed, int times) {
    for (int choice = 0; choice < 2; choice++) {
      int place = place(seed, choice);
      Kept kept = ADDED[place];
      if (kept != null && kept.seed().equals(seed)) {
        ADDED[place] = null;
        add(sum, kept.lanes(), times);
        return;
      }
    }
    add(sum, seed, times);
  }

  /** Each seed has two possible places, so that few elements displace each other. */
  private static int place(Hash seed, int choice) {
    return Math.floorMod(seed.hashCode() >>> (Short.SIZE * choice), KEPT);
  }

  private static void add(short[] sum, short[] terms, int times) {
    for (int i = 0; i < SetHash.LANES; i++) {
      sum[i] = (short) (sum[i] + times * terms[i]);
    }
  }

  private short[] expand(Hash seed, short[] into) {
    block[0] = BLOCK;
    seed.writeTo(block, 1);
    try {
      for (int i = 0; i < SetHash.SIZE / Hash.SIZE; i++) {
        block[block.length - 1] = (byte) i;
        digest.update(block);
        digest.digest(expanded, i * Hash.SIZE, Hash.SIZE);
      }
    } catch (DigestException e) {
      throw new AssertionError("the array has room for each block", e);
    }
    asLanes.get(0, into);
    return into;
  }
}
