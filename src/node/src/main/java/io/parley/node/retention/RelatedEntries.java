package io.parley.node.retention;

import io.parley.archive.ArchiveException;
import io.parley.entry.ErasureReach;
import io.parley.node.retention.EventVersions.Finder;
import io.parley.node.state.WholeLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Collects the entries that are erased together with a given one, and prepares each as a {@link
 * Found} while it still has its body. It writes nothing, and may read the archive. Thread-safe.
 *
 * <p>Suppose that a retry has stored one sale at both n1 and n2, and a correction has replaced it.
 * For the entry at n1, {@link #alone} gives just that entry, {@link #withCopies} adds the one at
 * n2, and {@link #withVersions} can add the correction too.
 */
final class RelatedEntries {
  private final WholeLog whole;
  private final EqualCopies copies;

  /** See {@link RetentionService#describeWith}. */
  private final Function<Entry, Consumer<WriteBatch>> describer;

  /** A supplier, because the finder is set after this object is made. */
  private final Supplier<Finder> finder;

  RelatedEntries(
      WholeLog whole,
      EqualCopies copies,
      Function<Entry, Consumer<WriteBatch>> describer,
      Supplier<Finder> finder) {
    this.whole = whole;
    this.copies = copies;
    this.describer = describer;
    this.finder = finder;
  }

  /**
   * The entry first, then its equal copies and the versions that the reach takes, each once.
   *
   * @param scan the most archived headers to read; see {@link Finder#versionsOf}
   */
  List<Found> withVersions(Entry header, ErasureReach reach, long scan) {
    EventVersions event = finder.get().versionsOf(List.of(header), Map.of(), scan).get(0);
    Set<Stamp> seen = new HashSet<>();
    return Stream.concat(
            withCopies(header).stream().map(one -> one.reaching(reach).of(event)),
            event.takenWith(header, reach).stream().flatMap(one -> following(one, reach)))
        .filter(one -> seen.add(one.header().stamp()))
        .toList();
  }

  /**
   * What to erase for another version of the event: a correction alone, or an original with its
   * copies.
   *
   * <p>Each of these gets its own erasure, for which {@link LateVersions} searches again with the
   * recorded reach. With {@link ErasureReach#VERSION}, it would take a correction for one that has
   * the erased key itself. So a correction is left {@link ErasureReach#UNRECORDED}, which takes
   * nothing further, unless the whole event goes anyway.
   */
  Stream<Found> following(EventVersions.Version version, ErasureReach reach) {
    Entry header = version.header();
    return EventVersions.isCorrection(header)
        ? Stream.of(reach == ErasureReach.EVENT ? alone(header).reaching(reach) : alone(header))
        : withCopies(header).stream().map(one -> one.reaching(reach));
  }

  /** Prepares the erasure of just this entry, without looking for copies or versions. */
  Found alone(Entry header) {
    // See RetentionService.eraseLine. A line that is erased already counts too, so that a repeated
    // erasure is not refused.
    boolean isKeylessLine =
        StatementStreams.holdsStatements(header.stream())
            && header.header().partition() == EntryHeader.NO_PARTITION
            && whole
                .entry(EntryRef.of(header), EntryFilter.ALL)
                .filter(
                    one -> ErasureTargets.isErased(one) || ErasureTargets.keyInPayload(one) != null)
                .isPresent();
    return new Found(header, describer.apply(header), isKeylessLine, EventVersions.UNCORRECTED);
  }

  /** The entry first, and then its equal copies, which need an identity and a body to compare. */
  List<Found> withCopies(Entry header) {
    if (header.header().identity() == null || !ErasureTargets.mayHaveBody(header)) {
      return List.of(alone(header));
    }
    try {
      // Even without a copy in the log, its content names the rows of expired copies in tables.
      return readAndCompare(header);
    } catch (ArchiveException e) {
      // The archive cannot be read. But an archived entry is stable, so all its copies have
      // arrived. If the index lists none, the erasure can go on without the entry's body.
      if (header.isArchived() && copies.candidates(header, Long.MAX_VALUE).isEmpty()) {
        return List.of(alone(header));
      }
      throw e;
    }
  }

  private List<Found> readAndCompare(Entry header) {
    return whole
        .entry(EntryRef.of(header), EntryFilter.ALL)
        .flatMap(EqualCopies::traceOf)
        .map(
            trace ->
                Stream.concat(Stream.of(trace.entry()), copies.of(trace, Long.MAX_VALUE).stream())
                    .map(this::traced)
                    .toList())
        .orElseGet(() -> List.of(alone(header)));
  }

  /** Prepares the erasure of an entry that has a body, and leaves its {@link EqualCopies.Trace}. */
  Found traced(Entry entry) {
    Entry header = new Entry(entry.stamp(), entry.header(), null);
    EqualCopies.Trace trace =
        new EqualCopies.Trace(
            header,
            EqualCopies.traceOf(entry).orElseThrow().content(),
            finder.get().describe(entry));
    return new Found(
        header, describer.apply(entry).andThen(batch -> EqualCopies.leave(batch, trace)));
  }
}
