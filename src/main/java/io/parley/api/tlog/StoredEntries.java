package io.parley.api.tlog;

import io.parley.crdt.Origin;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.persistence.query.LogReader;
import io.parley.replica.Entry;
import io.parley.replica.ReplicaState;
import java.util.List;
import java.util.Optional;

/** The entries in a node's database. */
record StoredEntries(NodeStatus node, Service<LogReader> reader) implements LogEntries {
  @Override
  public ReplicaState state() {
    return node.state();
  }

  @Override
  public Optional<Entry> entry(Origin origin, long sequence) {
    return reader.get().entry(state(), origin, sequence);
  }

  @Override
  public List<Entry> headers(Origin origin, long from, long to) {
    return reader.get().headers(state(), origin, from, to);
  }
}
