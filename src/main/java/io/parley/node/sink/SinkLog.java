package io.parley.node.sink;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ReplicaState;
import io.parley.sink.NodeLog;
import java.util.List;
import java.util.Optional;

/** The node's log, as a sink's table reads it. */
record SinkLog(Sinks.Parts parts) implements NodeLog {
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
}
