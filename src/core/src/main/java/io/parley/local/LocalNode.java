package io.parley.local;

import io.parley.crdt.PnCounter;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Heads;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.Entry;
import io.parley.replica.Feed;
import io.parley.replica.LogIndex;
import io.parley.replica.LostWrites;
import io.parley.replica.RegisterCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import io.parley.retention.Cleaner;
import io.parley.retention.CleanerStatus;
import io.parley.retention.internal.StatementHolds;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One node of a {@link LocalNetwork}: a replica with its gossip and retention, without a server.
 * Get one from {@link LocalNetwork#join(String)}, and write to it with {@link #write}.
 */
public final class LocalNode {
  private static final Duration MAX_AHEAD = Duration.ofMinutes(1);

  private final String id;
  private final Store store;
  private final LocalNetwork network;
  private final Gossip gossip;
  private final Committer committer;
  private final @Nullable Cleaner cleaner;
  private final Random random;

  /** Work that gossip hands over for the heads during a turn, and that runs after the turn. */
  private final Queue<Consumer<Heads>> headTasks = new ArrayDeque<>();

  private @Nullable Heads heads;

  LocalNode(String id, Store store, @Nullable LogIndex index, LocalNetwork network, Random random) {
    this.id = id;
    this.store = store;
    this.network = network;
    this.random = random;
    Replica replica = Replica.open(id, store, random.nextLong(), MAX_AHEAD, random);
    this.gossip = new Gossip(replica, new Sending(), random, GossipSettings.DEFAULT);
    this.committer = new Committer(replica, gossip);
    this.cleaner =
        index == null
            ? null
            : new Cleaner(replica, gossip, index, key -> Optional.empty(), Cleaner.Options.DEFAULT);
  }

  private final class Sending implements Transport {
    @Override
    public void send(String node, Message message) {
      network.send(id, node, message);
    }

    @Override
    public void broadcast(PushMessage message) {
      network.sendToAll(id, message);
    }
  }

  /** Its node id. */
  public String id() {
    return id;
  }

  /** The committed state. */
  public ReplicaState state() {
    return gossip.state();
  }

  /**
   * Writes some cells, all or none; they are durable in the store when this returns.
   *
   * @param writes stages them; this method returns its result
   * @throws StoreException if the store could not commit them
   */
  public <T> T write(Function<WriteBatch, T> writes) {
    return turn(writes);
  }

  /** The next entries after a cursor, in the same order on every node; see {@link Feed}. */
  public Feed read(VersionVector after, int max) {
    return Feed.read(store, state(), after, max, Long.MAX_VALUE);
  }

  /** All entries of the log, in the same order on every node. */
  public List<Entry> entries() {
    return read(VersionVector.EMPTY, Integer.MAX_VALUE - 1).entries();
  }

  /** A counter; zero if nobody has counted. */
  public PnCounter counter(String name) {
    return Counters.of(name, store.named(CounterCell.KIND, name), state());
  }

  /** A register's value; empty if there is none, it was deleted, or it has expired. */
  public Optional<RegisterCell> register(String name) {
    return store
        .only(RegisterCell.KIND, name)
        .filter(cell -> !cell.deleted() && !cell.isExpired(network.time()));
  }

  /** What it knows of its peers. */
  public GossipStatus status() {
    return gossip.status();
  }

  /** Who holds retention up, as of the last round or {@link LocalNetwork#clean}. */
  public CleanerStatus cleanerStatus() {
    return cleaner == null ? CleanerStatus.IDLE : cleaner.status();
  }

  /** The writes that no peer has any more, for {@link Feed}. */
  public LostWrites lostWrites() {
    return gossip.lostWrites();
  }

  /**
   * Lets it take part in {@link LocalNetwork#sign}. Its heads stay in memory.
   *
   * @param seed of its keys; see {@link NodeKeys}
   */
  public void signWith(byte[] seed) {
    LogTiles tiles = new MemoryTiles(store);
    heads =
        new Heads(
            new NodeKeys(id, seed),
            new MemoryHeadStore(),
            tiles,
            this::state,
            this::status,
            network::time,
            new Sending(),
            random);
    gossip.onHeads(this::heads, tiles, headTasks::add);
  }

  /** Its signed heads and the keys that it knows; none before {@link #signWith}. */
  public HeadsState heads() {
    return heads == null ? HeadsState.EMPTY : heads.state();
  }

  void sign() {
    if (heads != null) {
      runHeadTasks();
      heads.tick();
    }
  }

  /** Call it between turns. */
  void runHeadTasks() {
    while (heads != null && !headTasks.isEmpty()) {
      headTasks.remove().accept(heads);
    }
  }

  boolean isWritable() {
    return gossip.writable();
  }

  void meets(String other) {
    gossip.peerUp(other, "local");
  }

  void loses(String other) {
    gossip.peerDown(other);
  }

  /** Lets retention wait for statements. Not for programs. */
  public void holdFor(StatementHolds holds) {
    if (cleaner != null) {
      cleaner.holdFor(holds);
    }
  }

  /** Runs one step of the cleaner, and returns whether it has more to do. */
  boolean clean() {
    Cleaner running = cleaner;
    return running != null && turn(batch -> running.step(batch, network.time()));
  }

  void pollPeers() {
    gossip.pollPeers(network.clock());
  }

  void gossipNow() {
    gossip.roundNow(network.clock());
  }

  void gossip() {
    gossip.round(network.clock());
  }

  void receive(Message message) {
    turn(
        batch -> {
          gossip.receive(message, batch);
          return null;
        });
  }

  /** Runs a <b>turn</b>: one batch of writes, which is committed unless the work throws. */
  private <T> T turn(Function<WriteBatch, T> work) {
    WriteBatch batch = committer.begin(network.clock());
    T result;
    try {
      result = work.apply(batch);
      committer.takeBack(batch);
    } catch (RuntimeException e) {
      committer.abandon();
      throw e;
    }
    committer.commit(batch);
    return result;
  }
}
