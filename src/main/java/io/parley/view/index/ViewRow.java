package io.parley.view.index;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.view.EntryReader;
import io.parley.view.Reading;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a view keeps of one entry.
 *
 * @param site where the entry came from; null for the cluster's own
 * @param digest the entry's, by which an erasure names it
 * @param entryKey the entry's own key, which need not be the view's
 * @param identity a hash of the entry's identity and stream
 * @param copied whether the view has another entry with that identity
 */
public record ViewRow(
    Stamp stamp,
    long sequence,
    String stream,
    @Nullable String site,
    Hash digest,
    @Nullable String entryKey,
    @Nullable Key identity,
    Status status,
    boolean copied,
    Reading reading) {

  /** Only counted entries are in totals and searches. */
  public enum Status {
    COUNTED,
    /** An earlier entry has its identity and its content. */
    DUPLICATE,
    /** An earlier entry has its identity, with other content. */
    CONFLICT,
    /** See {@link Reading#rejection}. */
    REJECTED;

    boolean isListed() {
      return this == CONFLICT || this == REJECTED;
    }
  }

  private static final Status[] STATUSES = Status.values();

  /** The row of an entry that has no earlier copy. */
  public static ViewRow of(Entry entry, Reading reading) {
    Hash identity = entry.header().identity();
    // Users who share no stream may use one source's numbers independently.
    Key inStream =
        identity == null
            ? null
            : new Bytes.Writer()
                .bytes(identity.bytes())
                .text(entry.stream())
                .toHash(Keys.LONG_HASH);
    return new ViewRow(
            entry.stamp(),
            entry.sequence(),
            entry.stream(),
            EntryReader.site(entry),
            entry.digest(),
            entry.attributes().key(),
            inStream,
            Status.COUNTED,
            false,
            reading)
        .with(Status.COUNTED, false);
  }

  /** The first copy of an identity is counted, unless it is rejected. */
  ViewRow with(Status next, boolean hasCopies) {
    Status actual = next == Status.COUNTED && reading.rejection() != null ? Status.REJECTED : next;
    return new ViewRow(
        stamp, sequence, stream, site, digest, entryKey, identity, actual, hasCopies, reading);
  }

  public EntryRef ref() {
    return new EntryRef(stamp.origin(), stamp.version());
  }

  Part part() {
    return new Part(stamp.origin(), stream);
  }

  Key position() {
    return Keys.position(reading.time(), stamp);
  }

  boolean isErasedBy(ErasureCell erasure) {
    if (erasure.entry() == null
        && (entryKey == null || !ErasureCell.hashOf(entryKey).equals(erasure.target()))) {
      return false;
    }
    int partition = new EntryAttributes(entryKey, null, null).partition();
    // An erasure does not depend on the media type, size or identity.
    EntryHeader header = new EntryHeader(sequence, "a/b", 0, digest, stream, partition, null);
    return erasure.coversHeader(new Entry(stamp, header, null));
  }

  @SuppressWarnings("EnumOrdinal") // Another order needs a new Keys.FORMAT.
  byte[] encode() {
    boolean sameKey = Objects.equals(entryKey, reading.key());
    Bytes.Writer out =
        new Bytes.Writer()
            .origin(stamp.origin())
            .natural(stamp.version())
            .fixed(stamp.timestamp())
            .natural(sequence)
            .text(stream)
            .text(site)
            .bytes(digest.bytes())
            .text(entryKey)
            .bytes(identity == null ? null : identity.bytes())
            .natural(status.ordinal())
            .natural(copied ? 1 : 0)
            .fixed(reading.time())
            .natural(sameKey ? 1 : 0);
    if (!sameKey) {
      out.text(reading.key());
    }
    return out.lists(reading.fields()).lists(reading.values()).text(reading.rejection()).toBytes();
  }

  static ViewRow decode(byte[] bytes) {
    Bytes.Reader in = new Bytes.Reader(bytes);
    Stamp stamp = new Stamp(in.origin(), in.natural(), in.fixed());
    long sequence = in.natural();
    String stream = in.name();
    String site = in.text();
    Hash digest = Hash.of(in.key().bytes());
    String entryKey = in.text();
    byte[] identity = in.bytes();
    return new ViewRow(
        stamp,
        sequence,
        stream,
        site,
        digest,
        entryKey,
        identity == null ? null : new Key(identity),
        STATUSES[in.count()],
        in.count() == 1,
        new Reading(
            in.fixed(), in.count() == 1 ? entryKey : in.text(), in.lists(), in.lists(), in.text()));
  }
}
