package io.parley.node;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Gossip;
import io.parley.gossip.Heads;
import io.parley.gossip.Imports;
import io.parley.gossip.internal.ErasureReport;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.head.Evidence;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.node.admin.Access;
import io.parley.node.admin.Administration;
import io.parley.node.admin.AuditTrail;
import io.parley.node.admin.ClusterUsers;
import io.parley.node.admin.PeerRegistry;
import io.parley.node.archive.NodeArchive;
import io.parley.node.backup.ContinuousBackup;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.config.MemberSettings;
import io.parley.node.config.ProtocolSettings;
import io.parley.node.config.Settings;
import io.parley.node.erasure.NodeErasures;
import io.parley.node.erasure.StableWrites;
import io.parley.node.export.NodeExports;
import io.parley.node.fork.ForkService;
import io.parley.node.group.PartitionStates;
import io.parley.node.head.NodeHeads;
import io.parley.node.monitor.DiskUsage;
import io.parley.node.monitor.NodeMonitor;
import io.parley.node.oidc.SignOn;
import io.parley.node.retention.CleanerTask;
import io.parley.node.revert.CheckpointValues;
import io.parley.node.state.DefinitionConflict;
import io.parley.node.state.DefinitionConflicts;
import io.parley.node.state.DefinitionService;
import io.parley.node.state.FloorGuard;
import io.parley.node.token.TokenTask;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.ReplicationWaits;
import io.parley.node.writer.Writer;
import io.parley.persistence.GlobalCheckpoints;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalRecords;
import io.parley.persistence.admin.StoredAudit;
import io.parley.persistence.admin.StoredClusterEvents;
import io.parley.persistence.admin.StoredPeers;
import io.parley.persistence.admin.StoredSettings;
import io.parley.persistence.admin.StoredUsers;
import io.parley.persistence.chunk.JpaChunkStore;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.transaction.Transactions;
import io.parley.persistence.transaction.WipeMark;
import io.parley.persistence.view.Rewrites;
import io.parley.replica.CellKind;
import io.parley.replica.NamedCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.UserCell;
import io.parley.text.internal.Warning;
import jakarta.persistence.EntityManagerFactory;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A started node, whose constructor creates and connects all its parts. It is given its settings,
 * transactions and threads, and so needs no container. Thread-safe.
 *
 * <p>Some parts need others that are created later. They get this object or one of its private
 * methods, and use it only after the start. {@link NodeComponents} lists what the parts do at the
 * start, on each tick and at the stop.
 */
public final class RunningNode implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RunningNode.class.getName());

  /** How long each part may take to stop. The writer may have to finish a transaction. */
  private static final Duration STOP_DEADLINE = Transactions.TIMEOUT.plusSeconds(5);

  public final Settings settings;
  public final NodeClock clock;
  public final LogReader logReader;
  public final NamedCellReader cellReader;
  public final Metrics metrics;
  public final Optional<SignOn> signOn;
  public final HazelcastTransport transport;
  public final Writer writer;
  public final ReplicationWaits replication;
  public final DataServices data;
  public final Administration administration;
  final NodeDatabase database;
  final JpaStore store;
  public final NodeCheckpoints checkpoints;
  public final CheckpointValues checkpointValues;
  public final PartitionStates partitionStates;
  public final Access access;
  public final TokenTask tokens;
  public final AuditTrail audit;
  public final CellFeed cellFeed;
  private final CommitObserver commits;
  final Housekeeping housekeeping;
  public final NodeMonitor monitor;
  public final DiskUsage disk;
  public final NodeHeads heads;
  public final ForkService forks;
  public final NodeBackups backups;
  public final CleanerTask cleaner;
  final FloorGuard floors;
  public final NodeArchive archive;
  public final NodeErasures erasures;
  public final Verifier verifier;
  public final NodeExports exports;
  public final Platform platform;
  final Components applications;
  final Integrity integrity;
  final Components components;

  /**
   * Migrates the schema, restores a backup if the settings ask for that, and joins the cluster. The
   * caller shuts the workers down, also if the start fails.
   */
  public static RunningNode start(
      Settings given,
      DataSource dataSource,
      EntityManagerFactory factory,
      Transactions transactions,
      Workers executor,
      Plugin plugin) {
    NodeClock clock = NodeClock.system();
    NodeClock.fault(clock.time())
        .ifPresent(
            fault -> {
              throw new IllegalStateException(fault);
            });
    NodeDatabase database =
        NodeDatabase.open(dataSource, factory, transactions, given.get(Settings.DB_SYNC));
    try {
      Settings settings =
          given.withStoredId(() -> database.store().load().current().map(Origin::node));
      NodeBackups.restore(settings, database, plugin, clock);
      return new RunningNode(settings, clock, database, executor, plugin);
    } catch (RuntimeException e) {
      // An application lives on after a failed start, and may try again.
      if (given.isEmbedded()) {
        try {
          database.close();
        } catch (RuntimeException later) {
          e.addSuppressed(later);
        }
      }
      throw e;
    }
  }

  RunningNode(
      Settings settings, NodeClock clock, NodeDatabase database, Workers executor, Plugin plugin) {
    this.settings = settings;
    this.clock = clock;
    this.database = database;
    EntityManagerFactory factory = database.factory();
    Transactions beside = database.beside();
    this.store = database.store();
    StoredSettings storedSettings = new StoredSettings(factory, beside);
    this.cellReader = new NamedCellReader(store);
    ClusterUsers clusterUsers =
        new ClusterUsers(
            () -> cellReader.live(UserCell.KIND),
            this::writeUser,
            this::userConflict,
            store.index()::generation);
    this.access =
        Access.open(settings, new StoredUsers(factory, beside), clusterUsers, clock::instant);
    this.audit = new AuditTrail(new StoredAudit(factory, beside), clock::time);
    PeerRegistry peers = new PeerRegistry(new StoredPeers(factory, beside));
    this.logReader = new LogReader(store);

    this.metrics = new Metrics();
    this.signOn = SignOn.of(settings, executor.getThreadFactory(), metrics.registry());
    this.cellFeed = new CellFeed(store, CellFeed.MAX_BYTES);
    this.commits = new CommitObserver(this, clusterUsers, cellFeed, executor);

    SecureRandom entropy = new SecureRandom();
    Map<String, String> changed = storedSettings.all();
    NodeCore core =
        new NodeCore(
            settings, clock, database, peers, changed, commits, this::hasForkEvidence, executor);
    // Opening the replica has replayed the redo log, which may have removed or locked users.
    clusterUsers.reload();
    Replica replica = core.replica;
    Gossip gossip = core.gossip;
    this.transport = core.transport;
    this.writer = core.writer;
    this.forks = core.forks;

    this.integrity = core.integrity;
    this.monitor =
        new NodeMonitor(
            writer,
            transport,
            storedSettings,
            new StoredClusterEvents(factory, database.notes()),
            clock,
            executor,
            this::unread,
            this::problems,
            this::warnings,
            integrity::damage,
            this::erasureReport,
            settings.isEmbedded());
    LocalRecords records = new LocalRecords(store);
    LogTiles tiles = new JpaLogTiles(store.reads(), store.origins());
    this.heads =
        new NodeHeads(
            settings,
            new Heads(
                core.keys,
                core.headStore,
                tiles,
                writer::state,
                writer::status,
                clock::time,
                transport,
                new Random(entropy.nextLong())),
            tiles,
            writer::status,
            monitor::report,
            executor,
            executor.getThreadFactory());
    heads.connect(gossip);
    NodeRetention retention = new NodeRetention(this, core, records, tiles, executor);
    this.cleaner = retention.cleaner;
    this.archive = retention.archive;
    this.verifier = new Verifier(store, writer, executor, integrity::verified);
    this.data =
        DataServices.of(
            settings, writer, store, store.index(), store.answers(), clock::time, archive.reader());
    this.floors = new FloorGuard(gossip, records, core.minNodes());
    data.counters().guardFloorsWith(floors::check);
    this.platform =
        new Platform(
            data,
            new DefinitionService(data.cells(), store, store.index()::generation),
            writer,
            new Platform.Storage(
                store,
                tiles,
                store.segments(),
                new Rewrites(store.reads()),
                records,
                records.restored(),
                cellReader::registerNames),
            StableWrites.askedOf(writer, core.minNodes()),
            core.minNodes(),
            clock::time,
            executor);
    this.tokens = NodeComponents.tokens(this, core.keys, clusterUsers, executor);
    this.applications =
        plugin.install(
            platform,
            new Plugin.Server(
                executor.getThreadFactory(),
                logReader,
                plugin.isLinked(settings) ? this::sendableHeads : heads::state,
                this::hasFinishedErasures,
                monitor::lag));
    retention.cleaning.holdFor(applications.holds());
    this.checkpoints =
        new NodeCheckpoints(
            settings,
            writer,
            store,
            new JpaChunkStore(factory, beside),
            new GlobalCheckpoints(factory),
            transport,
            transport::drainTransfers,
            new Random(entropy.nextLong()),
            clock,
            executor);
    this.exports =
        new NodeExports(
            settings,
            data.limits(),
            new NodeExports.Parts(
                replica,
                core.committer,
                new Imports(gossip, records),
                writer,
                heads,
                checkpoints.storage(),
                cleaner::tick,
                () -> !integrity.damage().isEmpty(),
                archive.reader()::reaches,
                applications::imported,
                applications::senderBeyond,
                applications::rewritingSender));
    this.backups = new NodeBackups(this, executor.getThreadFactory());
    this.erasures = NodeRetention.erasures(this);
    this.partitionStates =
        new PartitionStates(
            settings,
            data.limits().bytes(),
            data.groups(),
            data.batches(),
            writer::state,
            checkpoints.storage(),
            clock::elapsed);
    this.replication =
        new ReplicationWaits(
            () -> writer.tell(one -> one.acknowledgements().request()),
            () -> writer.tell(one -> one.acknowledgements().requestWhole()),
            core.minNodes(),
            clock::elapsed,
            executor);
    gossip.acknowledgements().listen(replication::confirmed);
    checkpoints.onHolders(replication::check);
    this.checkpointValues = NodeReverts.of(this);
    this.administration =
        new Administration(
            writer,
            core.committer,
            storedSettings,
            peers,
            transport,
            checkpoints,
            clock,
            Administration.storedInterval(settings.get(ProtocolSettings.INTERVAL), changed));
    this.disk = new DiskUsage(database::sizes, System::nanoTime, executor);
    this.housekeeping = new Housekeeping(this, database, peers, clusterUsers, executor);
    this.components = NodeComponents.of(this);
    transport.subscribe(
        new Membership(writer, peers, monitor::beat), writer::mail, checkpoints::mail);
    components.start(metrics);
    // This comes last, because Hazelcast would keep its port after a failure of any other part.
    try {
      transport.start();
    } catch (RuntimeException e) {
      if (settings.isEmbedded()) {
        components.stop(STOP_DEADLINE);
      }
      throw e;
    }
    LOG.log(System.Logger.Level.INFO, "Parley node {0} has started", replica.state().current());
  }

  private boolean hasForkEvidence(Origin origin) {
    return heads.state().log(origin).evidence().stream()
        .anyMatch(one -> one.kind() == Evidence.Kind.FORK);
  }

  /**
   * Returns the heads up to which a site may send entries to its headquarters. With a continuous
   * backup, entries wait until it has them; see {@link ContinuousBackup#sendable}.
   */
  private HeadsState sendableHeads() {
    return backups.continuous().map(ContinuousBackup::sendable).orElseGet(heads::state);
  }

  private ErasureReport erasureReport() {
    return erasures.report();
  }

  private boolean hasFinishedErasures() {
    return erasures.status().finished();
  }

  private long unread(VersionVector version) {
    return components.unread(version);
  }

  private List<String> problems() {
    return components.problems();
  }

  private List<Warning> warnings() {
    return components.warnings();
  }

  private void writeUser(String name, Function<Stamp, UserCell> cell) {
    platform.definitions().writeUser(name, cell);
  }

  private Optional<DefinitionConflict> userConflict(String name) {
    return DefinitionConflicts.ofUser(store, name);
  }

  /** Starts receiving messages from other nodes. */
  public void listen() {
    transport.listen();
  }

  /** The cells of a name if they are in memory, and otherwise null. It reads no file. */
  public <C extends NamedCell> @Nullable List<C> cached(CellKind<C> kind, String name) {
    return store.cached(kind, name);
  }

  /** The state with versions that cover all reads so far, unless only the database can tell. */
  public Optional<ReplicaState> shownWithoutReading() {
    return store.visibleWithoutReading(writer.state());
  }

  public AutoCloseable onCommit(Runnable listener) {
    return commits.onCommit(listener);
  }

  /** As {@link #onCommit}, but runs the listener on the writer, so it must return at once. */
  public AutoCloseable onCommitQuickly(Runnable listener) {
    return commits.onCommitQuickly(listener);
  }

  /** Ticks all components. Call it once a second, whatever the gossip interval is. */
  public void beat() {
    components.tick();
  }

  @Override
  public void close() {
    components.stop(STOP_DEADLINE);
    LOG.log(
        System.Logger.Level.INFO,
        "Parley node {0} has stopped",
        settings.get(MemberSettings.NODE_ID));
  }

  /** Whether this node's database may still hold bytes of erased entries. */
  public boolean isWipePending() {
    return erasures.report().heldBy().contains("views")
        || store.lookupKeeper().holdsErased()
        || WipeMark.pending(store.reads());
  }
}
