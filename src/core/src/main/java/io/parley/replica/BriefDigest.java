package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A digest for a replica with nearly the same state: the origins that changed recently, and one
 * hash over all. Its size does not depend on how many origins there ever were.
 *
 * @param listed the origins that changed recently. The receiver fills in the others from a digest
 *     that it has, and checks the result against the hash ({@link #inFull})
 * @param hash the full digest's {@link Digest#root}
 */
public record BriefDigest(Digest listed, Hash hash) {
  /** Refuses nulls. */
  public BriefDigest {
    Objects.requireNonNull(listed, "listed");
    Objects.requireNonNull(hash, "hash");
  }

  /**
   * Shortens a digest. It lists what changed since an earlier one, or nothing if that is more than
   * {@code max} origins.
   */
  public static BriefDigest of(Digest digest, Digest earlier, int max) {
    List<Map.Entry<Origin, Digest.Summary>> changed =
        digest.summaries().differences(earlier.summaries());
    Map<Origin, Digest.Summary> listed = new HashMap<>();
    if (changed.size() <= max) {
      changed.forEach(one -> listed.put(one.getKey(), one.getValue()));
    }
    return new BriefDigest(new Digest(listed), digest.root());
  }

  /** The digest that this one would stand for if all unlisted origins were as in {@code base}. */
  public Digest over(Digest base) {
    return new Digest(base.summaries().withAll(listed.origins()));
  }

  /** The full digest; empty if the unlisted origins differ in {@code base}. */
  public Optional<Digest> inFull(Digest base) {
    return Optional.of(over(base))
        .filter(all -> all.size() <= Limits.MAX_ORIGINS && all.root().equals(hash));
  }
}
