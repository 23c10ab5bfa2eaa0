package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A digest for a replica with nearly the same state: a few origins in full, and one hash over all
 * others. Its size does not depend on how many origins there ever were.
 *
 * <p>It lists the origins whose version probably differs at the other replica. It also lists the
 * origins that wrote most recently, because the other replica may have more of them by now.
 *
 * @param listed at most {@link #MAX_LISTED} origins
 * @param others the state digest of all that is not listed
 */
public record BriefDigest(Digest listed, Hash others) {
  /** This many origins and the rest of a message fit in 2 KiB, even with the longest node ids. */
  public static final int MAX_LISTED = 10;

  /** Refuses nulls and more origins than {@link #MAX_LISTED}. */
  public BriefDigest {
    Objects.requireNonNull(others, "others");
    if (listed.origins().size() > MAX_LISTED) {
      throw new IllegalArgumentException(
          "listed origins: got " + listed.origins().size() + ", want at most " + MAX_LISTED);
    }
  }

  /**
   * Shortens a replica's digest. Empty if the result would not be shorter, or if the other replica
   * could not expand it.
   *
   * @param known what the other replica is thought to have
   */
  static Optional<BriefDigest> of(ReplicaState state, Digest digest, VersionVector known) {
    List<Origin> differing = new ArrayList<>();
    int shared = 0;
    for (OriginState one : state.origins().values()) {
      long there = known.get(one.origin());
      if (there > 0) {
        shared++;
      }
      if (there != one.version()) {
        differing.add(one.origin());
      }
    }
    if (digest.origins().size() <= MAX_LISTED
        || differing.size() > MAX_LISTED
        || shared < known.asMap().size()) {
      return Optional.empty();
    }
    TreeMap<Origin, Digest.Summary> listed = new TreeMap<>();
    TreeMap<Origin, Digest.Summary> others = new TreeMap<>(digest.origins());
    Stream.concat(differing.stream(), latestWritten(state))
        .distinct()
        .limit(MAX_LISTED)
        .forEach(origin -> listed.put(origin, others.remove(origin)));
    return Optional.of(new BriefDigest(new Digest(listed), new Digest(others).stateDigest()));
  }

  private static Stream<Origin> latestWritten(ReplicaState state) {
    return state.origins().values().stream()
        .sorted(Comparator.comparingLong(OriginState::timestamp).reversed())
        .map(OriginState::origin);
  }

  /**
   * Expands this to the full digest.
   *
   * @param here the digest of the replica that reads it
   * @return empty if the unlisted origins differ here
   */
  public Optional<Digest> inFull(Digest here) {
    TreeMap<Origin, Digest.Summary> all = new TreeMap<>(here.origins());
    all.keySet().removeAll(listed.origins().keySet());
    if (all.size() + listed.origins().size() > Limits.MAX_ORIGINS
        || !new Digest(all).stateDigest().equals(others)) {
      return Optional.empty();
    }
    all.putAll(listed.origins());
    return Optional.of(new Digest(all));
  }
}
