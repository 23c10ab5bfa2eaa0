package io.parley.replica;

import io.parley.merkle.Hash;

/**
 * The part of an {@link Entry} that is hashed into its leaf, and so can never be erased.
 *
 * <p>A new field is optional, and goes at the end of {@link #encode} and {@link #decode}. Leaves,
 * messages, the redo log and the stores then carry it, and headers without it keep their bytes.
 *
 * @param sequence the number of the entry at its origin, from 0, without gaps
 * @param size of the payload, in bytes
 * @param digest the {@link EntryBody#digest}
 */
public record EntryHeader(long sequence, String mediaType, int size, Hash digest) {
  private static final int TAG = 1;

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public EntryHeader {
    Checks.atLeast("sequence", sequence, 0);
    Checks.mediaType(mediaType);
    checkedSize(size);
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
    EntryHeader header =
        new EntryHeader(in.natural(), in.name(), checkedSize(in.natural()), in.hash());
    in.end();
    return header;
  }

  /** The tag 1 and the fields, in canonical form. */
  public byte[] encode() {
    return required(sequence, mediaType, size, digest).toByteArray();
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
    return equals(new EntryHeader(sequence, mediaType, size, digest));
  }

  private static int checkedSize(long size) {
    if (size < 0 || size > Limits.MAX_VALUE_BYTES) {
      throw new IllegalArgumentException(
          "size: got " + size + ", want 0 to " + Limits.MAX_VALUE_BYTES);
    }
    return (int) size;
  }
}
