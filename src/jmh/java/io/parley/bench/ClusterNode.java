package io.parley.bench;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.parley.concurrent.QueueBounds;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Heads;
import io.parley.gossip.Imports;
import io.parley.gossip.ProtocolVersions;
import io.parley.hazelcast.HazelcastSettings;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.hazelcast.MembershipObserver;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.identity.ClusterSecret;
import io.parley.identity.MemberIdentity;
import io.parley.node.checkpoint.KeptStates;
import io.parley.node.checkpoint.StateHost;
import io.parley.node.config.Settings;
import io.parley.node.config.WriterSettings;
import io.parley.node.export.NodeExports;
import io.parley.node.head.NodeHeads;
import io.parley.node.head.SigningSeed;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.WriteFailure;
import io.parley.node.writer.Writer;
import io.parley.node.writer.WriterObserver;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalRecords;
import io.parley.persistence.head.JpaHeadStore;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.replica.Changes;
import io.parley.replica.Limits;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A node wired as inside a server: its own database and Hazelcast member, the one writer, and a
 * timer for the rounds.
 */
final class ClusterNode implements AutoCloseable {
  /** The default of the release. */
  static final Duration INTERVAL = Duration.ofMillis(500);

  private static final String CLUSTER = "parley-bench";
  private static final String HOST = "127.0.0.1";
  private static final int QUEUE = 8192;
  private static final long QUEUE_BYTES = 64L << 20;
  private static final int BATCH = 512;
  private static final long BATCH_BYTES = 4L << 20;

  private final ExecutorService executor = Executors.newCachedThreadPool();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final String instanceName;
  private final Database database;
  private final JpaStore store;
  private final HazelcastTransport transport;
  private final Writer writer;
  private final NodeHeads heads;
  final NodeExports exports;
  private volatile boolean signing = true;

  private static MemberIdentity identity(String node) {
    List<ClusterSecret> secrets = List.of(ClusterSecret.of("what benchmarks know and nobody else"));
    return MemberIdentity.ofSecrets(node, () -> secrets, InstantSource.system());
  }

  /**
   * Starts the node with authentication and encryption. Returns before the node has joined.
   *
   * @param ports the ports of all members, including this one
   * @param committed receives each newly visible state, on the writer's thread
   */
  ClusterNode(
      String node, int port, List<Integer> ports, Path folder, Consumer<ReplicaState> committed) {
    this(node, port, ports, folder, committed, true);
  }

  /**
   * @param proved false turns off encryption and authentication
   */
  ClusterNode(
      String node,
      int port,
      List<Integer> ports,
      Path folder,
      Consumer<ReplicaState> committed,
      boolean proved) {
    instanceName = "parley-" + node + "-" + port;
    database = Database.ours(folder);
    store = database.store();
    Replica replica = Replica.open(node, store, 1, Duration.ofSeconds(60), new SplittableRandom(1));

    transport =
        new HazelcastTransport(
            new HazelcastSettings(
                node,
                CLUSTER,
                HOST,
                port,
                "",
                ports.stream().map(p -> HOST + ":" + p).toList(),
                Limits.MIN_MESSAGE_BYTES,
                ProtocolVersions.ALL,
                new QueueBounds(4096, QUEUE_BYTES),
                new QueueBounds(4096, QUEUE_BYTES)),
            proved ? identity(node) : null,
            executor);
    Gossip gossip = new Gossip(replica, transport, new Random(port), GossipSettings.DEFAULT);
    Committer committer = new Committer(replica, gossip);
    writer =
        new Writer(
            gossip,
            committer,
            transport::drain,
            new WriterSettings(QUEUE, QUEUE_BYTES, BATCH, BATCH_BYTES),
            NodeClock.system(),
            executor,
            executor,
            new WriteFailure(),
            new Observer(committed));

    JpaHeadStore headStore = database.heads(store);
    LogTiles tiles = new JpaLogTiles(store.reads(), store.origins());
    heads =
        new NodeHeads(
            Settings.read(name -> Optional.empty(), node),
            new Heads(
                SigningSeed.open(node, Optional.empty(), headStore),
                headStore,
                tiles,
                writer::state,
                writer::status,
                NodeClock.system()::time,
                transport,
                new Random(port)),
            tiles,
            writer::status,
            event -> {},
            executor,
            Thread::new);
    heads.connect(gossip);
    var states =
        new io.parley.node.checkpoint.StateStorage(
            database.chunks(),
            new StateHost(
                writer::state, new KeptStates(store, store::loads), Set::of, writer::doubtful),
            transport,
            transport::drainTransfers,
            new Random(port),
            executor);
    exports =
        new NodeExports(
            Settings.read(name -> Optional.empty(), node),
            new NodeExports.Parts(
                replica,
                committer,
                new Imports(gossip, new LocalRecords(store)),
                writer,
                heads,
                states,
                () -> {},
                () -> false,
                cut -> false,
                batch -> {}));

    transport.subscribe(new Membership(writer), writer::mail, () -> {});
    transport.start();
    transport.listen();
    var unused =
        timer.scheduleAtFixedRate(writer::roundDue, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    unused = timer.scheduleAtFixedRate(this::tick, 1, 1, TimeUnit.SECONDS);
  }

  private void tick() {
    if (signing) {
      heads.tick();
    }
  }

  /** Turning it off is the same as a long {@code parley.tlog.interval}. */
  void signing(boolean on) {
    signing = on;
  }

  HeadsState heads() {
    return heads.state();
  }

  private record Membership(Writer writer) implements MembershipObserver {
    @Override
    public void nodeUp(String node, String address) {
      tell(
          gossip -> {
            gossip.peerUp(node, address);
            return true;
          });
    }

    @Override
    public void nodeDown(String node) {
      tell(
          gossip -> {
            gossip.peerDown(node);
            return true;
          });
    }

    @Override
    public void duplicateNodeId(String node, String address) {
      throw new AssertionError("node id: got " + node + " twice");
    }

    private void tell(Function<Gossip, Boolean> change) {
      CompletableFuture<Boolean> unused = writer.control(change);
    }
  }

  private record Observer(Consumer<ReplicaState> told) implements WriterObserver {
    @Override
    public void committed(Changes changes, ReplicaState state, int writes, long commitNanos) {
      told.accept(state);
    }

    @Override
    public void answered(long nanos) {}
  }

  Writer writer() {
    return writer;
  }

  /** Does now what the store would do within a second. */
  void flush() {
    store.relieve();
  }

  Database database() {
    return database;
  }

  /** The node's Hazelcast member, which also carries the baseline's traffic. */
  HazelcastInstance hazelcast() {
    return Hazelcast.getHazelcastInstanceByName(instanceName);
  }

  /** Describes any failures so far, for diagnosis. */
  String trouble() {
    return transport.statistics() + " " + writer.control(Gossip::statistics).join();
  }

  /** Waits until the node knows {@code others} peers and accepts writes. */
  void awaitJoined(int others) throws InterruptedException {
    Deadline deadline = new Deadline("joining", Duration.ofSeconds(60));
    while (!writer.control(g -> g.writable() && g.peers().size() == others).join()) {
      deadline.pause(Duration.ofMillis(50));
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
    heads.stop(Duration.ofSeconds(10));
    transport.close();
    writer.stop(Duration.ofSeconds(10));
    executor.shutdown();
    database.close();
  }
}
