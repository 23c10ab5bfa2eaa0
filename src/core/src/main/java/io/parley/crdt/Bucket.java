package io.parley.crdt;

/**
 * A part of all possible origins, chosen by their hashes, so that two nodes can compare digests
 * part by part. Buckets form a tree: {@link #ALL} has 16 children, and so on for three levels.
 * Every node puts an origin into the same bucket.
 *
 * @param depth 0 to {@link #MAX_DEPTH}
 * @param prefix the first {@code depth} hex digits of the position of each origin in it
 */
public record Bucket(int depth, int prefix) {
  /** The number of children of a bucket. */
  public static final int WIDTH = 16;

  /** The deepest buckets hold 16 origins on average when there are 65,536. */
  public static final int MAX_DEPTH = 3;

  /** The root. */
  public static final Bucket ALL = new Bucket(0, 0);

  private static final int BITS = 4;

  /** Refuses a bucket that does not exist. */
  public Bucket {
    if (depth < 0 || depth > MAX_DEPTH || prefix >>> (BITS * depth) != 0) {
      throw new IllegalArgumentException(
          "bucket: got prefix %d at depth %d, want one below 16^depth at depth 0 to %d"
              .formatted(prefix, depth, MAX_DEPTH));
    }
  }

  /** A child, by its index from 0 to 15. */
  public Bucket child(int index) {
    return new Bucket(depth + 1, prefix * WIDTH + index);
  }

  /** The index of the child that leads here from the ancestor at this depth. */
  int index(int ancestorDepth) {
    return (prefix >>> (BITS * (depth - 1 - ancestorDepth))) % WIDTH;
  }

  /** The index of the child that holds an origin, in a bucket of this depth. */
  static int index(Origin origin, int depth) {
    return (int) ((position(origin) << (BITS * depth)) >>> (Long.SIZE - BITS));
  }

  /**
   * Returns the hash whose leading hex digits choose an origin's buckets. It is multiplicative
   * hashing with 2^64 divided by the golden ratio (Knuth, TAOCP 3, section 6.4), and is part of the
   * wire format.
   */
  private static long position(Origin origin) {
    return (((long) origin.node().hashCode() << Integer.SIZE) + origin.incarnation())
        * 0x9E3779B97F4A7C15L;
  }
}
