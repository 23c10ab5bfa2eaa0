package io.parley.app.sink.service.sql;

import io.parley.app.sink.Message;
import io.parley.app.view.Correction;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.service.BilledPeriods;
import io.parley.app.view.service.Overruns;
import io.parley.app.view.service.Views;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.node.state.EventLog;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Writes;
import io.parley.replica.ArchiveStartCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.retention.internal.Originals;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the code that fills a sink's table needs to know about the node's log and view.
 *
 * <p>An <b>origin</b> is one incarnation of a node, and numbers its writes with <b>versions</b>. An
 * entry that expires first loses only its body. The <b>cut</b> is the point up to which the
 * database has deleted the headers too; the archive may still have those entries. Thread-safe.
 *
 * @param time in microseconds since the epoch
 * @param view the name of the sink's view; null if the sink delivers whole entries
 */
public record NodeLog(
    Views views,
    BilledPeriods reads,
    Writes writer,
    Store store,
    WholeLog log,
    LongSupplier time,
    @Nullable String view) {
  RemovalSet removals() {
    return views.removals();
  }

  /**
   * Asks the sink's view, once that has read the whole log. It may block for seconds, and then fail
   * with an unchecked exception.
   */
  <T> T read(Function<ViewReader, T> query) {
    return reads.read(views.get(Objects.requireNonNull(view)), false, query).value();
  }

  /**
   * Selects the corrections whose event stays billed, because no statement can credit it any more.
   * Call it within {@link #read}.
   */
  List<ViewRow> lackingCredit(ViewReader rows, List<ViewRow> corrections) {
    return reads.lackingCredit(views.get(Objects.requireNonNull(view)), rows, corrections);
  }

  /**
   * Whether it was recorded after this time that entries have expired without waiting for the
   * view's statements, as under a hard limit.
   */
  boolean isViewOverrunSince(long time) {
    return Overruns.since(views, Objects.requireNonNull(view), time) > 0;
  }

  /** An origin's first entries between two versions, also from the archive. */
  List<Entry> entries(Origin origin, long after, long upTo) {
    LogIndex index = log.index();
    long start = Math.max(after, index.cuts(state(), EntryFilter.ALL).get(origin));
    return start >= upTo
        ? List.of()
        : index.entries(
            EntryFilter.ALL,
            origin,
            start,
            upTo,
            Math.toIntExact(upTo - start),
            EventLog.PAGE_BYTES);
  }

  ReplicaState state() {
    return writer.state();
  }

  long now() {
    return time.getAsLong();
  }

  /**
   * Whether the versions of an origin that this node lacks, up to {@code upTo}, are lost at all
   * nodes.
   */
  boolean hasLost(Origin origin, long upTo) {
    ReplicaState state = state();
    long version = state.version(origin);
    return upTo > version
        && (origin.equals(state.current()) || writer.lostWrites().isLost(origin, version, upTo));
  }

  /** Whether a fork is unresolved, so that a table may rightly have the other side's rows. */
  boolean isForked() {
    return writer.forked().isPresent();
  }

  /** An entry above the cut, perhaps without its body. */
  Optional<Entry> header(EntryRef ref) {
    return ref.isCoveredBy(state().version()) ? headerIn(log.local(), ref) : Optional.empty();
  }

  /** An entry above the cut, with its body if it has one. */
  Optional<Entry> entry(EntryRef ref) {
    return ref.isCoveredBy(state().cuts()) ? Optional.empty() : entryIn(log.local(), ref);
  }

  /** The entries above the cut that have one of these identities. */
  List<Entry> withIdentities(Set<Hash> identities) {
    LogIndex index = log.local();
    return identities.isEmpty()
        ? List.of()
        : index.locate(identities).values().stream()
            .flatMap(List::stream)
            .flatMap(at -> entry(new EntryRef(at.origin(), at.version())).stream())
            .toList();
  }

  /**
   * The {@link Message#id} of a correction's event. Empty if that depends on a body that is gone.
   */
  public Optional<String> idOfEvent(Entry correction) {
    Correction event = Correction.in(correction).orElseThrow();
    Predicate<Entry> isEvent =
        one ->
            one.hasBody()
                && one.stream().equals(correction.stream())
                && Originals.subject(one).equals(event.subject())
                && event.covers(one);
    return Message.idOfPlainEvent(correction)
        .or(
            () ->
                Optional.ofNullable(event.original())
                    .flatMap(ref -> entryIn(log.index(), ref))
                    .filter(isEvent)
                    .or(
                        () ->
                            withIdentities(Set.of(event.subject())).stream()
                                .filter(isEvent)
                                .findFirst())
                    .map(one -> new Message(one, false).id()));
  }

  private Optional<Entry> entryIn(LogIndex index, EntryRef ref) {
    return ref.isCoveredBy(state().version())
        ? index
            .entries(EntryFilter.ALL, ref.origin(), ref.version() - 1, ref.version(), 1, 1)
            .stream()
            .findFirst()
        : Optional.empty();
  }

  /** The first entry that was appended after a time, up to a version, also from the archive. */
  Optional<Entry> anyFirstAfter(Origin origin, long time, long upTo) {
    EntryFilter later = new EntryFilter(List.of(), null, time + 1, Long.MAX_VALUE);
    long start = startSince(origin, time);
    return start >= upTo || upTo > state().version(origin)
        ? Optional.empty()
        : log.index().headers(later, origin, start, upTo, 1).stream().findFirst();
  }

  /**
   * The version after which a search for an origin's entries since a time can read all headers.
   * That is the cut, unless the cut has taken entries from after that time. The search then needs
   * the archive too, and the result is where the archive begins.
   */
  long startSince(Origin origin, long time) {
    return isCutAfter(origin, time)
        ? log.index().cuts(state(), EntryFilter.ALL).get(origin)
        : state().cuts().get(origin);
  }

  /** Whether a cut has taken entries that were appended after a time. */
  boolean isCutAfter(Origin origin, long time) {
    return store.start(origin).filter(cut -> cut.timestamp() > time).isPresent();
  }

  /**
   * The least version that was certainly written after a time, judging by what is known of expired
   * entries; or {@link Long#MAX_VALUE}.
   */
  long expiredAfter(Origin origin, long time) {
    // An expiry record that moves an archive's start has the timestamp of that start, and not of
    // its own entry. It proves nothing about the entry's time, so the search begins after all such
    // starts.
    long after =
        store.all(ArchiveStartCell.KIND).stream()
            .filter(cell -> cell.name().equals(origin.toString()))
            .mapToLong(cell -> cell.start().timestamp())
            .reduce(time, Math::max);
    return removals().expiries().firstAfter(origin, after);
  }

  /** As {@link #header}, but also from the archive. */
  Optional<Entry> anyHeader(EntryRef ref) {
    return ref.isCoveredBy(state().cuts()) ? headerIn(log.index(), ref) : header(ref);
  }

  private static Optional<Entry> headerIn(LogIndex index, EntryRef ref) {
    return index
        .headers(EntryFilter.ALL, ref.origin(), ref.version() - 1, ref.version(), 1)
        .stream()
        .findFirst();
  }
}
