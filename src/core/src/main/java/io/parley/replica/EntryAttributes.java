package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.field.Checks;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The optional fields of an entry's body. They may be personal data, so they are erased with the
 * body, and no proof reveals them.
 *
 * @param writer the user or token subject that appended the entry
 * @param fingerprint a hash of the payload's meaning, for formats with several encodings of one
 *     content. It is compared in place of the payload
 * @param copyOf for an entry that is written again under another origin: names the original
 * @param from for a copy from another cluster. Programs cannot use its type
 */
public record EntryAttributes(
    @Nullable String key,
    @Nullable Identity identity,
    @Nullable String writer,
    @Nullable Hash fingerprint,
    @Nullable String copyOf,
    @Nullable Provenance from) {
  /** The length limit of each text. */
  public static final int MAX_CHARS = 512;

  /** No field is set. */
  public static final EntryAttributes NONE = new EntryAttributes(null, null, null);

  private static final int TAG = 1;

  /**
   * The limit for the proof in a {@link Provenance}. It fits the longest attributes twice, because
   * headquarters passes a site's entries on.
   */
  private static final int MAX_PROOF_BYTES = 32 * 1024;

  /** Refuses invalid values with an {@link io.parley.crdt.InvalidInputException}. */
  public EntryAttributes {
    check("key", key);
    check("writer", writer);
    check("copy of", copyOf);
  }

  /** The fields of an entry that is no copy from another cluster. */
  public EntryAttributes(
      @Nullable String key,
      @Nullable Identity identity,
      @Nullable String writer,
      @Nullable Hash fingerprint,
      @Nullable String copyOf) {
    this(key, identity, writer, fingerprint, copyOf, null);
  }

  /** The fields of an ordinary append. */
  public EntryAttributes(
      @Nullable String key, @Nullable Identity identity, @Nullable String writer) {
    this(key, identity, writer, null, null);
  }

  /** Validates a key, id, source or writer. The error names {@code field}. */
  public static void check(String field, @Nullable String text) {
    if (text != null) {
      Checks.text(field, text, MAX_CHARS);
    }
  }

  /** The same fields with another writer. */
  public EntryAttributes withWriter(@Nullable String name) {
    return new EntryAttributes(key, identity, name, fingerprint, copyOf, from);
  }

  /** The {@link EntryHeader#partition} of an entry with this key. */
  public int partition() {
    return key == null ? EntryHeader.NO_PARTITION : partition(ErasureCell.hashOf(key));
  }

  static int partition(Hash ofKey) {
    return Math.floorMod(ByteBuffer.wrap(ofKey.bytes()).getInt(), EntryHeader.PARTITIONS);
  }

  @Nullable Hash identityHash(String stream) {
    return identity == null ? null : identity.hash(stream);
  }

  byte[] encode() {
    if (equals(NONE)) {
      return new byte[0];
    }
    CanonicalWriter out =
        new CanonicalWriter(TAG)
            .text(writer)
            .text(key)
            .text(identity == null ? null : identity.id())
            .text(identity == null ? null : identity.source())
            .number(identity == null ? 0 : identity.sequence())
            .bytes(fingerprint == null ? null : fingerprint.bytes())
            .text(copyOf);
    if (from != null) {
      out.text(from.site())
          .text(from.origin().node())
          .number(from.origin().incarnation())
          .number(from.sequence())
          .number(from.timestamp())
          .number(from.time() - from.timestamp())
          .number(from.skew())
          .bytes(from.proof());
    }
    return out.toByteArray();
  }

  private static @Nullable Provenance readProvenance(CanonicalReader in) {
    String site = in.text();
    if (site == null) {
      return null;
    }
    check("site", site);
    Origin origin = new Origin(in.name(), in.number());
    long sequence = in.natural();
    long timestamp = in.natural();
    long time = timestamp + in.number();
    long skew = in.number();
    byte[] proof = in.bytes();
    if (proof == null) {
      throw new IllegalArgumentException("proof: got none, want one beside a site");
    }
    return new Provenance(
        site,
        origin,
        sequence,
        timestamp,
        time,
        skew,
        Checks.bytes("proof", proof, MAX_PROOF_BYTES));
  }

  static EntryAttributes decode(byte[] bytes) {
    CanonicalReader in = new CanonicalReader(bytes);
    long tag = in.number();
    String writer = in.text();
    String key = in.text();
    String id = in.text();
    String source = in.text();
    long sequence = in.natural();
    byte[] fingerprint = in.bytes();
    EntryAttributes attributes =
        new EntryAttributes(
            key,
            id == null && source == null && sequence == 0
                ? null
                : new Identity(id, source, sequence),
            writer,
            fingerprint == null ? null : Hash.of(fingerprint),
            in.text(),
            readProvenance(in));
    in.end();
    if (tag != TAG || attributes.equals(NONE)) {
      throw new IllegalArgumentException(
          "attributes: got tag " + tag + ", want " + TAG + " and at least one field");
    }
    return attributes;
  }
}
