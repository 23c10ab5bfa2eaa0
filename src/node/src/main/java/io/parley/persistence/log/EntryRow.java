package io.parley.persistence.log;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntrySummary;
import io.parley.replica.Stamp;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;
import java.util.Arrays;
import java.util.Optional;

/**
 * A stored log entry, read from its own row or from an {@link EntryBlock}.
 *
 * <p>If the entry has no body, as after an erasure, the column {@code payload} holds the reason (an
 * {@link Absence}), and the column {@code salt} holds a checksum of that reason. No body's prefix
 * has the length of that checksum, so the length tells the two cases apart.
 */
@Entity
@Table(name = "parley_entry")
public class EntryRow {
  private static final int CHECKSUM_BYTES = 8;

  /** The opposite of {@link #hasBody}, in SQL. */
  static final String SQL_ABSENT = "octet_length(e.salt) = " + CHECKSUM_BYTES;

  /** {@link OriginKey} with the sequence. */
  @Id long id;

  @Column(nullable = false)
  public long version;

  @Column(nullable = false)
  public long stamp;

  @Column(name = "media_type", nullable = false)
  String mediaType;

  @Column(name = "size_bytes", nullable = false)
  public int sizeBytes;

  /** The {@link EntryBody#prefix}. */
  @Column(name = "salt", nullable = false)
  byte[] prefix;

  /**
   * The body's digest if the header is plain, and otherwise the whole encoded header, which is
   * always longer. So a new header field needs no new column, for which H2 would copy the table.
   */
  @Column(nullable = false)
  byte[] digest;

  @Column(nullable = false)
  byte[] payload;

  /**
   * Decoded on first use. If a constructor supplied it, {@link #digest} stays unset until {@link
   * #insertable}.
   */
  @Transient private EntryHeader header;

  protected EntryRow() {}

  EntryRow(int originNo, Entry entry) {
    id = OriginKey.of(originNo, entry.sequence());
    version = entry.version();
    stamp = entry.timestamp();
    setHeader(entry.header());
    setBody(entry);
  }

  /** A row without its payload. */
  EntryRow(long id, long version, long stamp, EntryHeader header, byte[] prefix) {
    this.id = id;
    this.version = version;
    this.stamp = stamp;
    this.prefix = prefix;
    setHeader(header);
  }

  private void setHeader(EntryHeader known) {
    header = known;
    mediaType = known.mediaType();
    sizeBytes = known.size();
  }

  /** Takes the body or the absence of an entry. */
  final void setBody(Entry entry) {
    Absence absence = entry.absence();
    payload = absence == null ? entry.payload() : absence.encode();
    prefix = absence == null ? entry.body().prefix() : checksum(payload);
  }

  /** Sets the column that only a row of its own needs. */
  EntryRow insertable() {
    EntryHeader known = header();
    digest = known.isPlain() ? known.digest().bytes() : known.encode();
    return this;
  }

  private static byte[] checksum(byte[] absence) {
    return Arrays.copyOf(Hash.sha256(absence).bytes(), CHECKSUM_BYTES);
  }

  /** Whether it holds a body, intact or not. */
  public boolean hasBody() {
    return prefix.length != CHECKSUM_BYTES;
  }

  /** The size of the payload that a read would load. */
  public int payloadBytes() {
    return hasBody() ? sizeBytes : 0;
  }

  boolean matchesChecksum() {
    return Arrays.equals(prefix, checksum(payload));
  }

  private Absence absence() {
    if (!matchesChecksum()) {
      throw new IllegalArgumentException("The absence contradicts its checksum");
    }
    return Absence.decode(payload);
  }

  /** The attributes in its body, if it has one and they are readable. Nothing is checked. */
  public EntryAttributes attributes() {
    try {
      return EntryBody.attributesIn(prefix);
    } catch (IllegalArgumentException e) {
      return EntryAttributes.NONE;
    }
  }

  /** As {@link #unchecked}, for one of {@link EntryTable#outlines}. */
  Optional<EntrySummary> summary(Origin origin) {
    return hasBody()
        ? withoutBody(origin)
            .map(entry -> EntrySummary.withBody(entry.stamp(), entry.header(), prefix.length))
        : unchecked(origin).map(EntrySummary::of);
  }

  /** Whether {@link #header} is readable. */
  boolean hasHeader() {
    try {
      header();
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Throws an {@link IllegalArgumentException} if the columns contradict each other. */
  EntryHeader header() {
    if (header == null) {
      header = decodeHeader();
    }
    return header;
  }

  private EntryHeader decodeHeader() {
    if (digest.length == Hash.SIZE) {
      return new EntryHeader(sequence(), mediaType, sizeBytes, Hash.of(digest));
    }
    EntryHeader whole = EntryHeader.decode(digest);
    if (whole.sequence() != sequence()
        || whole.size() != sizeBytes
        || !whole.mediaType().equals(mediaType)) {
      throw new IllegalArgumentException("The header contradicts its row");
    }
    return whole;
  }

  public long sequence() {
    return OriginKey.number(id);
  }

  /** The leaf that the columns other than salt and payload give. */
  Hash leaf(Origin origin) {
    try {
      return MerkleTree.leafHash(header().canonical(new Stamp(origin, version, stamp)));
    } catch (IllegalArgumentException e) {
      return LogTree.UNKNOWN;
    }
  }

  /** The entry without its body, if the header is readable. Nothing else is checked. */
  public Optional<Entry> withoutBody(Origin origin) {
    try {
      return Optional.of(new Entry(new Stamp(origin, version, stamp), header(), null));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The entry, if the columns agree with each other. {@link LogTree} checks the rest. */
  Optional<Entry> unchecked(Origin origin) {
    try {
      Stamp written = new Stamp(origin, version, stamp);
      return Optional.of(
          hasBody()
              ? new Entry(written, header(), new EntryBody(prefix, payload))
              : new Entry(written, header(), null).without(absence()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
