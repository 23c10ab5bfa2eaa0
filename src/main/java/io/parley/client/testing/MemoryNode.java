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
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.RegisterCell;
import io.parley.replica.ReplicaState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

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

  /** The names after {@code after} that have a value, in the order of a real node's lists. */
  NamedPage<String> names(CellKind<?> kind, String prefix, String after, int max) {
    List<String> first =
        kind.equals(CounterCell.KIND) ? List.of(Counters.ACTIVITY, Counters.EVENTS) : List.of();
    Comparator<String> order =
        Comparator.comparing((String name) -> !first.contains(name))
            .thenComparing(Comparator.naturalOrder());
    List<String> names =
        Stream.concat(first.stream(), store.names(kind).stream())
            .distinct()
            .filter(name -> name.startsWith(prefix))
            .filter(name -> after.isEmpty() || order.compare(name, after) > 0)
            .filter(name -> !kind.equals(RegisterCell.KIND) || register(name).isPresent())
            .limit(max + 1L)
            .toList();
    return NamedPage.first(max, names, name -> name);
  }

  /** Empty if it was never written, or was deleted. */
  Optional<RegisterCell> register(String name) {
    return registers().read(name).filter(cell -> !cell.deleted());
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
    return new RegisterService(writer, store, limits);
  }

  @Override
  public BatchService batches() {
    return new BatchService(writer);
  }
}
