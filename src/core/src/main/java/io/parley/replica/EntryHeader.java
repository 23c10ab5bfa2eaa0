package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Checks;
import org.jspecify.annotations.Nullable;

/**
 * The part of an {@link Entry} that is hashed into its leaf, and so can never be erased.
 *
 * <p>A new field is optional, and goes at the end of {@link #encode} and {@link #decode}. Leaves,
 * messages, the redo log and the stores then carry it, and headers without it keep their bytes.
 *
 * @param sequence the number of the entry at its origin, from 0, without gaps
 * @param size of the payload, in bytes
 * @param digest the {@link EntryBody#digest}
 * @param partition a hash of the key, below {@link #PARTITIONS}; or {@link #NO_PARTITION}
 * @param identity the {@link Identity#hash}
 */
public record EntryHeader(
    long sequence,
    String mediaType,
    int size,
    Hash digest,
    String stream,
    int partition,
    @Nullable Hash identity) {
  /** Few enough that a partition does not reveal its key. */
  public static final int PARTITIONS = 1024;

  /** The partition of an entry without a key. */
  public static final int NO_PARTITION = -1;

  private static final int TAG = 1;

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public EntryHeader {
    Checks.atLeast("sequence", sequence, 0);
    Checks.mediaType(mediaType);
    checkedSize(size);
    checkedPartition(partition);
    if (!Entry.DEFAULT_STREAM.equals(stream)) {
      StreamPattern.requireName(stream);
    }
  }

  /** A header without optional fields. */
  public EntryHeader(long sequence, String mediaType, int size, Hash digest) {
    this(sequence, mediaType, size, digest, Entry.DEFAULT_STREAM, NO_PARTITION, null);
  }

  /**
   * Reads what {@link #encode} wrote, and refuses other bytes with an {@link
   * IllegalArgumentException}.
   */
  public static EntryHeader decode(byte[] bytes) {
    CanonicalReader in = new CanonicalReader(bytes);
    long tag = in.number();
    if (tag != TAG) {
      throw new IllegalArgumentException("header's tag: got " + tag + ", want " + TAG);
    }
    long sequence = in.natural();
    String mediaType = in.name();
    int size = checkedSize(in.natural());
    Hash digest = in.hash();
    String stream = in.text();
    int partition = checkedPartition(in.natural() - 1);
    byte[] identity = in.bytes();
    in.end();
    if (Entry.DEFAULT_STREAM.equals(stream)) {
      throw new IllegalArgumentException("stream: got default, want it left out");
    }
    return new EntryHeader(
        sequence,
        mediaType,
        size,
        digest,
        stream == null ? Entry.DEFAULT_STREAM : stream,
        partition,
        identity == null ? null : Hash.of(identity));
  }

  /**
   * The tag 1 and the fields, in canonical form. The default stream is written as null, and the
   * partition plus 1, so that both count as absent in a header that does not use them.
   */
  public byte[] encode() {
    return required(sequence, mediaType, size, digest)
        .text(stream.equals(Entry.DEFAULT_STREAM) ? null : stream)
        .number(partition + 1L)
        .bytes(identity == null ? null : identity.bytes())
        .toByteArray();
  }

  static CanonicalWriter required(long sequence, String mediaType, int size, Hash digest) {
    return new CanonicalWriter(TAG).number(sequence).text(mediaType).number(size).hash(digest);
  }

  /** The canonical bytes of the entry with this stamp. */
  public byte[] canonical(Stamp stamp) {
    return CanonicalWriter.cell(stamp, encode());
  }

  /** Whether it has no optional field. Messages and rows have a shorter form for such a header. */
  public boolean isPlain() {
    return stream.equals(Entry.DEFAULT_STREAM) && partition == NO_PARTITION && identity == null;
  }

  private static int checkedPartition(long partition) {
    if (partition < NO_PARTITION || partition >= PARTITIONS) {
      throw new IllegalArgumentException(
          "partition: got " + partition + ", want below " + PARTITIONS);
    }
    return (int) partition;
  }

  private static int checkedSize(long size) {
    if (size < 0 || size > Limits.MAX_VALUE_BYTES) {
      throw new IllegalArgumentException(
          "size: got " + size + ", want 0 to " + Limits.MAX_VALUE_BYTES);
    }
    return (int) size;
  }
}
