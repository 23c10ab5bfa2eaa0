package io.parley.client.testing;

import io.parley.api.data.CounterExpiries;
import io.parley.api.data.DataType;
import io.parley.api.data.ElementType;
import io.parley.api.data.WatchQuery;
import io.parley.api.local.RouteNode;
import io.parley.api.stream.CellEvents;
import io.parley.api.tlog.LogEntries;
import io.parley.api.tlog.ReceiptRequest;
import io.parley.api.tlog.SignedLogs;
import io.parley.app.Applications;
import io.parley.app.correction.service.CorrectionService;
import io.parley.app.statement.service.Statements;
import io.parley.app.threshold.service.Thresholds;
import io.parley.app.view.service.View;
import io.parley.app.view.service.Views;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.Retention;
import io.parley.checkpoint.StateHasher;
import io.parley.crdt.OriginMap;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.merkle.Hash;
import io.parley.node.CellFeed;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.Platform;
import io.parley.node.checkpoint.CheckpointService;
import io.parley.node.checkpoint.KeptStates;
import io.parley.node.checkpoint.StoredStates;
import io.parley.node.config.ArchiveSettings;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.erasure.NodeErasures;
import io.parley.node.group.EventChanges;
import io.parley.node.group.PartitionStates;
import io.parley.node.state.CounterExpiryService;
import io.parley.node.state.EventLog;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.persistence.query.LogSieve;
import io.parley.persistence.query.NamedPage;
import io.parley.persistence.wipe.Marks;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ErasureCell;
import io.parley.replica.HeaderCell;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.CounterExpiry;
import io.parley.replica.internal.lane.MarkCell;
import io.parley.retention.CleanerStatus;
import io.parley.segment.MemoryPages;
import io.parley.segment.Segments;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One node of the in-memory cluster: the server's own services on a replica in memory. It has no
 * threads, so {@link MemoryNodes} calls its {@code advance} methods to do a server's background
 * work.
 */
final class MemoryNode implements RouteNode {
  /**
   * The default settings, with an archive so that policies may use one. Nothing opens the archive:
   * all entries stay in memory.
   */
  private static final Settings DEFAULTS =
      Settings.read(
          name -> Optional.of("s3://memory").filter(url -> name.equals(ArchiveSettings.URL.name())),
          "memory");

  private final MemoryStore store = new MemoryStore();
  private final MemoryKeys keys = new MemoryKeys();
  private final KeptStates keptStates = new KeptStates(store, () -> 0);
  private final CellFeed feed = new CellFeed(store, CellFeed.MAX_BYTES);
  private final LocalNetwork network;
  private final LocalNode local;
  private final Writes writer;
  private final DataServices data;
  private final Applications applications;
  private final NodeErasures erasures;
  private final MemoryReads reads = new MemoryReads(this);
  private final Shared shared;
  private boolean needsCleaner;
  private boolean hasSubmitted;

  /** What the cluster keeps for all its nodes together. */
  interface Shared {
    MemoryStates states();

    MemoryHeads heads();

    /**
     * The states that were submitted to checkpoints, by their Merkle roots. A node finds one only
     * once its header has been replicated there.
     */
    Map<Hash, byte[]> submitted();
  }

  MemoryNode(String id, LocalNetwork network, Shared shared) {
    this.shared = shared;
    this.network = network;
    Consumer<Changes> committed =
        changes -> {
          keys.committed(changes);
          keptStates.committed(changes);
          needsCleaner |= changes.put().stream().anyMatch(MemoryNode::causesCleaning);
        };
    // The node commits while it joins, before the applications exist. So this listener comes first,
    // and is replaced by the full one below.
    store.afterCommit(committed);
    // Ids are remembered for as long as at a real node. The store is new, so it has no versions and
    // no cuts yet.
    Objects.requireNonNull(store.index().identities())
        .policy()
        .retain(
            DEFAULTS.get(LimitSettings.IDENTITY_RETENTION),
            VersionVector.EMPTY,
            VersionVector.EMPTY);
    this.local = network.join(id, store);
    this.writer = new DirectWrites(local, network);
    this.data = DataServices.of(DEFAULTS, writer, store, store.index(), keys, network::time);
    Platform platform =
        Platform.withoutThreads(
            data,
            writer,
            new Platform.Storage(store, new MemoryTiles(store), new Segments(new MemoryPages())),
            /* minNodes= */ () -> 1,
            network::time);
    this.applications = new Applications(platform);
    this.erasures =
        platform.erasures(applications.components().erasureSteps(), Marks.in(new HashMap<>()));
    // The applications, erasures and watches have read nothing yet, so they do not need the
    // commits that the node made while it joined.
    store.afterCommit(
        committed
            .andThen(applications::committed)
            .andThen(erasures::committed)
            .andThen(this::tellWatches));
    local.holdFor(applications.components().holds());
  }

  /**
   * Passes a commit to the watches. The store reports it before the replica has the new state, so
   * that state is computed here.
   */
  private void tellWatches(Changes changes) {
    ReplicaState before = local.state();
    OriginMap<OriginState> after = before.states();
    for (OriginState changed : changes.origins()) {
      after = after.with(changed.origin(), changed);
    }
    feed.committed(changes, new ReplicaState(changes.current(), after, before.checkpoints()));
  }

  private static boolean causesCleaning(NamedCell cell) {
    // The policies of streams and of patterns are different kinds with this label.
    return CellKinds.traits(cell.kind()).label().equals("retention")
        || cell instanceof ErasureCell
        || (cell instanceof MarkCell mark && mark.isOfFailover())
        || (cell.kind().equals(CellKinds.definitions().kind())
            && cell.name().startsWith(CounterExpiry.KIND))
        || CellKinds.traits(cell.kind()).expires(cell) > 0;
  }

  /**
   * Whether it has ever stored a policy, an erasure, an expiring value, a rule for counters, or a
   * failover.
   */
  boolean needsCleaner() {
    return needsCleaner;
  }

  @Override
  public CleanerStatus cleanerStatus() {
    return local.cleanerStatus();
  }

  @Override
  public EventChanges eventChanges() {
    return corrections();
  }

  @Override
  public CounterExpiries counterExpiries() {
    return new CounterExpiries(
        new CounterExpiryService(views().definitions()), reads::counterShares, time());
  }

  @Override
  public NamedPage<DataType.Item> items(DataType<?> type, String prefix, String after, int max) {
    return reads
        .names(type, prefix, after, max)
        .map(name -> new DataType.Item(name, () -> type.show(data, name)));
  }

  @Override
  public long count(ElementType type, String prefix, Predicate<String> wanted) {
    return names(type, prefix, "", Integer.MAX_VALUE).items().stream().filter(wanted).count();
  }

  @Override
  public CellEvents watch(WatchQuery query) {
    return new CellEvents(
        query.filters(data, this::names),
        Optional.empty(),
        query.format(),
        this::state,
        data.cells(),
        feed,
        () -> {});
  }

  @Override
  public LogSieve.Source list(EntryFilter filter, boolean descending) {
    return (after, max) -> reads.page(filter, descending, after, max);
  }

  /** The latest selected entries, newest first. */
  List<Entry> newest(EntryFilter filter, int max) {
    return reads.page(filter, true, Optional.empty(), max).entries();
  }

  @Override
  public long countAfter(VersionVector cursor, EntryFilter filter) {
    return reads.stored(cursor, filter).count();
  }

  @Override
  public LogEntries entries() {
    return reads;
  }

  @Override
  public SignedLogs signedLogs() {
    return shared.heads().of(this);
  }

  @Override
  public void awaitSignatures(ReceiptRequest receipt) {
    // Only the test can bring another witness into reach.
  }

  @Override
  public Checkpoints.Submitted submitState(
      String checkpoint, String owner, long logicalTime, byte[] state) {
    StateHasher hasher = new StateHasher(chunk -> {});
    hasher.update(state);
    Checkpoints.Submitted submitted =
        checkpoints()
            .submit(checkpoint, owner, logicalTime, hasher.head())
            .toCompletableFuture()
            .join();
    shared.submitted().put(submitted.header().root(), state);
    hasSubmitted = true;
    return submitted;
  }

  /** Removes the checkpoints beyond the retention, which a real node does on a timer. */
  void removeOldCheckpoints() {
    if (hasSubmitted) {
      hasSubmitted = false;
      int retain = checkpoints().policy().retain();
      Operation<Boolean> removal =
          batch -> {
            Retention.apply(batch, retain, checkpoints()::retain, Checkpoints.MAX);
            return true;
          };
      data.batches().commit(new Write<>(removal, 0)).toCompletableFuture().join();
    }
  }

  @Override
  public byte[] submittedState(String checkpoint, String owner) {
    HeaderCell header = StoredStates.readable(checkpoints().find(checkpoint).checkpoint(), owner);
    return Objects.requireNonNull(shared.submitted().get(header.root()));
  }

  @Override
  public PartitionStates partitionStates() {
    return shared.states().of(this);
  }

  LocalNode local() {
    return local;
  }

  Writes writer() {
    return writer;
  }

  MemoryStore store() {
    return store;
  }

  KeptStates keptStates() {
    return keptStates;
  }

  void forgetOldKeys() {
    keys.forgetBefore(time() - TimeUnit.MICROSECONDS.convert(EventLog.REMEMBERED));
  }

  @Override
  public CheckpointService checkpoints() {
    return new CheckpointService(writer, store, new NodeClock(network::time, network::time));
  }

  Views views() {
    return applications.views();
  }

  CorrectionService corrections() {
    return applications.corrections();
  }

  /** Does all the work that a server's views would do in the background. */
  void advanceViews() {
    boolean more = true;
    while (more) {
      more = views().advance();
    }
  }

  /** Takes the erasures through their steps, as a server would. */
  void advanceErasures() {
    erasures.advance();
  }

  Statements statements() {
    return applications.statements();
  }

  Thresholds thresholds() {
    return applications.thresholds();
  }

  boolean hasPeriods() {
    return views().known().stream().anyMatch(View::hasPeriods);
  }

  /** As {@link #advanceViews}, for the views with their statements and thresholds. */
  void advanceStatements() {
    do {
      advanceViews();
    } while (statements().advance());
    applications.notifier().advance();
  }

  @Override
  public DataServices data() {
    return data;
  }

  @Override
  public boolean started() {
    return true;
  }

  @Override
  public boolean ready() {
    return true;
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
  public boolean isCutOff() {
    return NodeStatus.lacksMajority(local.status().peers());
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
}
