package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A log entry: immutable, one per (origin, sequence).
 *
 * <p>Its canonical bytes hold only a salted hash of the payload. So an entry can be proved without
 * being shown, and its payload can be erased without touching the log's tree.
 */
public final class Entry implements Cell {
  /** Long enough that nobody can guess a salt. */
  public static final int SALT_BYTES = 16;

  private static final int TAG = 1;

  private final Stamp stamp;
  private final long sequence;
  private final String mediaType;
  private final byte[] salt;
  private final byte[] payload;

  // Computed on demand. Racing threads compute the same values.
  private @Nullable Hash digest;
  private @Nullable Hash leaf;

  /**
   * Refuses values out of bounds with an {@link IllegalArgumentException}.
   *
   * @param sequence the number of the entry at its origin, from 0, without gaps
   * @param salt {@link #SALT_BYTES} random bytes, without which a short payload could be guessed
   *     from its hash; none for entries from before there were salts
   * @param payload at most {@link Limits#MAX_VALUE_BYTES} bytes
   */
  public Entry(Stamp stamp, long sequence, String mediaType, byte[] salt, byte[] payload) {
    Checks.atLeast("sequence", sequence, 0);
    Checks.mediaType(mediaType);
    Checks.bytes("payload", payload, Limits.MAX_VALUE_BYTES);
    if (salt.length != SALT_BYTES && salt.length != 0) {
      throw new IllegalArgumentException(
          "salt: got " + salt.length + " bytes, want " + SALT_BYTES + " or none");
    }
    if (sequence >= stamp.version()) {
      throw new IllegalArgumentException(
          "sequence: got " + sequence + ", want < version " + stamp.version());
    }
    this.stamp = stamp;
    this.sequence = sequence;
    this.mediaType = mediaType;
    this.salt = salt;
    this.payload = payload;
  }

  @Override
  public Stamp stamp() {
    return stamp;
  }

  /** Its number at its origin, from 0. */
  public long sequence() {
    return sequence;
  }

  /** The media type of its payload. */
  public String mediaType() {
    return mediaType;
  }

  /** Not a copy; do not change it. */
  public byte[] salt() {
    return salt;
  }

  /** Not a copy; do not change it. */
  public byte[] payload() {
    return payload;
  }

  /** The SHA-256 of the salt followed by the payload. */
  public Hash digest() {
    Hash known = digest;
    if (known == null) {
      known = Hash.sha256(salt, payload);
      digest = known;
    }
    return known;
  }

  /** Its hash in the Merkle tree of its log. */
  public Hash leaf() {
    Hash known = leaf;
    if (known == null) {
      known = MerkleTree.leafHash(canonical());
      leaf = known;
    }
    return known;
  }

  @Override
  public int weight() {
    return 112 + 3 * mediaType.length() + payload.length;
  }

  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }

  @Override
  public byte[] canonical() {
    return canonical(stamp, sequence, mediaType, payload.length, digest());
  }

  /**
   * The canonical bytes of an entry without its payload: the content is the tag 1 and the fields
   * sequence, media type, size, digest.
   */
  public static byte[] canonical(
      Stamp stamp, long sequence, String mediaType, int size, Hash digest) {
    return CanonicalWriter.cell(
        stamp,
        new CanonicalWriter(TAG)
            .number(sequence)
            .text(mediaType)
            .number(size)
            .hash(digest)
            .toByteArray());
  }

  @Override
  public boolean equals(@Nullable Object o) {
    return o instanceof Entry e
        && stamp.equals(e.stamp)
        && sequence == e.sequence
        && mediaType.equals(e.mediaType)
        && Arrays.equals(salt, e.salt)
        && Arrays.equals(payload, e.payload);
  }

  @Override
  public int hashCode() {
    return stamp.hashCode();
  }

  @Override
  public String toString() {
    return "Entry["
        + origin()
        + " v"
        + version()
        + " #"
        + sequence
        + " @"
        + timestamp()
        + " "
        + payload.length
        + " B]";
  }
}
