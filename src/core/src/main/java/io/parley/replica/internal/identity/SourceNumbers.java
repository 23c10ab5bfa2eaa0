package io.parley.replica.internal.identity;

import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * The sequence numbers that one source, which is a named producer, has used for its entries.
 *
 * @param source see {@link #hashOf}
 * @param ranges ascending, with gaps between them
 */
public record SourceNumbers(UUID source, List<Range> ranges) {
  /** Consecutive numbers, both inclusive. */
  public record Range(long first, long last) {}

  /** Refuses ranges that are empty or out of order with an {@link IllegalArgumentException}. */
  public SourceNumbers {
    ranges = List.copyOf(ranges);
    long previous = -1;
    for (Range range : ranges) {
      if (range.first() < 1 || range.first() - 1 <= previous || range.last() < range.first()) {
        throw new IllegalArgumentException(
            "numbers: got " + range + ", want a range from 1 that leaves a gap to the one before");
      }
      previous = range.last();
    }
  }

  /** The first 128 bits of the SHA-256 of a source's name. */
  public static UUID hashOf(String source) {
    ByteBuffer hash = ByteBuffer.wrap(Hash.sha256(source.getBytes(StandardCharsets.UTF_8)).bytes());
    return new UUID(hash.getLong(), hash.getLong());
  }

  /** Whether it has all numbers of the other. */
  public boolean covers(SourceNumbers other) {
    int at = 0;
    for (Range range : other.ranges) {
      while (at < ranges.size() && ranges.get(at).last() < range.last()) {
        at++;
      }
      if (at == ranges.size() || ranges.get(at).first() > range.first()) {
        return false;
      }
    }
    return source.equals(other.source);
  }
}
