package io.parley.replica;

import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Checks;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * What a replica has, in a few bytes per origin, whatever their number of cells. Equal digests mean
 * equal state.
 *
 * <p>It is a hash tree over {@link Bucket}s, so two nodes need to exchange only the buckets that
 * differ (DeCandia et al., "Dynamo", 2007, section 4.7).
 */
public record Digest(OriginMap<Summary> summaries) {
  /** The digest of a replica that has nothing. */
  public static final Digest EMPTY = new Digest(Map.of());

  private static final Function<Summary, Long> VERSION = Summary::version;
  private static final OriginMap.Fold<Summary, Hash> HASH =
      new OriginMap.Fold<>(Digest::flatHash, Digest::branchHash);

  /**
   * One origin's part.
   *
   * @param version from 1
   * @param log size and root of its log
   * @param cells the hash over its other cells
   */
  public record Summary(long version, LogHead log, Hash cells) {
    /** Refuses a version below 1 and a log longer than the number of writes. */
    public Summary {
      Checks.atLeast("version", version, 1);
      Objects.requireNonNull(cells, "cells");
      if (log.size() > version) {
        throw new IllegalArgumentException(
            "log size: got " + log.size() + ", want <= version " + version);
      }
    }
  }

  /** Copies the map. */
  public Digest(Map<Origin, Summary> origins) {
    this(OriginMap.of(origins));
  }

  /** The number of origins. */
  public int size() {
    return summaries.size();
  }

  /** A sorted copy of all summaries. */
  public SortedMap<Origin, Summary> origins() {
    return summaries.sorted(Bucket.ALL);
  }

  /** The version vector. */
  public VersionVector vector() {
    return VersionVector.of(summaries.map(VERSION));
  }

  /** The state digest that users see. It takes time for every origin. */
  public Hash stateDigest() {
    return flatHash(origins().entrySet());
  }

  /** The hash by which nodes compare digests. It takes time only for what has changed. */
  public Hash root() {
    return hash(Bucket.ALL);
  }

  /** The hash of one bucket. */
  public Hash hash(Bucket bucket) {
    return summaries.fold(bucket, HASH);
  }

  /** One bucket as it is sent to a peer. */
  public DigestPart part(Bucket bucket) {
    return summaries.isSplit(bucket)
        ? new DigestPart(
            bucket,
            IntStream.range(0, Bucket.WIDTH).mapToObj(i -> hash(bucket.child(i))).toList(),
            EMPTY)
        : new DigestPart(bucket, List.of(), new Digest(summaries.sorted(bucket)));
  }

  /**
   * The hash of a split bucket. Its input begins with a 1, so it cannot equal that of {@link
   * #flatHash}.
   */
  static Hash branchHash(List<Hash> children) {
    ByteBuffer bytes = ByteBuffer.allocate(1 + children.size() * Hash.SIZE).put((byte) 1);
    children.forEach(child -> bytes.put(child.bytes()));
    return Hash.sha256(bytes.array());
  }

  static Hash flatHash(Collection<Map.Entry<Origin, Summary>> sorted) {
    int size =
        sorted.stream()
            .mapToInt(
                one ->
                    Integer.BYTES + one.getKey().node().length() + 3 * Long.BYTES + 2 * Hash.SIZE)
            .sum();
    ByteBuffer bytes = ByteBuffer.allocate(size);
    for (Map.Entry<Origin, Summary> one : sorted) {
      byte[] node = one.getKey().node().getBytes(StandardCharsets.US_ASCII);
      Summary summary = one.getValue();
      bytes.putInt(node.length).put(node).putLong(one.getKey().incarnation());
      bytes.putLong(summary.version()).putLong(summary.log().size());
      bytes.put(summary.log().root().bytes()).put(summary.cells().bytes());
    }
    return Hash.sha256(bytes.array());
  }
}
