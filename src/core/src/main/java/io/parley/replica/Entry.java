package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A log entry: immutable, one per (origin, sequence).
 *
 * <p>It is a header and a body that may be absent. Its canonical bytes hold only the header, so an
 * entry can be proved without being shown.
 */
public final class Entry implements Cell {
  /** Long enough that nobody can guess a salt. */
  public static final int SALT_BYTES = 16;

  /** The stream of entries that name none. */
  public static final String DEFAULT_STREAM = "default";

  private final Stamp stamp;
  private final EntryHeader header;
  private final @Nullable EntryBody body;
  private final @Nullable Absence absence;

  // Computed on demand. Racing threads compute the same value.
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
    this(stamp, sequence, mediaType, new EntryBody(salt, payload));
  }

  private Entry(Stamp stamp, long sequence, String mediaType, EntryBody body) {
    this(stamp, new EntryHeader(sequence, mediaType, body.payload().length, body.digest()), body);
  }

  /** Refuses parts that do not belong together with an {@link IllegalArgumentException}. */
  public Entry(Stamp stamp, EntryHeader header, @Nullable EntryBody body) {
    this(stamp, header, body == null ? null : checked(body, header), null);
  }

  private Entry(
      Stamp stamp, EntryHeader header, @Nullable EntryBody body, @Nullable Absence absence) {
    if (header.sequence() >= stamp.version()) {
      throw new IllegalArgumentException(
          "sequence: got " + header.sequence() + ", want < version " + stamp.version());
    }
    this.stamp = stamp;
    this.header = header;
    this.body = body;
    this.absence = absence;
  }

  private static EntryBody checked(EntryBody body, EntryHeader header) {
    if (body.payload().length != header.size() || !body.digest().equals(header.digest())) {
      throw new IllegalArgumentException("body: got another size or digest, want the header's");
    }
    if (body.attributes().partition() != header.partition()
        || !Objects.equals(body.attributes().identityHash(header.stream()), header.identity())) {
      throw new IllegalArgumentException("body: got another key or identity, want the header's");
    }
    return body;
  }

  /** As {@link NewEntry#at}. The header is made from the body, so they need no comparison. */
  static Entry of(NewEntry next, @Nullable Hash identity, Stamp stamp, long sequence, byte[] salt) {
    EntryBody body = EntryBody.of(salt, next.attributes(), next.payload());
    EntryHeader header =
        new EntryHeader(
            sequence,
            next.mediaType(),
            next.payload().length,
            body.digest(),
            next.stream(),
            next.attributes().partition(),
            identity);
    return new Entry(stamp, header, body, null);
  }

  /** The same entry without its body. */
  public Entry without(Absence why) {
    return new Entry(stamp, header, null, why);
  }

  /** Why the body is gone; null if it is here, or was merely not read. */
  public @Nullable Absence absence() {
    return absence;
  }

  /** Whether the body has moved to the archive. */
  public boolean isArchived() {
    return absence != null && absence.cause() == Absence.Cause.ARCHIVED;
  }

  /**
   * Reads {@link #canonical} bytes, which have no body, or throws an {@link
   * IllegalArgumentException}.
   */
  public static Entry decode(byte[] canonical) {
    CanonicalReader in = new CanonicalReader(canonical);
    Stamp stamp = new Stamp(new Origin(in.name(), in.number()), in.natural(), in.natural());
    // The header follows the stamp's fields, so it begins where a cell without content would end.
    int header = CanonicalWriter.cell(stamp, new byte[0]).length;
    return new Entry(
        stamp, EntryHeader.decode(Arrays.copyOfRange(canonical, header, canonical.length)), null);
  }

  /** The same header and body under another stamp. */
  public Entry at(Stamp other) {
    return new Entry(other, header, body, absence);
  }

  /** The header, which is hashed into the log's tree together with the stamp. */
  public EntryHeader header() {
    return header;
  }

  /** Without a body, {@link #body}, {@link #salt} and {@link #payload} throw. */
  public boolean hasBody() {
    return body != null;
  }

  /** Throws an {@link IllegalStateException} if it is absent. */
  public EntryBody body() {
    if (body == null) {
      throw new IllegalStateException(this + " has no body");
    }
    return body;
  }

  @Override
  public Stamp stamp() {
    return stamp;
  }

  /** Its number at its origin, from 0. */
  public long sequence() {
    return header.sequence();
  }

  /** The media type of its payload. */
  public String mediaType() {
    return header.mediaType();
  }

  /** The name of its stream. */
  public String stream() {
    return header.stream();
  }

  /** Key, identity and writer; none if the body is absent. */
  public EntryAttributes attributes() {
    return body == null ? EntryAttributes.NONE : body.attributes();
  }

  /** All that is hashed before the payload: the {@link EntryBody#prefix}. Do not change it. */
  public byte[] salt() {
    return body().prefix();
  }

  /** Not a copy; do not change it. */
  public byte[] payload() {
    return body().payload();
  }

  /** The SHA-256 of the salt followed by the payload. */
  public Hash digest() {
    return header.digest();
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
    return weight(header, absence == null ? header.size() : absence.weight(), attributeBytes());
  }

  /**
   * An upper bound of an entry's size in bytes. The constants allow for the fields of fixed size,
   * and a char of the media type takes at most 3 bytes. Stored usage totals are sums of these
   * weights, so they rely on this formula.
   *
   * @param content the size of the payload, or the weight of the absence
   */
  static int weight(EntryHeader header, int content, int attributeBytes) {
    // An encoded header adds two hashes. Attributes are held both encoded and decoded.
    int optional = (header.isPlain() ? 0 : 96 + header.stream().length()) + 2 * attributeBytes;
    return 112 + 3 * header.mediaType().length() + content + optional;
  }

  private int attributeBytes() {
    return body == null ? 0 : Math.max(0, body.prefix().length - SALT_BYTES);
  }

  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }

  @Override
  public byte[] canonical() {
    return header.canonical(stamp);
  }

  /**
   * The canonical bytes of an entry without its payload: the content is the tag 1 and the fields
   * sequence, media type, size, digest.
   */
  public static byte[] canonical(
      Stamp stamp, long sequence, String mediaType, int size, Hash digest) {
    return CanonicalWriter.cell(
        stamp, EntryHeader.required(sequence, mediaType, size, digest).toByteArray());
  }

  @Override
  public boolean equals(@Nullable Object o) {
    return o instanceof Entry e
        && stamp.equals(e.stamp)
        && header.equals(e.header)
        && hasBody() == e.hasBody();
  }

  @Override
  public int hashCode() {
    return stamp.hashCode();
  }

  @Override
  public String toString() {
    return "Entry[%s v%s #%s @%s %s B]"
        .formatted(origin(), version(), sequence(), timestamp(), header.size());
  }
}
