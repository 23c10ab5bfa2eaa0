package io.parley.app.site.service.transfer;

import io.parley.app.site.Wire;
import io.parley.app.site.proto.EntryErasure;
import io.parley.app.site.proto.Written;
import io.parley.merkle.Hash;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.LogIndex;
import io.parley.replica.internal.Provenance;
import io.parley.retention.internal.Originals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds this cluster's copy of an entry that the other end of a site link has erased, when the
 * copy's body has expired. Such a copy may still have a row in a sink's table.
 *
 * <p>Only a copy's body names its original, and an id can be reused. Say that a shop records sales
 * with the id 1001 on Monday and on Friday, both copies expire at headquarters, and the shop then
 * erases Monday's sale. Headquarters has two headers that may look alike, and must erase only one.
 * It goes by their timestamps, which say when they <b>arrived</b>: a copy arrives after its
 * original was written, and before the next copy with that id. So it takes the last header that
 * arrived between Monday's write and Friday's.
 *
 * <p>The sender supplies those times with {@link #describe}. The receiver asks in this order:
 *
 * <ol>
 *   <li>{@link #canFind}: is the description usable?
 *   <li>{@link #hasBody()}: does the copy have its body? {@link ErasureMatcher} then finds it.
 *   <li>{@link #header}: which header is the copy's?
 *   <li>{@link #scope}, if there is none: in which span of time would its row have arrived?
 * </ol>
 *
 * @param copies all entries here that have the identity of the wanted copy
 */
record ExpiredCopies(Source source, EntryErasure erasure, List<Entry> copies) {
  /** The allowance for clocks that differ, in microseconds. A link reports no smaller skew. */
  private static final long TOLERANCE = TimeUnit.SECONDS.toMicros(5);

  /** The most times of later entries that one description lists. */
  private static final int MAX_LATER = 64;

  /**
   * Describes an entry that is about to be erased, so that the receiver can pick its copy by the
   * header alone. That includes the times of later entries with the same id and a similar header.
   */
  static Written describe(Entry entry, LogIndex index) {
    long time = Originals.time(entry);
    Written.Builder written =
        Written.newBuilder()
            .setSubject(Wire.bytes(Originals.subject(entry)))
            .setTime(time)
            .setSize(entry.header().size())
            .setPartition(entry.header().partition());
    Hash identity = entry.header().identity();
    if (identity != null) {
      List<Entry> later =
          index.locate(Set.of(identity)).getOrDefault(identity, List.of()).stream()
              .flatMap(place -> index.find(place).stream())
              .filter(one -> Originals.time(one) > time)
              .sorted(Comparator.comparingLong(Originals::time))
              .toList();
      Written own = written.build();
      written.setNext(later.isEmpty() ? 0 : Originals.time(later.get(0)));
      later.stream()
          .filter(one -> fits(one, own))
          .limit(MAX_LATER)
          .forEach(one -> written.addLater(Originals.time(one)));
    }
    return written.build();
  }

  /**
   * Whether an erasure describes its entry, and names an identity that only its sender's copies
   * have. A header does not say who has sent it, so the identity is computed again from the
   * sender's name. Otherwise one site could erase the rows of another.
   */
  static boolean canFind(Source source, EntryErasure erasure) {
    return erasure.hasWritten()
        && erasure.getWritten().getTime() > 0
        && Originals.identity(source.name(), Wire.hash(erasure.getWritten().getSubject()))
            .hash(erasure.getStream())
            .equals(Wire.hash(erasure.getSubject()));
  }

  /** Whether a header has the erased entry's size, and the same hash of its key. */
  private static boolean fits(Entry entry, Written written) {
    return entry.header().size() == written.getSize()
        && entry.header().partition() == written.getPartition();
  }

  /** The time at which a copy's original was written; empty if the copy has no body. */
  private static Optional<Long> originalTime(Entry copy) {
    return Optional.ofNullable(copy.attributes().from()).map(Provenance::time);
  }

  /** Whether the entry's own copy still has its body, so that no search is needed. */
  boolean hasBody() {
    return hasBodyOfEntryAt(erasure.getWritten().getTime());
  }

  private boolean hasBodyOfEntryAt(long time) {
    return copies.stream().anyMatch(one -> originalTime(one).equals(Optional.of(time)));
  }

  /**
   * The earliest time, by this cluster's clock, at which the copy of an entry can have arrived that
   * the sender wrote at {@code time}. An entry without an id needs no bound, because its copy's
   * identity is made from its place, which is not reused.
   */
  private long earliestArrival(long time) {
    return erasure.getHasIdentity() ? Math.max(0, time - source.skew() - TOLERANCE) : 0;
  }

  /**
   * Picks the header of the erased entry's copy; empty if it is cut, or has never arrived.
   *
   * @param scoped the scoped erasure that this cluster wrote when it got the same request before
   *     and found no header; or null
   */
  Optional<Entry> header(@Nullable ErasureCell scoped) {
    Written written = erasure.getWritten();
    List<Entry> fitting =
        copies.stream()
            .filter(one -> !one.hasBody() && fits(one, written))
            .filter(one -> one.timestamp() >= earliestArrival(written.getTime()))
            .sorted(Comparator.comparingLong(Entry::timestamp))
            .toList();
    List<Entry> headers = erasure.getHasIdentity() ? withoutReuses(fitting, scoped) : fitting;
    return pickByArrival(headers, written);
  }

  /**
   * Tells the wanted copy from the copies of later entries with the same id. Say that the id was
   * used on Monday, Wednesday and Friday, and that Monday's entry is erased.
   *
   * <ul>
   *   <li>If headers arrived before Wednesday's write, the last of them is Monday's.
   *   <li>If none did, the link was down. Wednesday's copy then came right after Monday's, so
   *       Monday's is the last but one of those that arrived before Friday's write.
   *   <li>If none arrived before Friday's write either, it is the last but two of all.
   * </ul>
   *
   * <p>If there are too few headers to count back that far, none is picked.
   *
   * @param headers the candidates, in the order of their arrival
   */
  private Optional<Entry> pickByArrival(List<Entry> headers, Written written) {
    // A later entry whose copy has a body is not among the candidates, so it is not counted.
    List<Long> ends = new ArrayList<>();
    written.getLaterList().stream()
        .filter(time -> !hasBodyOfEntryAt(time))
        .forEach(time -> ends.add(earliestArrival(time)));
    ends.add(Long.MAX_VALUE);
    for (int laterEntries = 0; laterEntries < ends.size(); laterEntries++) {
      long end = ends.get(laterEntries);
      int arrived = (int) headers.stream().filter(one -> one.timestamp() < end).count();
      if (arrived > 0) {
        return arrived > laterEntries
            ? Optional.of(headers.get(arrived - 1 - laterEntries))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /**
   * Drops the headers of other uses of the id, so that a request which is sent twice does not erase
   * a second entry.
   *
   * <p>Say that the shop erases Monday's sale on Tuesday. Its description cannot mention Friday's
   * sale, which does not exist yet. On Sunday the shop sends the request again (see {@link
   * LinkUpgrade}), and Friday's copy has expired by then. It would be picked as the last header.
   * But an erased entry is never sent, so whatever arrived after Tuesday is another entry's copy.
   *
   * <p>Tuesday has left one of two traces here: an erased header, or else {@code scoped}. The
   * earliest trace is the upper bound. A scoped erasure also gives a lower bound, the start of its
   * span, because the copies from before that were ruled out on Tuesday.
   */
  private static List<Entry> withoutReuses(List<Entry> headers, @Nullable ErasureCell scoped) {
    long from = scoped == null ? 0 : Objects.requireNonNull(scoped.scope()).from();
    long firstErasure =
        headers.stream()
            .filter(one -> isErased(one) && one.timestamp() >= from)
            .mapToLong(ExpiredCopies::erasedAt)
            .reduce(scoped == null ? Long.MAX_VALUE : scoped.timestamp(), Math::min);
    return headers.stream()
        .filter(one -> from <= one.timestamp() && one.timestamp() <= firstErasure)
        .toList();
  }

  /**
   * When a header was erased, but no earlier than its arrival. So the bound that an erased header
   * sets in {@link #withoutReuses} never drops that header itself, whatever time its erasure bears.
   */
  private static long erasedAt(Entry erased) {
    return Math.max(erased.timestamp(), Objects.requireNonNull(erased.absence()).time());
  }

  /**
   * The erased copies of earlier entries that this entry has repeated. A restored sender has
   * forgotten those entries, so only the repeat can lead to the corrections of their event.
   */
  List<Entry> erasedPredecessors(Duration identityRetention) {
    Written written = erasure.getWritten();
    long end = earliestArrival(written.getTime());
    long start = end - TimeUnit.MICROSECONDS.convert(identityRetention);
    return copies.stream()
        .filter(one -> isErased(one) && fits(one, written))
        .filter(one -> start <= one.timestamp() && one.timestamp() < end)
        .toList();
  }

  /** The earlier copies without a body of which the erased entry may be a repeat, however old. */
  List<Entry> possiblePredecessors() {
    Written written = erasure.getWritten();
    return copies.stream()
        .filter(one -> !one.hasBody() && fits(one, written))
        .filter(one -> one.timestamp() < earliestArrival(written.getTime()))
        .toList();
  }

  static boolean isErased(Entry entry) {
    Absence absence = entry.absence();
    return absence != null && absence.cause() == Absence.Cause.ERASED;
  }

  /**
   * The span of time in which the entry's copy has probably arrived, if there was one and its
   * header is gone. The span leaves out the other uses of the id. It runs from the entry's write to
   * the next use of the id, or to now, and is narrowed by the copies that are still here, all of
   * which belong to other entries.
   *
   * <p>If the link was down, the copy can have arrived after the span. If the sender's clock was
   * ahead at the write and has been set back since, it can have arrived before. Whoever must not
   * miss it therefore ignores the span's start, and uses {@link Provenance.Scope#latestEnd}.
   */
  Provenance.Scope scope(long now) {
    Written written = erasure.getWritten();
    // A copy whose body shows that it was written earlier has arrived before the wanted one.
    long from =
        copies.stream()
            .filter(one -> originalTime(one).filter(time -> time < written.getTime()).isPresent())
            .mapToLong(one -> one.timestamp() + 1)
            .reduce(earliestArrival(written.getTime()), Math::max);
    // If such a copy has arrived after the next use of the id, the link was down until then.
    long nextUse = earliestArrival(written.getNext());
    long end = written.getNext() != 0 && nextUse > from ? Math.min(now, nextUse) : now;
    // Any copy from the span's start on was written later, or has no body that could tell. Either
    // way the wanted copy is taken to have come first, as a cut removes a log's oldest headers.
    long to =
        copies.stream()
            .mapToLong(Entry::timestamp)
            .filter(time -> time >= from)
            .reduce(end, Math::min);
    return new Provenance.Scope(source.name(), true, written.getTime(), from, Math.max(from, to));
  }
}
