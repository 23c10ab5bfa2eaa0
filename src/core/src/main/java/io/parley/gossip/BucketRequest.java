package io.parley.gossip;

import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import java.util.List;

/**
 * Asks for parts of a digest that the receiver has sent in a {@link BriefMessage}. A digest is a
 * hash tree over buckets of origins, so only the buckets that differ have to travel.
 *
 * @param digest the root hash of that digest
 * @param buckets at most {@link #MAX_BUCKETS}
 */
public record BucketRequest(Origin sender, Hash digest, List<Bucket> buckets) implements Message {
  /** About as many as one answer holds. */
  public static final int MAX_BUCKETS = 256;

  /** An upper bound of what a bucket's name takes in a message. */
  static final int BUCKET_BYTES = 16;

  /** Refuses too many buckets. */
  public BucketRequest {
    buckets = List.copyOf(buckets);
    if (buckets.size() > MAX_BUCKETS) {
      throw new IllegalArgumentException(
          "buckets: got " + buckets.size() + ", want at most " + MAX_BUCKETS);
    }
  }

  @Override
  public long weight() {
    return (long) BUCKET_BYTES * buckets.size();
  }
}
