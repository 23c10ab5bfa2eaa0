package io.parley.embedded.internal;

import io.parley.api.data.CounterExpiries;
import io.parley.api.data.DataType;
import io.parley.api.data.ElementType;
import io.parley.api.data.WatchQuery;
import io.parley.api.local.RouteNode;
import io.parley.api.response.PageBudget;
import io.parley.api.stream.CellEvents;
import io.parley.api.tlog.LogEntries;
import io.parley.api.tlog.ReceiptRequest;
import io.parley.api.tlog.ReceiptWait;
import io.parley.api.tlog.SignedLogs;
import io.parley.api.tlog.StoredEntries;
import io.parley.app.WithoutBilling;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.RunningNode;
import io.parley.node.checkpoint.CheckpointService;
import io.parley.node.checkpoint.StoredState;
import io.parley.node.error.ReplicationException;
import io.parley.node.group.EventChanges;
import io.parley.node.group.PartitionStates;
import io.parley.node.monitor.ReplicaLag;
import io.parley.node.state.CounterExpiryService;
import io.parley.node.writer.ReplicationWaits;
import io.parley.persistence.query.LogSieve;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.EntryFilter;
import io.parley.replica.ReplicaState;
import io.parley.retention.CleanerStatus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/** A running node as its routes and its direct calls see it. Thread-safe. */
record NodeServices(
    RunningNode node, WithoutBilling billing, NodeThreads threads, CommitSignal commits)
    implements RouteNode {
  /** Fails once the node has begun to close. */
  void requireOpen() {
    if (commits.isClosed()) {
      throw closed();
    }
  }

  static ReplicationException closed() {
    return new ReplicationException("node: it is closed");
  }

  /**
   * Waits until enough nodes have every write that this node has now. The result may complete on
   * the writer's thread.
   *
   * @param rivals whether this node must also have received their writes
   * @param states those whose bytes a node must have too
   */
  CompletableFuture<ReplicationWaits.Result> holders(
      IntUnaryOperator count, Duration patience, boolean rivals, List<StateHead> states) {
    ReplicationWaits.Wait wait =
        rivals
            ? node.replication.awaitRivals(state(), count)
            : node.replication.await(
                state(),
                count,
                () -> states.isEmpty() ? _ -> true : node.checkpoints.holders(states)::contains);
    try {
      Future<?> timer = after(patience, wait::timeout);
      var _ = wait.result().thenRun(() -> timer.cancel(false));
    } catch (RejectedExecutionException closed) {
      wait.timeout();
    }
    return wait.result().toCompletableFuture();
  }

  private Future<?> after(Duration delay, Runnable task) {
    return threads.timers.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public DataServices data() {
    return node.data;
  }

  @Override
  public CleanerStatus cleanerStatus() {
    return node.cleaner.status();
  }

  @Override
  public EventChanges eventChanges() {
    return billing.eventChanges();
  }

  @Override
  public CounterExpiries counterExpiries() {
    return new CounterExpiries(
        new CounterExpiryService(node.platform.definitions()),
        node.cellReader::counterShares,
        time());
  }

  @Override
  public NamedPage<DataType.Item> items(DataType<?> type, String prefix, String after, int max) {
    return type.list(node.cellReader, this, prefix, after, max);
  }

  @Override
  public long count(ElementType type, String prefix, Predicate<String> wanted) {
    return node.cellReader.elements().count(type.kind(), prefix, wanted, time());
  }

  @Override
  public CellEvents watch(WatchQuery query) {
    return new CellEvents(
        query.filters(node.data, this::names, node.cellReader),
        Optional.empty(),
        query.format(),
        this::state,
        node.data.cells(),
        node.cellFeed,
        commits::wake);
  }

  @Override
  public LogSieve.Source list(EntryFilter filter, boolean descending) {
    ReplicaState state = state();
    return (after, max) ->
        descending
            ? node.logReader.latest(state, filter, after, max, PageBudget.PAGE_BYTES)
            : node.logReader.page(state, filter, after, max, PageBudget.PAGE_BYTES);
  }

  @Override
  public long countAfter(VersionVector cursor, EntryFilter filter) {
    return node.logReader.countAfter(state(), filter, cursor);
  }

  @Override
  public LogEntries entries() {
    return new StoredEntries(this, () -> node.logReader, node.data.wholeLog());
  }

  @Override
  public SignedLogs signedLogs() {
    return new SignedLogs(node.heads, entries());
  }

  @Override
  public void awaitSignatures(ReceiptRequest receipt) {
    CompletableFuture<?> signed = ReceiptWait.start(receipt, node.heads, this::after);
    var _ = signed.thenRun(commits::wake);
    var _ = commits.await(signed::isDone, receipt.timeout(), receipt.timeout());
  }

  @Override
  public CheckpointService checkpoints() {
    return node.checkpoints.service();
  }

  @Override
  public Checkpoints.Submitted submitState(
      String checkpoint, String owner, long logicalTime, byte[] state) {
    try {
      return node.checkpoints
          .uploads()
          .submit(
              "",
              (_, _) -> {},
              checkpoint,
              owner,
              logicalTime,
              Optional.empty(),
              new ByteArrayInputStream(state))
          .toCompletableFuture()
          .join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public byte[] submittedState(String checkpoint, String owner) {
    try (StoredState state = node.checkpoints.states().open(checkpoint, owner)) {
      ByteArrayOutputStream bytes =
          new ByteArrayOutputStream(Math.toIntExact(state.header().size()));
      state.copy(0, state.header().size(), bytes);
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public PartitionStates partitionStates() {
    return node.partitionStates;
  }

  @Override
  public boolean started() {
    return !commits.isClosed();
  }

  @Override
  public boolean joined() {
    return node.writer.status().writable();
  }

  @Override
  public boolean ready() {
    return started() && node.monitor.problems().isEmpty();
  }

  @Override
  public Optional<ReplicaLag> lag() {
    return node.monitor.lastLag();
  }

  @Override
  public List<Peer> peers() {
    return node.writer.status().peers();
  }

  @Override
  public boolean isCutOff() {
    return NodeStatus.lacksMajority(peers());
  }

  @Override
  public ReplicaState state() {
    return node.writer.state();
  }

  /** The state, with versions that cover all that reads have shown. */
  ReplicaState shown() {
    return node.data.cells().visibleState();
  }

  @Override
  public long time() {
    return node.clock.time();
  }

  /** Names no server, because the client has no login there. */
  @Override
  public SortedMap<String, String> httpAddresses() {
    return new TreeMap<>(Map.of(state().current().node(), ""));
  }
}
