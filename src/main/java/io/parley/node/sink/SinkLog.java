package io.parley.node.sink;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ReplicaState;
import io.parley.sink.NodeLog;
import io.parley.sink.SinkDefinition;
import io.parley.view.index.ViewReader;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The node's log and view, as one sink reads them. */
record SinkLog(Sinks.Parts parts, SinkDefinition definition) implements NodeLog {
  @Override
  public ReplicaState state() {
    return parts.writer().state();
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
    return first(EntryFilter.ALL, ref.origin(), ref.version() - 1, ref.version());
  }

  @Override
  public Optional<Entry> firstAfter(Origin origin, long time, long upTo) {
    EntryFilter later = new EntryFilter(List.of(), null, time + 1, Long.MAX_VALUE);
    return first(later, origin, state().cuts().get(origin), upTo);
  }

  private Optional<Entry> first(EntryFilter filter, Origin origin, long after, long upTo) {
    return after >= upTo || upTo > state().version(origin)
        ? Optional.empty()
        : parts.groups().log().local().headers(filter, origin, after, upTo, 1).stream().findFirst();
  }

  @Override
  public Optional<Entry> entry(EntryRef ref) {
    if (!ref.isCoveredBy(state().version())) {
      return Optional.empty();
    }
    return parts
        .groups()
        .log()
        .entry(ref, EntryFilter.ALL.inStreams(definition.streams()))
        .filter(entry -> entry.hasBody() && !parts.views().removals().erasures().covers(entry));
  }

  @Override
  public <T> T view(Function<ViewReader, T> query) {
    return parts.views().get(Objects.requireNonNull(definition.view())).read(false, query).value();
  }
}
