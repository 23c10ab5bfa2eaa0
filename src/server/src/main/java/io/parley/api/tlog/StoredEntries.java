package io.parley.api.tlog;

import io.parley.crdt.Origin;
import io.parley.head.LogTiles;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.state.EventLog;
import io.parley.node.state.WholeLog;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogReader;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ReplicaState;
import java.util.List;
import java.util.Optional;

/** The entries in a node's database and its archive. */
public record StoredEntries(NodeStatus node, Service<LogReader> reader, WholeLog log)
    implements LogEntries {
  @Override
  public ReplicaState state() {
    return node.state();
  }

  @Override
  public Optional<Entry> entry(Origin origin, long sequence) {
    return reader
        .get()
        .entry(state(), origin, sequence)
        .or(() -> log.cutHeader(origin, sequence))
        .map(log::resolve);
  }

  @Override
  public List<Entry> headers(Origin origin, long from, long to) {
    List<Entry> local = reader.get().headers(state(), origin, from, to);
    return local.isEmpty() ? log.cutHeaders(origin, from, to) : local;
  }

  @Override
  public List<Entry> withBodies(List<Entry> headers, EntryFilter filter) {
    Entry first = headers.get(0);
    long last = headers.get(headers.size() - 1).version();
    // The range's lower bound is exclusive, so it is one below the first version.
    List<Entry> found =
        log.index()
            .entries(
                filter,
                first.origin(),
                first.version() - 1,
                last,
                headers.size(),
                EventLog.PAGE_BYTES);
    // The index may skip an entry whose header is still there. Use only the leading entries that
    // match the headers, and if none does, read the first one by its sequence.
    int same = 0;
    while (same < found.size() && found.get(same).sequence() == headers.get(same).sequence()) {
      same++;
    }
    return same == 0
        ? LogEntries.super.withBodies(headers, filter)
        : log.resolve(new LogPage(found.subList(0, same), false), EventLog.PAGE_BYTES).entries();
  }

  @Override
  public long firstSequence(Origin origin) {
    return log.firstSequence(origin);
  }

  @Override
  public LogTiles tiles(LogTiles own) {
    return log.tiles(own);
  }

  @Override
  public List<Entry> batch(Origin origin, List<Long> sequences) {
    return reader.get().smallEntries(origin, sequences).stream().filter(Entry::hasBody).toList();
  }
}
