package io.parley.replica;

import io.parley.crdt.Bucket;
import io.parley.merkle.Hash;
import java.util.List;

/**
 * One bucket of a {@link Digest}: the hashes of its children if it is split, or else its origins.
 *
 * @param children 16 hashes, or none
 * @param origins empty if there are children
 */
public record DigestPart(Bucket bucket, List<Hash> children, Digest origins) {
  /** Refuses children where there can be none. */
  public DigestPart {
    children = List.copyOf(children);
    int want = bucket.depth() == Bucket.MAX_DEPTH || origins.size() > 0 ? 0 : Bucket.WIDTH;
    if (!children.isEmpty() && children.size() != want) {
      throw new IllegalArgumentException(
          "children of " + bucket + ": got " + children.size() + ", want " + want);
    }
  }

  /** The bucket's hash. */
  public Hash hash() {
    return children.isEmpty() ? origins.hash(bucket) : Digest.branchHash(children);
  }
}
