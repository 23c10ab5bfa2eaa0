package io.parley.app.view.index;

import io.parley.app.view.Correction;
import io.parley.app.view.EventTime;
import io.parley.app.view.Fate;
import io.parley.app.view.Period;
import io.parley.app.view.Reading;
import io.parley.app.view.RejectedNames;
import io.parley.app.view.Sighting;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.query.Label;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Part;
import io.parley.app.view.rows.Position;
import io.parley.crdt.VersionVector;
import io.parley.entry.FirstWrite;
import io.parley.merkle.Hash;
import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.replica.internal.IdWindow;
import io.parley.retention.internal.Originals;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a view keeps of one entry: where the entry is in the log, what the view has read from it,
 * and whether it counts. It has no payload.
 *
 * <p>Entries with the same identity are <b>copies</b>, of which normally only the first counts. An
 * <b>event</b> is an entry together with its copies and corrections; see {@link #event}.
 *
 * @param site where the entry came from; null for the cluster's own
 * @param digest the entry's digest, by which an erasure names it
 * @param entryKey the entry's own key, which need not be the view's
 * @param identity a hash of the entry's identity and stream
 * @param identified null without an identity or a body
 * @param copied whether the view has another entry with that identity
 * @param revision null for most rows that no correction concerns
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
    Reading reading,
    @Nullable Revision revision) {

  /** Only counted entries are in totals and searches. */
  public enum Status {
    COUNTED,
    /** An earlier or a billed entry has its identity and its content. */
    DUPLICATE,
    /** An earlier or a billed entry is its {@link Sighting rival}, with other content. */
    CONFLICT,
    /** See {@link Reading#rejection}. */
    REJECTED,
    /** A correction has taken its place. */
    VOIDED,
    /**
     * It is a correction that gives the view no event: a void, or a replacement that is skipped or
     * gone.
     */
    CORRECTION;

    /** The fate of a row with this status that no statement has read yet. */
    public Fate fate() {
      return switch (this) {
        case COUNTED -> Fate.UNBILLED;
        case DUPLICATE -> Fate.REPEATED;
        case CONFLICT -> Fate.CONFLICT;
        case REJECTED -> Fate.REJECTED;
        case VOIDED -> Fate.VOIDED;
        case CORRECTION -> throw new IllegalStateException("only events have a fate");
      };
    }

    /** Whether such rows appear in the view's list of rejected entries and conflicts. */
    public boolean isListed() {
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
  }

  /** The row of an entry that has no earlier copy. It is for a reader that knows no id window. */
  public static ViewRow of(ViewDefinition view, Entry entry, Reading reading) {
    return of(view, entry, reading, any -> IdWindow.UNLIMITED);
  }

  static ViewRow of(
      ViewDefinition view, Entry entry, Reading reading, Function<Entry, IdWindow> windows) {
    Key identity = identityOf(entry);
    String site = FirstWrite.site(entry);
    Identified identified =
        identity == null || !entry.hasBody()
            ? null
            : new Identified(Sighting.of(view, entry, reading), windows.apply(entry), site != null);
    return new ViewRow(
        entry.stamp(),
        entry.sequence(),
        entry.stream(),
        site,
        entry.digest(),
        entry.attributes().key(),
        identity,
        identified,
        reading.rejection() == null ? Status.COUNTED : Status.REJECTED,
        false,
        RejectedNames.withKey(view, entry, reading),
        Revision.of(entry));
  }

  /** The row of a correction that gives the view no event. The entry needs no body. */
  public static ViewRow ofCorrection(Entry entry) {
    return ofCorrection(
        entry.stamp(),
        entry.sequence(),
        entry.stream(),
        FirstWrite.site(entry),
        entry.digest(),
        Revision.of(entry));
  }

  /**
   * Such a row has no key, fields or values. It exists to keep the entries that it corrects voided.
   */
  static ViewRow ofCorrection(
      Stamp stamp,
      long sequence,
      String stream,
      @Nullable String site,
      Hash digest,
      @Nullable Revision revision) {
    return bare(stamp, sequence, stream, site, digest, null, revision);
  }

  /** A row without an event; see {@link #withoutEvent}. */
  private static ViewRow bare(
      Stamp stamp,
      long sequence,
      String stream,
      @Nullable String site,
      Hash digest,
      @Nullable Period owing,
      @Nullable Revision revision) {
    Status status = owing == null ? Status.CORRECTION : Status.CONFLICT;
    // The time is capped, because every range of times ends before EventTime.MAX.
    long time = Math.min(EventTime.MAX - 1, owing == null ? stamp.timestamp() : owing.start());
    Reading none =
        new Reading(time, null, List.of(), List.of(), owing == null ? null : Revision.NO_CREDIT);
    return new ViewRow(
        stamp, sequence, stream, site, digest, null, null, null, status, false, none, revision);
  }

  /**
   * Adds to the row of a correction what only its trace still knows: its site, and the events that
   * it has voided.
   */
  ViewRow completedBy(ViewRow traced) {
    Revision both =
        Objects.requireNonNull(revision)
            .correcting(Objects.requireNonNull(traced.revision).corrected());
    String known = site == null ? traced.site : site;
    return new ViewRow(
        stamp,
        sequence,
        stream,
        known,
        digest,
        entryKey,
        identity,
        identified,
        status,
        copied,
        reading,
        both);
  }

  /**
   * This row of a correction without its replacement, as if it were a void.
   *
   * @param owing the period that has lost the correction's credit, in which the row is then a
   *     conflict; null if there is none
   */
  public ViewRow withoutEvent(@Nullable Period owing) {
    return bare(stamp, sequence, stream, site, digest, owing, revision);
  }

  /** Whether this is a correction without an event, whose credit is lost. */
  public boolean isUncreditedVoid() {
    return Revision.NO_CREDIT.equals(reading.rejection());
  }

  /** Whether the row stands for an original or a replacement, whether that counts or not. */
  public boolean hasEvent() {
    return status != Status.CORRECTION && !isUncreditedVoid();
  }

  /**
   * See {@link #identity}. The entry needs no body. A correction has none, because it is no copy of
   * another.
   */
  public static @Nullable Key identityOf(Entry entry) {
    Hash identity = entry.header().identity();
    return identity == null || Correction.in(entry).isPresent()
        ? null
        : Revision.eventOf(identity, entry.stream());
  }

  /** The {@link #event} of an entry's row. The entry needs no body. */
  public static Key eventOf(Entry entry) {
    return Revision.eventOf(subjectOf(entry), entry.stream());
  }

  /** The event that the copy of a site's entry has at headquarters. It needs no body. */
  public static Key eventOfCopy(Entry entry, String site) {
    return Revision.eventOf(
        Originals.identity(site, subjectOf(entry)).hash(entry.stream()), entry.stream());
  }

  private static Hash subjectOf(Entry entry) {
    return Correction.in(entry).map(Correction::subject).orElseGet(() -> Originals.subject(entry));
  }

  /** A hash that the rows of an entry, its copies and its corrections share. */
  public Key event() {
    if (revision != null) {
      return revision.event();
    }
    return identity != null
        ? identity
        : Revision.eventOf(
            Originals.subject(new CopyNote(stamp.origin(), sequence, stamp.timestamp())), stream);
  }

  /** Null unless it is the row of a correction. */
  public @Nullable Correction correction() {
    return revision == null ? null : revision.correction();
  }

  /** The entry that a correction names, if its place is known. */
  Optional<EntryRef> original() {
    return Optional.ofNullable(correction()).map(Correction::original);
  }

  /** See {@link Revision#voidedBy}. */
  public List<Stamp> voidedBy() {
    return revision == null ? List.of() : revision.voidedBy();
  }

  /** Whether a correction within this cursor takes its place. */
  public boolean isVoidedAt(VersionVector cursor) {
    return revision != null
        && revision.voidedBy().stream().anyMatch(one -> one.version() <= cursor.get(one.origin()));
  }

  ViewRow revised(Revision next) {
    return with(status, copied, reading, next);
  }

  /** This row with another reading, which must give the same {@link Sighting}. */
  ViewRow withReading(Reading next) {
    return with(status, copied, next, revision);
  }

  /** With the fields and values that the view has got since the row was written. */
  ViewRow padded(ViewDefinition view) {
    int fields = view.fields().size();
    int values = view.values().size();
    boolean lacksSome = reading.fields().size() < fields || reading.values().size() < values;
    return lacksSome && reading.rejection() == null && hasEvent()
        ? withReading(reading.padded(fields, values))
        : this;
  }

  /** This row as it would be without these corrections. */
  ViewRow unrevised(Set<Stamp> corrections) {
    if (revision == null) {
      return this;
    }
    List<Stamp> others = voidedBy().stream().filter(one -> !corrections.contains(one)).toList();
    // The identity already gives the event, so such a row needs no revision unless it stays voided.
    Revision next =
        identity != null && others.isEmpty()
            ? null
            : new Revision(event(), correction(), others, Set.of());
    return with(status == Status.VOIDED ? Status.COUNTED : status, copied, reading, next);
  }

  private ViewRow with(Status next, boolean hasCopies, Reading read, @Nullable Revision revised) {
    Status actual = next == Status.COUNTED && read.rejection() != null ? Status.REJECTED : next;
    if (actual != Status.DUPLICATE
        && actual != Status.CORRECTION
        && revised != null
        && !revised.voidedBy().isEmpty()) {
      actual = Status.VOIDED;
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
        read,
        revised);
  }

  /** What is compared with the row's copies. The row must have an identity and a body. */
  public Sighting sighting() {
    return Objects.requireNonNull(identified).sighting();
  }

  /** The same row, as if its node had had another window. */
  public ViewRow within(IdWindow window) {
    Identified other =
        identified == null ? null : new Identified(sighting(), window, identified.ofSite());
    return new ViewRow(
        stamp, sequence, stream, site, digest, entryKey, identity, other, status, copied, reading,
        revision);
  }

  /**
   * This row with the status that it has among its copies. A rejected row never counts, and a
   * correction that has voided the row overrides every status of an event but that of a duplicate.
   */
  public ViewRow with(Status next, boolean hasCopies) {
    return with(next, hasCopies, reading, revision);
  }

  public EntryRef ref() {
    return new EntryRef(stamp.origin(), stamp.version());
  }

  Part part() {
    return new Part(stamp.origin(), stream);
  }

  /** The label of the row's cell in the window with this start. */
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
    // Rebuild enough of the header to ask the erasure. It does not look at the media type, size or
    // identity, so those are placeholders.
    EntryHeader header = new EntryHeader(sequence, "a/b", 0, digest, stream, partition, null);
    return erasure.coversHeader(new Entry(stamp, header, null));
  }

  /** Appends the row in the format of {@link RowCodec}. */
  public Bytes.Writer write(Bytes.Writer out) {
    return RowCodec.write(this, out);
  }

  public static ViewRow read(Bytes.Reader in) {
    return RowCodec.read(in);
  }
}
