package io.parley.gossip.internal.send;

import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.gossip.BucketAnswer;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.merkle.Hash;
import io.parley.replica.BriefDigest;
import io.parley.replica.Digest;
import io.parley.replica.DigestPart;
import io.parley.replica.Limits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Shortens this node's digests and keeps the latest ones, because peers refer to them by their
 * hashes.
 */
public final class SentDigests {
  /**
   * The most digests that are kept, which is several seconds' worth at the shortest interval of
   * rounds. Successive digests share most of their memory.
   */
  private static final int MAX_KEPT = 512;

  /**
   * The most recently changed origins that a brief digest lists if the receiver knows no earlier
   * digest. In most clusters, fewer nodes than this write at the same time.
   */
  private static final int MAX_RECENT = 64;

  /**
   * How long an unused digest is kept, which is far longer than a fast peer takes to answer. The
   * limit on their number is not enough: while a node catches up, its digests differ widely and
   * share little memory.
   */
  private static final long KEEP_MICROS = 30_000_000;

  private record Kept(Digest digest, long used) {}

  /** The least recently used first. */
  private final Map<Hash, Kept> kept = new LinkedHashMap<>(16, 0.75f, true);

  private long now;
  private Digest atThisRound;
  private Digest atLastRound;

  public SentDigests(Digest present) {
    atThisRound = present;
    atLastRound = present;
  }

  /**
   * Begins a round, and drops the digests that have not been used for long.
   *
   * @param allowance as {@link RoundTrips#allowance}
   */
  public void round(Digest present, long elapsed, long allowance) {
    kept.values().removeIf(one -> now - one.used() > KEEP_MICROS + allowance);
    now = elapsed;
    atLastRound = atThisRound;
    atThisRound = present;
  }

  /**
   * Shortens a digest to the origins that have changed, and keeps the whole one for {@link #find}.
   *
   * @param known an earlier digest that the receiver knows; null: list what changed recently, since
   *     that may still be on its way there
   */
  public BriefDigest brief(Digest digest, @Nullable Digest known) {
    kept.put(digest.root(), new Kept(digest, now));
    if (kept.size() > MAX_KEPT) {
      kept.remove(kept.keySet().iterator().next());
    }
    return known == null
        ? BriefDigest.of(digest, atLastRound, MAX_RECENT)
        : BriefDigest.of(digest, known, Limits.MAX_MESSAGE_ORIGINS);
  }

  public Optional<Digest> find(Hash root) {
    return Optional.ofNullable(
            kept.computeIfPresent(root, (same, one) -> new Kept(one.digest(), now)))
        .map(Kept::digest);
  }

  /** The requested buckets of a digest, or as many of the first ones as fit a message. */
  public static BucketAnswer answer(Origin sender, Digest digest, List<Bucket> buckets) {
    List<DigestPart> parts = new ArrayList<>();
    int origins = 0;
    for (Bucket bucket : buckets) {
      DigestPart part = digest.part(bucket);
      origins += part.origins().size();
      if (origins > Limits.MAX_MESSAGE_ORIGINS) {
        break;
      }
      parts.add(part);
    }
    return new BucketAnswer(sender, parts);
  }
}
