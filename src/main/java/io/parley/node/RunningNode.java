package io.parley.node;

import io.parley.concurrent.SerialTask;
import io.parley.crdt.Origin;
import io.parley.gossip.Committer;
import io.parley.gossip.ForkResolver;
import io.parley.gossip.Gossip;
import io.parley.gossip.Heads;
import io.parley.gossip.Peer;
import io.parley.gossip.Repairs;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.head.Evidence;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.node.admin.Access;
import io.parley.node.admin.Administration;
import io.parley.node.admin.AuditTrail;
import io.parley.node.admin.ClusterUsers;
import io.parley.node.admin.PeerRegistry;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.MemberCredentials;
import io.parley.node.config.MemberSettings;
import io.parley.node.config.ProtocolSettings;
import io.parley.node.config.Settings;
import io.parley.node.config.SigningSettings;
import io.parley.node.fork.ForkService;
import io.parley.node.group.PartitionStates;
import io.parley.node.head.NodeHeads;
import io.parley.node.head.SigningSeed;
import io.parley.node.monitor.NodeMonitor;
import io.parley.node.retention.CleanerTask;
import io.parley.node.state.EventLog;
import io.parley.node.state.IdExpiry;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.ReplicationWaits;
import io.parley.node.writer.Writer;
import io.parley.node.writer.WriterObserver;
import io.parley.persistence.GlobalCheckpoints;
import io.parley.persistence.JpaRepairStore;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalRecords;
import io.parley.persistence.admin.StoredAudit;
import io.parley.persistence.admin.StoredClusterEvents;
import io.parley.persistence.admin.StoredPeers;
import io.parley.persistence.admin.StoredSettings;
import io.parley.persistence.admin.StoredUsers;
import io.parley.persistence.chunk.JpaChunkStore;
import io.parley.persistence.head.JpaHeadStore;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.transaction.Transactions;
import io.parley.persistence.transaction.WipeMark;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.UserCell;
import io.parley.retention.Cleaner;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.UserTransaction;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * A started node: the core, its store, its transport and its writer, wired together. Thread-safe.
 */
final class RunningNode implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(RunningNode.class.getName());

  /** The writer may be in a transaction. */
  private static final Duration STOP_DEADLINE = Transactions.TIMEOUT.plusSeconds(5);

  /** How often expired idempotency keys and ids are deleted. */
  private static final long FORGET_EVERY_BEATS = 60;

  private static final long STORE_PEERS_EVERY_BEATS = 5;

  private static final long RELOAD_USERS_EVERY_BEATS = 5;
  private static final int FORGET_AT_ONCE = 1000;

  final Settings settings;
  final NodeClock clock;
  private final Executor executor;
  private final StoredSettings storedSettings;
  final LogReader logReader;
  final NamedCellReader cellReader;
  final Metrics metrics;
  final HazelcastTransport transport;
  final Writer writer;
  final ReplicationWaits replication;
  final DataServices data;
  final Administration administration;
  private final NodeDatabase database;
  private final JpaStore store;
  final NodeCheckpoints checkpoints;
  final PartitionStates partitionStates;
  final Access access;
  private final ClusterUsers clusterUsers;
  private final SerialTask reloadingUsers;
  final AuditTrail audit;
  private final List<Runnable> commitListeners = new CopyOnWriteArrayList<>();
  private final AtomicLong beats = new AtomicLong();
  private final PeerRegistry peers;
  final NodeMonitor monitor;
  private final SerialTask auditing;
  private final SerialTask relieving;
  private final SerialTask expiringUploads;
  final NodeHeads heads;
  final ForkService forks;
  final CleanerTask cleaner;
  final Verifier verifier;
  private final Integrity integrity;

  static RunningNode start(
      DataSource dataSource,
      EntityManagerFactory factory,
      UserTransaction transaction,
      Workers executor) {
    Settings settings = Settings.fromConfig();
    NodeClock clock = NodeClock.system();
    NodeClock.fault(clock.time())
        .ifPresent(
            fault -> {
              throw new IllegalStateException(fault);
            });
    NodeDatabase database =
        NodeDatabase.open(dataSource, factory, transaction, settings.get(Settings.DB_SYNC));
    return new RunningNode(settings, clock, database, executor);
  }

  private RunningNode(Settings settings, NodeClock clock, NodeDatabase database, Workers executor) {
    this.settings = settings;
    this.clock = clock;
    this.executor = executor;
    this.database = database;
    this.relieving = new SerialTask(executor, database::relieve);
    EntityManagerFactory factory = database.factory();
    Transactions beside = database.beside();
    this.store = database.store();
    this.storedSettings = new StoredSettings(factory, beside);
    this.cellReader = new NamedCellReader(store);
    this.clusterUsers = new ClusterUsers(() -> cellReader.live(UserCell.KIND), this::writeUser);
    this.reloadingUsers = new SerialTask(executor, clusterUsers::reload);
    this.access =
        Access.open(settings, new StoredUsers(factory, beside), clusterUsers, clock::instant);
    this.audit = new AuditTrail(new StoredAudit(factory, beside), clock::time);
    this.auditing = new SerialTask(executor, audit::flush);
    this.peers = new PeerRegistry(new StoredPeers(factory, beside));
    this.logReader = new LogReader(store);

    this.metrics = new Metrics();

    SecureRandom entropy = new SecureRandom();
    Replica replica =
        Replica.open(
            settings.get(MemberSettings.NODE_ID),
            store,
            entropy.nextLong(),
            settings.get(ProtocolSettings.MAX_AHEAD),
            entropy);
    JpaHeadStore headStore = database.heads();
    NodeKeys keys =
        SigningSeed.open(
            settings.get(MemberSettings.NODE_ID),
            settings.get(SigningSettings.KEY_FILE),
            headStore);

    this.transport =
        new HazelcastTransport(
            settings.hazelcast(), MemberCredentials.identity(settings, clock::instant), executor);
    Map<String, String> changed = storedSettings.all();
    Gossip gossip =
        new Gossip(
            replica,
            transport,
            new Random(entropy.nextLong()),
            Administration.stored(settings.gossip(), changed));
    peers.restore(gossip);
    Committer committer = new Committer(replica, gossip);
    this.writer =
        new Writer(
            gossip,
            committer,
            transport::drain,
            settings.writer(),
            clock,
            executor,
            executor,
            database.failure(),
            new Observer());
    RepairStore rows = new JpaRepairStore(store);
    Repairs repairs =
        new Repairs(replica, rows, gossip, committer, transport, new Random(entropy.nextLong()));
    this.forks =
        new ForkService(
            new ForkResolver(
                replica,
                rows,
                new LocalRecords(store),
                gossip,
                committer,
                clock::read,
                this::hasForkEvidence),
            writer,
            executor);
    gossip.onRepair(
        message -> {
          repairs.receive(message);
          forks.receive(message);
        });
    this.integrity = new Integrity(rows, repairs, writer, executor);
    integrity.register(metrics);
    metrics.watchLosses(database::losses);
    metrics.gauge(
        "parley.database.warnings",
        "Warnings about this node's database, such as lost commits; the status has their text",
        database::warnings,
        List::size);
    this.monitor =
        new NodeMonitor(
            writer,
            transport,
            storedSettings,
            new StoredClusterEvents(factory, database.notes()),
            clock,
            executor,
            settings.get(Settings.READY_CAUGHT_UP),
            this::problems,
            this::warnings,
            integrity::damage);
    LogTiles tiles = new JpaLogTiles(store.reads(), store.origins());
    this.heads =
        new NodeHeads(
            settings,
            new Heads(
                keys,
                headStore,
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
    this.cleaner =
        new CleanerTask(
            new Cleaner(
                replica,
                gossip,
                store.index(),
                new LocalRecords(store),
                new Cleaner.Options(
                    settings.get(LimitSettings.TOMBSTONES),
                    settings.get(LimitSettings.EXPIRED_IDENTITIES),
                    minNodes(gossip))),
            writer,
            clock::surelyPassed);
    this.verifier = new Verifier(store, writer, executor, integrity::verified);
    this.data =
        DataServices.of(settings, writer, store, store.index(), store.answers(), clock::time);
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
    this.partitionStates =
        new PartitionStates(
            settings,
            data.groups(),
            data.batches(),
            writer::state,
            checkpoints.storage(),
            clock::elapsed);
    this.expiringUploads = new SerialTask(executor, partitionStates::expireUploads);
    this.replication =
        new ReplicationWaits(
            () -> writer.tell(one -> one.acknowledgements().request()),
            minNodes(gossip),
            clock::elapsed,
            executor);
    gossip.acknowledgements().listen(replication::confirmed);
    checkpoints.onHolders(replication::check);
    this.administration =
        new Administration(
            writer,
            committer,
            storedSettings,
            peers,
            transport,
            checkpoints,
            clock,
            Administration.storedInterval(settings.get(ProtocolSettings.INTERVAL), changed));
    transport.subscribe(
        new Membership(writer, peers, monitor::beat), writer::mail, checkpoints::mail);
    NodeGauges.register(metrics, settings, writer, transport, checkpoints, monitor);
    NodeGauges.registerLog(metrics, data);
    NodeGauges.registerHeads(metrics, heads, writer);
    // Nothing to write yet. This preloads classes, because Payara loads none during undeployment.
    audit.flush();
    transport.start();
    LOG.log(System.Logger.Level.INFO, "Parley node {0} has started", replica.state().current());
  }

  /** A database that remembers no peer may replace a lost one, so the configuration counts then. */
  private IntSupplier minNodes(Gossip restored) {
    if (!restored.peers().isEmpty()) {
      return () -> 1;
    }
    return () ->
        transport.configuredNodes()
            - (int)
                writer.status().peers().stream()
                    .filter(peer -> peer.state() == Peer.State.REMOVED)
                    .count();
  }

  private boolean hasForkEvidence(Origin origin) {
    return heads.state().log(origin).evidence().stream()
        .anyMatch(one -> one.kind() == Evidence.Kind.FORK);
  }

  private List<String> problems() {
    return Stream.concat(database.problems().stream(), forks.problems().stream()).toList();
  }

  private List<String> warnings() {
    return Stream.concat(database.warnings().stream(), heads.warnings(clock.time()).stream())
        .toList();
  }

  private void writeUser(String name, Function<Stamp, UserCell> cell) {
    data.cells().writeAndWait(UserCell.KIND, name, cell);
  }

  /** Starts receiving messages from other nodes. */
  void listen() {
    transport.listen();
  }

  private final class Observer implements WriterObserver {
    @Override
    public void committed(Changes changes, ReplicaState state, int writes, long commitNanos) {
      // First, because the sweep must not miss a commit.
      checkpoints.committed(changes);
      clusterUsers.committed(changes);
      data.log().counts().committed(changes);
      data.retention().dropped().committed(changes);
      metrics.committed(writes, commitNanos);
      // Some writes share a cell, and some requests have many writes.
      monitor.history().committed(Math.max(writes, changes.own()), commitNanos);
      long now = clock.time();
      for (Entry entry : changes.entries()) {
        if (!entry.origin().equals(changes.current())) {
          long micros = Math.max(0, now - entry.timestamp());
          metrics.converged(micros);
          monitor.history().converged(micros);
        }
      }
      commitListeners.forEach(executor::execute);
    }

    @Override
    public void answered(long nanos) {
      metrics.answered(nanos);
      monitor.history().answered(nanos);
    }
  }

  AutoCloseable onCommit(Runnable listener) {
    commitListeners.add(listener);
    return () -> commitListeners.remove(listener);
  }

  /** Deletes expired idempotency keys in steps, so that writes can run in between. */
  private void forget(long before) {
    if (store.answers().forget(before, FORGET_AT_ONCE) == FORGET_AT_ONCE) {
      writer.tell(gossip -> forget(before));
    }
  }

  /** The beat that does not depend on the rounds' interval. */
  void beat() {
    transport.revive();
    writer.retryDue();
    long beat = beats.incrementAndGet();
    if (beat % STORE_PEERS_EVERY_BEATS == 0) {
      writer.tell(peers::store);
    }
    if (beat % FORGET_EVERY_BEATS == 0) {
      long before = clock.surelyPassed() - EventLog.REMEMBERED.toNanos() / 1000;
      writer.tell(gossip -> forget(before));
      new IdExpiry(writer, store.index(), settings.get(LimitSettings.IDENTITY_RETENTION))
          .sweep(clock.surelyPassed());
    }
    if (beat % RELOAD_USERS_EVERY_BEATS == 0) {
      reloadingUsers.ask();
    }
    heads.tick();
    cleaner.tick();
    checkpoints.beat();
    expiringUploads.ask();
    administration.drain().tick();
    relieving.ask();
    integrity.tick();
    forks.tick();
    monitor.beat();
    if (audit.isDue()) {
      auditing.ask();
    }
  }

  /** Leaves the cluster first, so that peers know at once. */
  @Override
  public void close() {
    end("checkpoints", () -> checkpoints.stop(STOP_DEADLINE));
    end("signing", () -> heads.stop(STOP_DEADLINE));
    end("the scrub", () -> integrity.stop(STOP_DEADLINE));
    end("the users", () -> reloadingUsers.stop(STOP_DEADLINE));
    end("the audit", audit::flush);
    end("the monitor", () -> monitor.stop(STOP_DEADLINE));
    end("the Hazelcast member", transport::close);
    end("the journal", monitor::stopped);
    end("the writer", () -> writer.stop(STOP_DEADLINE));
    end("the waiting writes", replication::stop);
    end("the store", database::close);
    LOG.log(
        System.Logger.Level.INFO,
        "Parley node {0} has stopped",
        settings.get(MemberSettings.NODE_ID));
  }

  /**
   * Runs one shutdown step. A failure must not skip the later steps, or a port, threads and their
   * classes would leak.
   */
  private static void end(String what, Runnable ending) {
    try {
      ending.run();
    } catch (RuntimeException | LinkageError e) {
      LOG.log(System.Logger.Level.WARNING, "Ending " + what + " failed; shutdown continues", e);
    }
  }

  boolean isWipePending() {
    return WipeMark.pending(store.reads());
  }
}
