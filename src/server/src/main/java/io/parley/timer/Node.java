package io.parley.timer;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.parley.gossip.Peer;
import io.parley.node.CellFeed;
import io.parley.node.CommitEvents;
import io.parley.node.DataServices;
import io.parley.node.NodeBackups;
import io.parley.node.NodeStatus;
import io.parley.node.Plugin;
import io.parley.node.RunningNode;
import io.parley.node.Service;
import io.parley.node.Verifier;
import io.parley.node.Workers;
import io.parley.node.admin.Access;
import io.parley.node.admin.Administration;
import io.parley.node.admin.AuditTrail;
import io.parley.node.archive.NodeArchive;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.config.Settings;
import io.parley.node.erasure.NodeErasures;
import io.parley.node.error.ReplicationException;
import io.parley.node.export.NodeExports;
import io.parley.node.fork.ForkService;
import io.parley.node.group.PartitionStates;
import io.parley.node.head.HeadService;
import io.parley.node.monitor.DiskUsage;
import io.parley.node.monitor.NodeMonitor;
import io.parley.node.monitor.ReplicaLag;
import io.parley.node.oidc.SignOn;
import io.parley.node.retention.CleanerTask;
import io.parley.node.retention.WipeStatus;
import io.parley.node.revert.CheckpointValues;
import io.parley.node.state.CellService;
import io.parley.node.state.CounterExpiryService;
import io.parley.node.state.CounterService;
import io.parley.node.state.EventLog;
import io.parley.node.token.Tokens;
import io.parley.node.writer.ReplicationWaits;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.query.NamedCellReader;
import io.parley.replica.ReplicaState;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceUnit;
import jakarta.transaction.UserTransaction;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/**
 * This server's node: its life cycle, and the producer of each {@link Service} that the API
 * injects. Started and stopped once with the application; thread-safe.
 *
 * <p>Every use before the start or after the stop fails with {@link ReplicationException}.
 */
@ApplicationScoped
public class Node implements NodeStatus {

  /** Injected by lookup, because WildFly otherwise gives a CDI bean the default data source. */
  @Resource(lookup = "java:comp/env/jdbc/parley")
  private DataSource dataSource;

  @PersistenceUnit(unitName = "parley")
  private EntityManagerFactory factory;

  @Resource private UserTransaction transaction;

  @Resource private ManagedThreadFactory threads;

  @Inject private Plugin plugin;

  private volatile @Nullable Workers workers;
  private volatile @Nullable RunningNode running;

  @Produces final Service<Settings> settings = () -> running().settings;
  @Produces final Service<EventLog> log = () -> running().data.log();
  @Produces final Service<CellService> cells = () -> running().data.cells();
  @Produces final Service<CounterService> counters = () -> running().data.counters();

  @Produces
  final Service<CounterExpiryService> counterExpiries =
      () -> new CounterExpiryService(running().platform.definitions());

  @Produces final Service<DataServices> data = () -> running().data;
  @Produces final Service<ReplicationWaits> replication = () -> running().replication;
  @Produces final Service<NodeCheckpoints> checkpoints = () -> running().checkpoints;
  @Produces final Service<CheckpointValues> checkpointValues = () -> running().checkpointValues;
  @Produces final Service<PartitionStates> partitionStates = () -> running().partitionStates;
  @Produces final Service<Administration> administration = () -> running().administration;
  @Produces final Service<Access> access = () -> running().access;
  @Produces final Service<Tokens> tokens = () -> running().tokens.tokens();
  @Produces final Service<AuditTrail> audit = () -> running().audit;
  @Produces final Service<NodeMonitor> monitor = () -> running().monitor;
  @Produces final Service<Optional<SignOn>> signOn = () -> running().signOn;
  @Produces final Service<DiskUsage> disk = () -> running().disk;
  @Produces final Service<LogReader> logReader = () -> running().logReader;
  @Produces final Service<NamedCellReader> cellReader = () -> running().cellReader;
  @Produces final Service<HeadService> heads = () -> running().heads;
  @Produces final Service<NodeExports> exports = () -> running().exports;
  @Produces final Service<Verifier> verifier = () -> running().verifier;
  @Produces final Service<NodeBackups> backups = () -> running().backups;
  @Produces final Service<ForkService> forks = () -> running().forks;
  @Produces final Service<CleanerTask> cleaner = () -> running().cleaner;
  @Produces final Service<NodeArchive> archive = () -> running().archive;
  @Produces final Service<NodeErasures> erasures = () -> running().erasures;
  @Produces final Service<WipeStatus> wipe = () -> running()::isWipePending;
  @Produces final Service<CommitEvents> commits = () -> running()::onCommit;
  @Produces final Service<CellFeed> cellFeed = () -> running().cellFeed;
  @Produces final Service<PrometheusMeterRegistry> metrics = () -> running().metrics.registry();

  /**
   * Starts the node: migrates the schema, reads the origins, joins the cluster. Throws if it
   * cannot. It receives no messages before {@link #listen}.
   */
  public void start() {
    workers = new Workers(threads);
    running =
        RunningNode.start(
            readSettings(),
            dataSource,
            factory,
            new JtaTransactions(factory, transaction),
            workers,
            plugin);
  }

  private static Settings readSettings() {
    Config config = ConfigProvider.getConfig();
    return Settings.ofProcess(
        config.getPropertyNames(), name -> config.getOptionalValue(name, String.class));
  }

  /** Starts receiving messages from other nodes. Start the timers after this. */
  public void listen() {
    running().listen();
  }

  /**
   * Leaves the cluster, answers waiting requests and stops all threads. Also runs if this bean is
   * destroyed before the bean that started it. That order varies between servers, and even between
   * runs.
   */
  @PreDestroy
  public synchronized void stop() {
    RunningNode node = running;
    running = null;
    if (node != null) {
      node.close();
    }
    if (workers != null) {
      workers.shutdown();
    }
  }

  private RunningNode running() {
    RunningNode node = running;
    if (node == null) {
      throw new ReplicationException("node: not started, or stopping; try again in a moment");
    }
    return node;
  }

  @Override
  public long time() {
    return running().clock.time();
  }

  @Override
  public ReplicaState state() {
    return running().writer.state();
  }

  @Override
  public SortedMap<String, String> httpAddresses() {
    SortedMap<String, String> all = new TreeMap<>(running().transport.httpAddresses());
    all.put(state().current().node(), running().settings.hazelcast().httpAddress());
    return all;
  }

  /** Ticks all components. The timer calls it once a second. */
  public void beat() {
    RunningNode node = running;
    if (node != null) {
      node.beat();
    }
  }

  /** Asks for a gossip round. The timer calls it at the gossip interval. */
  public void roundDue() {
    RunningNode node = running;
    if (node != null) {
      node.writer.roundDue();
    }
  }

  @Override
  public boolean ready() {
    RunningNode node = running;
    return node != null && node.monitor.problems().isEmpty();
  }

  @Override
  public Optional<ReplicaLag> lag() {
    RunningNode node = running;
    return node == null ? Optional.empty() : node.monitor.lastLag();
  }

  @Override
  public List<Peer> peers() {
    RunningNode node = running;
    return node == null ? List.of() : node.writer.status().peers();
  }

  @Override
  public boolean isCutOff() {
    return NodeStatus.lacksMajority(running().writer.status().peers());
  }

  @Override
  public boolean joined() {
    RunningNode node = running;
    return node != null && node.writer.status().writable();
  }

  @Override
  public boolean started() {
    return running != null;
  }
}
