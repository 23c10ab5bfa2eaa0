package io.parley.app.sink.service;

import io.parley.app.sink.Message;
import io.parley.app.sink.NodeLog;
import io.parley.app.view.Correction;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.service.Overruns;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.node.state.EventLog;
import io.parley.node.state.WholeLog;
import io.parley.replica.ArchiveStartCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.retention.internal.Originals;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link NodeLog} with the node's log, archive and views.
 *
 * @param view the name of the sink's view; null if the sink delivers whole entries
 */
record SinkLog(Sinks.Parts parts, @Nullable String view) implements NodeLog {
  @Override
  public RemovalSet removals() {
    return parts.views().removals();
  }

  @Override
  public <T> T read(Function<ViewReader, T> query) {
    return parts
        .reads()
        .read(parts.views().get(Objects.requireNonNull(view)), false, query)
        .value();
  }

  @Override
  public List<ViewRow> lackingCredit(ViewReader rows, List<ViewRow> corrections) {
    return parts
        .reads()
        .lackingCredit(parts.views().get(Objects.requireNonNull(view)), rows, corrections);
  }

  @Override
  public boolean isViewOverrunSince(long time) {
    return Overruns.since(parts.views(), Objects.requireNonNull(view), time) > 0;
  }

  @Override
  public List<Entry> entries(Origin origin, long after, long upTo) {
    LogIndex index = log().index();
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

  @Override
  public ReplicaState state() {
    return parts.writer().state();
  }

  @Override
  public long now() {
    return parts.time().getAsLong();
  }

  @Override
  public boolean hasLost(Origin origin, long upTo) {
    ReplicaState state = state();
    long version = state.version(origin);
    return upTo > version
        && (origin.equals(state.current())
            || parts.writer().lostWrites().isLost(origin, version, upTo));
  }

  @Override
  public boolean isForked() {
    return parts.writer().forked().isPresent();
  }

  @Override
  public Optional<Entry> header(EntryRef ref) {
    return ref.isCoveredBy(state().version()) ? headerIn(log().local(), ref) : Optional.empty();
  }

  @Override
  public Optional<Entry> entry(EntryRef ref) {
    return ref.isCoveredBy(state().cuts()) ? Optional.empty() : entryIn(log().local(), ref);
  }

  @Override
  public List<Entry> withIdentities(Set<Hash> identities) {
    LogIndex index = log().local();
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
  Optional<String> idOfEvent(Entry correction) {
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
                    .flatMap(ref -> entryIn(log().index(), ref))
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

  @Override
  public Optional<Entry> anyFirstAfter(Origin origin, long time, long upTo) {
    EntryFilter later = new EntryFilter(List.of(), null, time + 1, Long.MAX_VALUE);
    long start = startSince(origin, time);
    return start >= upTo || upTo > state().version(origin)
        ? Optional.empty()
        : log().index().headers(later, origin, start, upTo, 1).stream().findFirst();
  }

  @Override
  public long startSince(Origin origin, long time) {
    return isCutAfter(origin, time)
        ? log().index().cuts(state(), EntryFilter.ALL).get(origin)
        : state().cuts().get(origin);
  }

  @Override
  public boolean isCutAfter(Origin origin, long time) {
    return parts.store().start(origin).filter(cut -> cut.timestamp() > time).isPresent();
  }

  @Override
  public long expiredAfter(Origin origin, long time) {
    // An expiry record that moves an archive's start has the timestamp of that start, and not of
    // its own entry. It proves nothing about the entry's time, so the search begins after all such
    // starts.
    long after =
        parts.store().all(ArchiveStartCell.KIND).stream()
            .filter(cell -> cell.name().equals(origin.toString()))
            .mapToLong(cell -> cell.start().timestamp())
            .reduce(time, Math::max);
    return removals().expiries().firstAfter(origin, after);
  }

  @Override
  public Optional<Entry> anyHeader(EntryRef ref) {
    return ref.isCoveredBy(state().cuts()) ? headerIn(log().index(), ref) : header(ref);
  }

  private static Optional<Entry> headerIn(LogIndex index, EntryRef ref) {
    return index
        .headers(EntryFilter.ALL, ref.origin(), ref.version() - 1, ref.version(), 1)
        .stream()
        .findFirst();
  }

  private WholeLog log() {
    return parts.groups().log();
  }
}
