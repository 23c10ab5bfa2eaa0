package io.parley.app.view.columns;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.index.PointValues;
import org.jspecify.annotations.Nullable;

/**
 * Finds a segment's documents by the hashes of their identities. Nearly every new row is looked up
 * in vain, so each segment has a Bloom filter in memory, as long as the {@link Budget} has room.
 */
final class Identities {

  /**
   * The filter's bits for each identity. An identity sets four bits in each of two adjacent longs,
   * and about one lookup in 700 passes needlessly.
   */
  private static final int BITS_EACH = 16;

  private Identities() {}

  /**
   * The contents of the live documents that have one of these hashes.
   *
   * @param hashes ascending
   */
  static List<byte[]> find(Segment segment, long[] hashes) throws IOException {
    PointValues points = segment.reader.getPointValues(Columns.IDENTITY);
    if (points == null) {
      return List.of();
    }
    long[] wanted = candidates(filter(segment, points), hashes);
    if (wanted.length == 0) {
      return List.of();
    }
    IntStream.Builder docs = IntStream.builder();
    points.intersect(
        new Visitor() {
          @Override
          public void visit(int doc, byte[] value) {
            if (Arrays.binarySearch(wanted, LongPoint.decodeDimension(value, 0)) >= 0) {
              docs.add(doc);
            }
          }

          @Override
          public PointValues.Relation compare(byte[] least, byte[] greatest) {
            int at = Arrays.binarySearch(wanted, LongPoint.decodeDimension(least, 0));
            int next = at < 0 ? -at - 1 : at;
            return next < wanted.length && wanted[next] <= LongPoint.decodeDimension(greatest, 0)
                ? PointValues.Relation.CELL_CROSSES_QUERY
                : PointValues.Relation.CELL_OUTSIDE_QUERY;
          }
        });
    return segment.contents(docs.build());
  }

  /** The hashes whose eight bits are all set in the filter; all hashes if there is no filter. */
  private static long[] candidates(long @Nullable [] filter, long[] hashes) {
    if (filter == null) {
      return hashes;
    }
    long[] found = new long[hashes.length];
    int count = 0;
    for (long hash : hashes) {
      int at = wordOf(filter, hash);
      if (((bits(hash) & ~filter[at]) | (bits(hash >>> 24) & ~filter[at + 1])) == 0) {
        found[count++] = hash;
      }
    }
    return Arrays.copyOf(found, count);
  }

  /**
   * The segment's Bloom filter, which is built on first use. It is null if the cache has no room,
   * so that a new filter does not evict those of other segments.
   */
  private static long @Nullable [] filter(Segment segment, PointValues points) throws IOException {
    SegmentCache cache = segment.budget.filters;
    long[] known = cache.get(segment.reader, Identities.class, long[].class);
    // The longs come in pairs, and the number of pairs is rounded up.
    int words = 2 * Math.toIntExact(points.size() * BITS_EACH / (2 * Long.SIZE) + 1);
    // The 1024 bytes leave room for what the cache adds to the size of each value.
    if (known != null || !cache.hasRoomFor((long) words * Long.BYTES + 1024)) {
      return known;
    }
    long[] filter = new long[words];
    points.intersect(
        new Visitor() {
          @Override
          public void visit(int doc, byte[] value) {
            long hash = LongPoint.decodeDimension(value, 0);
            int at = wordOf(filter, hash);
            filter[at] |= bits(hash);
            filter[at + 1] |= bits(hash >>> 24);
          }

          @Override
          public PointValues.Relation compare(byte[] least, byte[] greatest) {
            return PointValues.Relation.CELL_CROSSES_QUERY;
          }
        });
    cache.put(segment.reader, Identities.class, filter, (long) words * Long.BYTES);
    return filter;
  }

  /** The first of a hash's two words. It uses the high bits, so sorted hashes read in order. */
  private static int wordOf(long[] filter, long hash) {
    return 2 * (int) (((hash >>> 32) * (filter.length / 2)) >>> 32);
  }

  /**
   * Four bits, chosen by the lowest 24 bits of a hash. A shift of a long uses only the lowest six
   * bits of its distance, so no mask is needed.
   */
  private static long bits(long hash) {
    return (1L << hash) | (1L << (hash >>> 6)) | (1L << (hash >>> 12)) | (1L << (hash >>> 18));
  }

  /** A visitor that never accepts a whole cell of the point tree, and so always gets the values. */
  private abstract static class Visitor implements PointValues.IntersectVisitor {
    @Override
    public void visit(int doc) {
      throw new IllegalStateException("a point has come without its value");
    }
  }
}
