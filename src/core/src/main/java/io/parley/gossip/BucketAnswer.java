package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.replica.DigestPart;
import java.util.List;

/**
 * The response to a {@link BucketRequest}: the requested parts of a digest, or as many of the first
 * ones as fit a message.
 */
public record BucketAnswer(Origin sender, List<DigestPart> parts) implements Message {
  /** An upper bound of what a hash takes in a message or in memory. */
  private static final int HASH_BYTES = 64;

  /** Copies the list. */
  public BucketAnswer {
    parts = List.copyOf(parts);
  }

  @Override
  public long weight() {
    return parts.stream()
        .mapToLong(
            part ->
                BucketRequest.BUCKET_BYTES
                    + (long) HASH_BYTES * part.children().size()
                    + DigestMessage.weight(part.origins(), null))
        .sum();
  }
}
