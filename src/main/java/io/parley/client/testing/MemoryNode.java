package io.parley.client.testing;

import io.parley.local.LocalNetwork;
import io.parley.local.MemoryStore;
import io.parley.node.Node;
import io.parley.node.checkpoint.CheckpointService;
import io.parley.node.config.Settings;
import io.parley.node.state.BatchService;
import io.parley.node.state.CellService;
import io.parley.node.state.CounterService;
import io.parley.node.state.EventLog;
import io.parley.node.state.RegisterService;
import io.parley.node.state.StorageLimits;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Writes;
import io.parley.replica.ReplicaState;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A node's services on a replica in memory. What needs a database or a server is not overridden,
 * and fails as on a node that has not started.
 */
final class MemoryNode extends Node {
  private static final Settings DEFAULTS = Settings.read(name -> Optional.empty(), "memory");

  private final MemoryStore store = new MemoryStore();
  private final MemoryKeys keys = new MemoryKeys();
  private final StorageLimits limits = StorageLimits.of(DEFAULTS);
  private final LocalNetwork network;
  private final Writes writer;

  MemoryNode(String id, LocalNetwork network) {
    this.network = network;
    store.afterCommit(keys::committed);
    this.writer = new DirectWrites(network.join(id, store), network);
  }

  MemoryStore store() {
    return store;
  }

  void forgetOldKeys() {
    keys.forgetBefore(time() - TimeUnit.MICROSECONDS.convert(EventLog.REMEMBERED));
  }

  CheckpointService checkpointService() {
    return new CheckpointService(writer, store, new NodeClock(network::time, network::time));
  }

  @Override
  public Settings settings() {
    return DEFAULTS;
  }

  @Override
  public long time() {
    return network.time();
  }

  @Override
  public ReplicaState state() {
    return writer.state();
  }

  @Override
  public boolean joined() {
    return true;
  }

  /** Advertises no address, so that a client stays on its side of a split. */
  @Override
  public SortedMap<String, String> httpAddresses() {
    return new TreeMap<>(Map.of(state().current().node(), ""));
  }

  @Override
  public EventLog log() {
    return new EventLog(writer, store, keys, limits);
  }

  @Override
  public CellService cells() {
    return new CellService(writer, store, limits);
  }

  @Override
  public CounterService counters() {
    return new CounterService(writer, cells());
  }

  @Override
  public RegisterService registers() {
    return new RegisterService(store, limits);
  }

  @Override
  public BatchService batches() {
    return new BatchService(writer);
  }
}
