package io.parley.replica;

import io.parley.replica.internal.field.Checks;

/**
 * What a node no longer has of an origin, because it has cut the log or purged tombstones, and what
 * it still has to check as a result. It differs between nodes, and no digest covers it. Each number
 * is 0 if there is nothing to say.
 *
 * @param firstSequence the number of cut entries, which is the {@link LogStart#size}
 * @param cutVersion the version of the last cut entry
 * @param purgedVersion tombstones up to this version may be absent
 * @param purgedTimestamp the latest timestamp among them
 * @param unreconciled a version that peers must have before this node <b>reconciles</b> with them,
 *     which means comparing named cells. Until then it may hold values whose tombstones were purged
 *     before it got them (I20)
 * @param unverified the first version at which an entry may have arrived without its body, and has
 *     not been matched with an erasure, expiry or archiving. If none explains it, the body is
 *     fetched (I19)
 * @param removals how many values reconciling has removed. Such a removal has no version, so
 *     watchers notice it by this count
 */
public record Pruning(
    long firstSequence,
    long cutVersion,
    long purgedVersion,
    long purgedTimestamp,
    long unreconciled,
    long unverified,
    long removals) {

  /** Everything is here. */
  public static final Pruning NONE = new Pruning(0, 0, 0, 0, 0, 0, 0);

  private static final int TAG = 1;

  Pruning cut(LogStart start) {
    return new Pruning(
        start.size(),
        start.version(),
        purgedVersion,
        purgedTimestamp,
        unreconciled,
        unverified,
        removals);
  }

  Pruning purged(long version, long timestamp) {
    return new Pruning(
        firstSequence,
        cutVersion,
        Math.max(purgedVersion, version),
        Math.max(purgedTimestamp, timestamp),
        unreconciled,
        unverified,
        removals);
  }

  Pruning withUnreconciled(long version) {
    return new Pruning(
        firstSequence, cutVersion, purgedVersion, purgedTimestamp, version, unverified, removals);
  }

  Pruning unreconciledUpTo(long version) {
    return withUnreconciled(Math.max(unreconciled, version));
  }

  Pruning withUnverified(long version) {
    return new Pruning(
        firstSequence, cutVersion, purgedVersion, purgedTimestamp, unreconciled, version, removals);
  }

  Pruning removed() {
    return new Pruning(
        firstSequence,
        cutVersion,
        purgedVersion,
        purgedTimestamp,
        unreconciled,
        unverified,
        removals + 1);
  }

  /** Whether this entry of the origin lacks its body, and may yet get it. */
  public boolean isUnverified(Entry entry) {
    return unverified > 0 && entry.version() >= unverified && entry.absence() != null;
  }

  /** The canonical bytes; at most 80. */
  public byte[] encode() {
    return new CanonicalWriter(TAG)
        .number(firstSequence)
        .number(cutVersion)
        .number(purgedVersion)
        .number(purgedTimestamp)
        .number(unreconciled)
        .number(unverified)
        .number(removals)
        .toByteArray();
  }

  /** Reads what {@link #encode} wrote, or throws an {@link IllegalArgumentException}. */
  public static Pruning decode(byte[] bytes) {
    CanonicalReader in = new CanonicalReader(bytes);
    Checks.range("tag", in.number(), TAG, TAG);
    Pruning pruning =
        new Pruning(
            in.natural(),
            in.natural(),
            in.natural(),
            in.natural(),
            in.natural(),
            in.natural(),
            in.natural());
    in.end();
    return pruning.equals(NONE) ? NONE : pruning;
  }
}
