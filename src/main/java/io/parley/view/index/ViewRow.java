package io.parley.view.index;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.replica.internal.IdWindow;
import io.parley.view.EntryReader;
import io.parley.view.Fate;
import io.parley.view.Reading;
import io.parley.view.Sighting;
import io.parley.view.ViewDefinition;
import io.parley.view.query.Label;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Key;
import io.parley.view.rows.Position;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a view keeps of one entry.
 *
 * @param site where the entry came from; null for the cluster's own
 * @param digest the entry's, by which an erasure names it
 * @param entryKey the entry's own key, which need not be the view's
 * @param identity a hash of the entry's identity and stream
 * @param identified null without an identity or a body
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
    @Nullable Identified identified,
    Status status,
    boolean copied,
    Reading reading) {

  /** Only counted entries are in totals and searches. */
  public enum Status {
    COUNTED,
    /** An earlier or a billed entry has its identity and its content. */
    DUPLICATE,
    /** An earlier or a billed entry is its {@link Sighting rival}, with other content. */
    CONFLICT,
    /** See {@link Reading#rejection}. */
    REJECTED;

    /** As long as no statement has read the row. */
    public Fate fate() {
      return switch (this) {
        case COUNTED -> Fate.UNBILLED;
        case DUPLICATE -> Fate.REPEATED;
        case CONFLICT -> Fate.CONFLICT;
        case REJECTED -> Fate.REJECTED;
      };
    }

    boolean isListed() {
      return this == CONFLICT || this == REJECTED;
    }
  }

  /**
   * What a row with an identity has to compare with the other rows of that identity.
   *
   * @param ofSite whether the entry is a copy from a site
   */
  public record Identified(Sighting sighting, IdWindow window, boolean ofSite) {
    /** As {@link Sighting#fate}. A rejected entry is told apart later. */
    public Status status(List<Sighting> others) {
      return switch (sighting.fate(window, ofSite, others)) {
        case REPEATED -> Status.DUPLICATE;
        case CONFLICT -> Status.CONFLICT;
        default -> Status.COUNTED;
      };
    }

    Bytes.Writer write(Bytes.Writer out) {
      out.bytes(sighting.write(ByteBuffer.allocate(Sighting.BYTES)).array())
          .natural(ofSite ? 1 : 0)
          .natural(window.retention())
          .natural(window.unheard().size());
      if (!window.unheard().isEmpty()) {
        new TreeMap<>(window.unheard()).forEach((node, since) -> out.text(node).natural(since));
      }
      return out;
    }

    static Identified read(Bytes.Reader in) {
      Sighting sighting = Sighting.read(ByteBuffer.wrap(in.key().bytes()));
      boolean ofSite = in.count() == 1;
      long retention = in.natural();
      Map<String, Long> unheard = new HashMap<>();
      for (int left = in.count(); left > 0; left--) {
        unheard.put(in.name(), in.natural());
      }
      return new Identified(sighting, new IdWindow(retention, unheard), ofSite);
    }
  }

  private static final Status[] STATUSES = Status.values();

  /** The row of an entry that has no earlier copy. It is for a reader that knows no id window. */
  public static ViewRow of(ViewDefinition view, Entry entry, Reading reading) {
    return of(view, entry, reading, any -> IdWindow.UNLIMITED);
  }

  static ViewRow of(
      ViewDefinition view, Entry entry, Reading reading, Function<Entry, IdWindow> windows) {
    Key identity = identityOf(entry);
    String site = EntryReader.site(entry);
    return new ViewRow(
            entry.stamp(),
            entry.sequence(),
            entry.stream(),
            site,
            entry.digest(),
            entry.attributes().key(),
            identity,
            identity == null || !entry.hasBody()
                ? null
                : new Identified(
                    Sighting.of(view, entry, reading), windows.apply(entry), site != null),
            Status.COUNTED,
            false,
            reading)
        .with(Status.COUNTED, false);
  }

  /** See {@link #identity}. The entry needs no body. */
  public static @Nullable Key identityOf(Entry entry) {
    Hash identity = entry.header().identity();
    // Users who share no stream may use one source's numbers independently.
    return identity == null
        ? null
        : new Bytes.Writer(64).bytes(identity.bytes()).text(entry.stream()).toHash(Keys.LONG_HASH);
  }

  /** The row must have an identity and a body. */
  public Sighting sighting() {
    return Objects.requireNonNull(identified).sighting();
  }

  /** The same row, as if its node had had another window. */
  public ViewRow within(IdWindow window) {
    Identified other =
        identified == null ? null : new Identified(sighting(), window, identified.ofSite());
    return new ViewRow(
        stamp, sequence, stream, site, digest, entryKey, identity, other, status, copied, reading);
  }

  /** The first copy of an identity is counted, unless it is rejected. */
  public ViewRow with(Status next, boolean hasCopies) {
    Status actual = next == Status.COUNTED && reading.rejection() != null ? Status.REJECTED : next;
    if (actual == status && hasCopies == copied) {
      return this;
    }
    return new ViewRow(
        stamp,
        sequence,
        stream,
        site,
        digest,
        entryKey,
        identity,
        identified,
        actual,
        hasCopies,
        reading);
  }

  public EntryRef ref() {
    return new EntryRef(stamp.origin(), stamp.version());
  }

  Part part() {
    return new Part(stamp.origin(), stream);
  }

  /**
   * @param start of its window
   */
  Label label(long start) {
    return new Label(start, stream, site, reading.key(), reading.fields());
  }

  Key position() {
    return Position.of(reading.time(), stamp);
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
  Bytes.Writer write(Bytes.Writer out) {
    boolean sameKey = Objects.equals(entryKey, reading.key());
    out.origin(stamp.origin())
        .natural(stamp.version())
        .fixed(stamp.timestamp())
        .natural(sequence)
        .text(stream)
        .text(site)
        .bytes(digest.bytes())
        .text(entryKey)
        .bytes(identity == null ? null : identity.bytes());
    if (identified != null) {
      identified.write(out);
    }
    out.natural(status.ordinal())
        .natural(copied ? 1 : 0)
        .fixed(reading.time())
        .natural(sameKey ? 1 : 0);
    if (!sameKey) {
      out.text(reading.key());
    }
    return out.lists(reading.fields())
        .lists(reading.values())
        .text(reading.rejection())
        .natural(reading.lenient() ? 1 : 0);
  }

  static ViewRow read(Bytes.Reader in) {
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
        identity == null ? null : Identified.read(in),
        STATUSES[in.count()],
        in.count() == 1,
        new Reading(
            in.fixed(),
            in.count() == 1 ? entryKey : in.text(),
            in.lists(),
            in.lists(),
            in.text(),
            List.of(),
            in.count() == 1));
  }
}
