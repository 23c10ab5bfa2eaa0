package io.parley.replica;

import io.parley.crdt.Bucket;
import io.parley.merkle.Hash;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Another replica's digest while it is put together from the root down. A bucket is taken from a
 * digest that is already here if its hash matches. Each part that arrives is checked against the
 * hash in its parent. Not thread-safe.
 */
public final class PartialDigest {
  private final Hash root;
  private final Map<Bucket, Hash> missing = new LinkedHashMap<>();
  private Digest found = Digest.EMPTY;

  /** Begins with nothing but the root. */
  public PartialDigest(Hash root) {
    this.root = root;
    missing.put(Bucket.ALL, root);
  }

  /** The root of the whole. */
  public Hash root() {
    return root;
  }

  /** The buckets that are here so far. */
  public Digest found() {
    return found;
  }

  /**
   * Up to {@code max} buckets to ask for. Empty once the digest is complete, or has turned out too
   * large.
   */
  public List<Bucket> missing(int max) {
    return found.size() > Limits.MAX_ORIGINS
        ? List.of()
        : missing.keySet().stream().limit(max).toList();
  }

  /** The whole digest; empty while something is missing, and if the parts make no valid digest. */
  public Optional<Digest> complete() {
    return Optional.of(found)
        .filter(all -> all.size() <= Limits.MAX_ORIGINS && all.root().equals(root));
  }

  /**
   * Takes a part, and returns whether it was missing.
   *
   * @param sources digests that probably have some buckets in common with this one
   */
  public boolean add(DigestPart part, List<Digest> sources) {
    Bucket bucket = part.bucket();
    Hash hash = missing.get(bucket);
    if (hash == null || !hash.equals(part.hash())) {
      return false;
    }
    missing.remove(bucket);
    // A source comes first, so that equal buckets of many peers take memory once.
    if (copy(bucket, hash, sources) || copy(bucket, hash, List.of(part.origins()))) {
      return true;
    }
    for (int i = 0; i < Bucket.WIDTH; i++) {
      Hash child = part.children().get(i);
      if (!child.equals(Digest.EMPTY.root()) && !copy(bucket.child(i), child, sources)) {
        missing.put(bucket.child(i), child);
      }
    }
    return true;
  }

  private boolean copy(Bucket bucket, Hash hash, List<Digest> sources) {
    for (Digest source : sources) {
      if (source.hash(bucket).equals(hash)) {
        found = new Digest(found.summaries().with(bucket, source.summaries()));
        return true;
      }
    }
    return false;
  }
}
