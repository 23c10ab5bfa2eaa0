package io.parley.node.retention;

import io.parley.archive.ArchiveException;
import io.parley.crdt.Origin;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds what the erasure of an entry must take with it. Thread-safe. */
public final class ErasureTargets {
  private final Writes writer;
  private final WholeLog whole;
  private final StoredHeaders headers;
  private final EqualCopies copies;
  private final EventCorrections corrections;
  private final Function<Entry, Consumer<WriteBatch>> describer;

  ErasureTargets(
      Writes writer,
      WholeLog whole,
      StoredHeaders headers,
      EqualCopies copies,
      EventCorrections corrections,
      Function<Entry, Consumer<WriteBatch>> describer) {
    this.writer = writer;
    this.whole = whole;
    this.headers = headers;
    this.copies = copies;
    this.corrections = corrections;
    this.describer = describer;
  }

  /** An entry, its equal copies and its corrections, as they were read before their erasure. */
  public static final class Target {
    private final List<Found> found;
    private final Supplier<Found> missing;

    /**
     * @param found the entry and its copies; empty if the log did not have the entry yet
     * @param missing then looks for it again on the writer
     */
    private Target(List<Found> found, Supplier<Found> missing) {
      this.found = found;
      this.missing = missing;
    }

    /** Call it on the writer, which may have got the entry since. */
    List<Found> all() {
      return found.isEmpty() ? List.of(missing.get()) : found;
    }

    /** The headers of those that have a body here or in the archive, the requested one first. */
    public List<Entry> entries() {
      return found.stream().map(Found::header).filter(ErasureTargets::mayHaveBody).toList();
    }
  }

  /**
   * @param notes the further writes for the commit that erases it
   */
  record Found(Entry header, Consumer<WriteBatch> notes) {}

  private static boolean mayHaveBody(Entry header) {
    return header.absence() == null || header.isArchived();
  }

  /**
   * Finds an entry, its equal copies and its corrections. This call may read the archive.
   *
   * @param absent the refusal if the log does not have the entry
   */
  public Target target(
      Origin origin, long sequence, Function<ReplicaState, RuntimeException> absent) {
    return target(origin, sequence, absent, this::withCorrections);
  }

  /** The same, for an entry that this node has had. */
  public Target target(EntryRef entry) {
    return target(entry, this::withCorrections);
  }

  /**
   * The same, for an entry that mentions an erased key. Its replacements stay, because they may be
   * events of somebody else. Those that mention the key too are found by themselves.
   *
   * @param voided whether a correction has voided it
   */
  public Target mention(EntryRef entry, boolean voided) {
    return target(entry, voided ? this::withVoids : this::withCopies);
  }

  /** Finds only the entry itself. */
  Target withoutCopies(
      Origin origin, long sequence, Function<ReplicaState, RuntimeException> absent) {
    return target(origin, sequence, absent, header -> List.of(alone(header)));
  }

  private Target target(EntryRef entry, Function<Entry, List<Found>> read) {
    return new Target(
        header(entry).stream().flatMap(header -> read.apply(header).stream()).toList(),
        () -> {
          throw new ReplicationException("An entry was cut during its erasure; try again");
        });
  }

  private Target target(
      Origin origin,
      long sequence,
      Function<ReplicaState, RuntimeException> absent,
      Function<Entry, List<Found>> read) {
    return new Target(
        headers
            .at(writer.state().of(origin), sequence)
            .or(() -> whole.cutHeader(origin, sequence))
            .map(read)
            .orElse(List.of()),
        () -> {
          ReplicaState state = writer.state();
          return alone(
              headers.at(state.of(origin), sequence).orElseThrow(() -> absent.apply(state)));
        });
  }

  Optional<Entry> header(EntryRef entry) {
    return whole
        .index()
        .headers(EntryFilter.ALL, entry.origin(), entry.version() - 1, entry.version(), 1)
        .stream()
        .findFirst();
  }

  Found alone(Entry header) {
    return new Found(header, describer.apply(header));
  }

  private List<Found> withCorrections(Entry header) {
    return Stream.concat(
            withCopies(header).stream(), corrections.of(header, true).stream().map(this::alone))
        .toList();
  }

  private List<Found> withVoids(Entry header) {
    Stream<Found> events =
        withCopies(header).stream()
            .map(
                one ->
                    new Found(
                        one.header(),
                        one.notes()
                            .andThen(
                                batch -> EventCorrections.keepReplacements(batch, one.header()))));
    return Stream.concat(events, corrections.of(header, false).stream().map(this::alone)).toList();
  }

  private List<Found> withCopies(Entry header) {
    if (header.header().identity() == null || !mayHaveBody(header)) {
      return List.of(alone(header));
    }
    try {
      // Even without a copy in the log, its content names the rows of expired copies in tables.
      return withEqualCopies(header);
    } catch (ArchiveException e) {
      // An archived entry is stable, so all its copies are here. Without any, the erasure need not
      // wait.
      if (header.isArchived() && copies.candidates(header, Long.MAX_VALUE).isEmpty()) {
        return List.of(alone(header));
      }
      throw e;
    }
  }

  private List<Found> withEqualCopies(Entry header) {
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

  Found traced(Entry entry) {
    Entry header = new Entry(entry.stamp(), entry.header(), null);
    EqualCopies.Trace trace =
        new EqualCopies.Trace(header, EqualCopies.traceOf(entry).orElseThrow().content());
    return new Found(
        header, describer.apply(entry).andThen(batch -> EqualCopies.leave(batch, trace)));
  }
}
