package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.replica.Compatibility;
import io.parley.replica.CounterBaselines;
import io.parley.replica.LostWrites;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Restamping;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in the protocol. {@link Committer} tells it what was committed, and it sends only
 * committed state (I1).
 *
 * <p>After each commit the writes are pushed once to all peers. Each round the digest goes to a few
 * peers, which answer with what is missing here, page by page, and with their own digest if
 * something is missing there.
 *
 * <p>Not thread-safe.
 */
public final class Gossip {
  private final Replica replica;
  private final Random random;
  private final Group group;
  private final Peers peers;
  private final Faults faults;
  private final CommitHooks hooks = new CommitHooks();
  private final Turn turn = new Turn(hooks);
  private final LossRecovery recovery;
  private final Clocks clocks;
  private final Incarnations incarnations;
  private final Joining joining;
  private final Outgoing outgoing;
  private final Incoming incoming;
  private final Acknowledgements acks;
  private final SendPause sendPause = new SendPause();
  private final PeerVersions compatibility;
  private final Roster roster;
  private final Rounds rounds;
  private final RestampingPlanner planner;
  private GossipSettings settings;
  private ClockReading now = ClockReading.NONE;
  private boolean duplicate;
  private boolean incarnationDue;
  private @Nullable CounterBaselines baselines;

  /**
   * @param random seeded by the caller
   */
  public Gossip(Replica replica, Transport transport, Random random, GossipSettings settings) {
    this.replica = replica;
    this.random = random;
    this.settings = settings;
    this.incarnations = new Incarnations(random);
    this.joining = new Joining(random.nextLong());
    this.group = new Group(replica.maxAhead(), random.nextLong(), () -> this.settings);
    this.peers = group.peers;
    this.compatibility = new PeerVersions(replica, transport, peers);
    this.faults = group.faults;
    this.clocks = group.clocks;
    this.recovery = group.recovery;
    this.outgoing = new Outgoing(replica, transport, group, sendPause, settings.maxMessageBytes());
    this.incoming = new Incoming(replica, group, joining, incarnations, sendPause, outgoing, turn);
    this.acks = incoming.acks;
    this.roster = new Roster(replica, transport, group, outgoing, acks);
    this.rounds = new Rounds(replica, random, group, roster, joining, outgoing, incoming);
    this.planner = new RestampingPlanner(replica, random, group, sendPause, outgoing);
  }

  /** Whether this node may take writes: it has joined (I7). */
  public boolean writable() {
    return joining.done();
  }

  /**
   * Sets whether an older member has this node's id. Peers cannot tell the two apart, so this node
   * takes no writes and no part in gossip meanwhile. Afterwards it joins as a new incarnation,
   * because the other may have issued versions that no peer has seen. Call between turns.
   */
  public void duplicate(boolean isDuplicate) {
    if (duplicate != isDuplicate) {
      duplicate = isDuplicate;
      incarnationDue = !isDuplicate;
      joining.restart(random.nextLong());
    }
  }

  /** Whether an older member has this node's id. */
  public boolean duplicate() {
    return duplicate;
  }

  /** The committed state. */
  public ReplicaState state() {
    return replica.state();
  }

  /** Changes the settings with immediate effect. */
  public void change(GossipSettings newSettings) {
    this.settings = newSettings;
    outgoing.maxMessageBytes(newSettings.maxMessageBytes());
  }

  /** The current settings. */
  public GossipSettings settings() {
    return settings;
  }

  /** Sets the report that this node sends to its peers. Call between turns. */
  public void report(NodeReport report) {
    outgoing.report(report);
  }

  /** What peers have committed. */
  public Acknowledgements acknowledgements() {
    return acks;
  }

  /** The writes that no peer has any more. Use the result between turns. */
  public LostWrites lostWrites() {
    return group.missing;
  }

  /** What retention must know of the peers. Use the result within a turn. */
  public RetentionPeers retention() {
    return new RetentionPeers(
        state(), group, compatibility, incoming.bodies, peers.all(settings, rounds.number()));
  }

  /** Sets what handles the messages of {@link Repairs}; otherwise they are ignored. */
  public void onRepair(Consumer<RepairMessage> handler) {
    incoming.onRepair(handler);
  }

  /**
   * Connects {@link Heads}; otherwise heads are ignored.
   *
   * @param state gives what it has published last
   * @param tasks queues a task for its thread; may drop it if the queue is full
   */
  public void onHeads(Supplier<HeadsState> state, LogTiles tiles, Consumer<Consumer<Heads>> tasks) {
    group.heads.connect(state, tiles, tasks);
    group.heads.observe(state());
  }

  // ---- peers ----

  /**
   * Records that a node joined the transport. Ignores this node's own id. If all places are taken,
   * the node appears in {@link #peers} only once one is free.
   */
  public void peerUp(String node, String address) {
    roster.up(node, address, rounds.number());
  }

  /** A node has left the transport. */
  public void peerDown(String node) {
    roster.down(node, rounds.number());
  }

  /** Restores an unregistered peer that was a member before this node started. */
  public void remember(String node) {
    roster.remember(node);
  }

  /** The highest version of the protocol that a peer has said it speaks; 0: none yet. */
  public int highestVersion(String node) {
    return peers.highestVersion(node);
  }

  /** Restores the protocol version that a peer announced before this node started. */
  public void spoke(String node, int highestVersion) {
    peers.spoke(node, highestVersion);
  }

  /** Registers a peer for an administrator, even if it was removed before. */
  public void register(String node) {
    roster.register(node, rounds.number());
  }

  /** Removes a peer for an administrator. Its messages are then refused. */
  public void remove(String node) {
    roster.remove(node, rounds.number());
  }

  /**
   * Refuses an invalid peer id, or this node's own id, with an {@link IllegalArgumentException}.
   */
  public void checkPeer(String node) {
    roster.checkPeer(node);
  }

  /** Whether there is room to register the given node. */
  public boolean hasRoom(String node) {
    return peers.hasRoom(node);
  }

  /** All peers, by node id. */
  public List<Peer> peers() {
    return roster.all(settings, rounds.number());
  }

  /** Members that share no protocol version with this node, or are too old for its data. */
  public List<Incompatible> incompatible() {
    return roster.incompatible();
  }

  /**
   * The protocol version used with a member; empty if there is none or the node is not a member.
   */
  public OptionalInt version(String node) {
    return roster.version(node);
  }

  // ---- one turn of the writer ----

  /** The time for a turn: this node's, unless most live nodes agree on another. */
  long timeAt(ClockReading reading) {
    return clocks.time(reading);
  }

  /** What the peers can read. */
  Compatibility compatibility() {
    return compatibility;
  }

  boolean signs() {
    return group.heads.isConnected();
  }

  long newIncarnation() {
    return random.nextLong();
  }

  /** Called when the writer has begun a turn. */
  void begun(ClockReading reading, WriteBatch batch) {
    now = reading;
    sendPause.expire(reading.elapsed());
    turn.begin(reading, rounds.number());
    group.trips.advance(reading.elapsed());
    group.heads.observe(state());
    group.timestamps.advance(reading);
    batch.acceptUpTo(group.timestamps.get());
    incarnations.begin(batch);
    if (incarnationDue) {
      incarnationDue = false;
      incarnations.start(batch);
    }
    if (group.starts != null) {
      group.starts.begin(batch);
    }
  }

  /**
   * Processes a message. Call before any local write of the batch. A refused message changes
   * nothing and is counted.
   *
   * @throws StoreException if the store fails; the caller must then call {@link Committer#abandon}
   */
  public void receive(Message message, WriteBatch batch) {
    if (!duplicate) {
      incoming.receive(message, batch);
    }
  }

  /**
   * Plans new timestamps for this node's cells that peers refuse as too far ahead. Call between
   * turns. If there are such cells, asks every peer for its digest and sends no cells until {@link
   * #endRestamping}.
   *
   * @param answered called once with the peers that did not answer in time; empty if all did
   */
  public Restamping beginRestamping(ClockReading reading, Consumer<Set<String>> answered) {
    now = reading;
    return planner.begin(reading, peers.all(settings, rounds.number()), answered);
  }

  /** Whether sending is paused for restamping. */
  public boolean restamping() {
    return sendPause.on();
  }

  /** Whether this peer has said what it has since it was asked. */
  public boolean hasAnswered(String peer) {
    return sendPause.hasAnswered(peer);
  }

  /** Plans the running restamping again, including the cells written since it began. */
  public Restamping restamping(ClockReading reading) {
    now = reading;
    return planner.planAgain(reading);
  }

  /** Resumes sending. */
  public void endRestamping() {
    sendPause.end();
  }

  /**
   * Called once a batch is in the store and in the replica.
   *
   * @param before the state before the batch
   */
  void committed(ReplicaState before, WriteBatch batch) {
    if (!batch.isEmpty() && !settings.paused()) {
      recovery.committed(before, now.elapsed());
      hooks.first(() -> outgoing.push(batch));
    }
    if (!batch.isEmpty()) {
      hooks.first(() -> acks.committed(before));
    }
    group.heads.observe(state());
    incoming.feeder.committed(batch.version(batch.current()) > before.version(batch.current()));
    hooks.add(() -> incoming.probes.send(now, rounds.number(), settings.paused() || duplicate));
    hooks.run();
  }

  /** The batch that was begun will not be committed. */
  void abandoned() {
    hooks.clear();
  }

  /** Runs one round for the timer. Call between turns. */
  public void round(ClockReading reading) {
    boolean paused = settings.paused();
    group.heads.observe(state());
    group.heads.submit(heads -> heads.pause(paused));
    round(reading, paused, want -> want);
  }

  /** Runs a round now, even when paused, and asks for everything that is missing. */
  public void roundNow(ClockReading reading) {
    round(reading, false, want -> Want.ALL);
  }

  /** Asks the members what they have, and sends what they lack, even when paused. */
  public void pollPeers(ClockReading reading) {
    rounds.poll(reading);
  }

  private void round(ClockReading reading, boolean quiet, UnaryOperator<Want> wish) {
    now = reading;
    sendPause.expire(reading.elapsed());
    rounds.begin(reading, settings);
    if (!duplicate) {
      rounds.send(reading, settings, quiet, wish);
    }
  }

  // ---- for ForkResolver ----

  Group group() {
    return group;
  }

  Turn turn() {
    return turn;
  }

  Incarnations incarnations() {
    return incarnations;
  }

  void keep(CounterBaselines kept) {
    baselines = kept;
  }

  /** Called before a batch is written to the store. */
  void committing(WriteBatch batch) {
    Origin own = batch.current();
    if (baselines != null && group.starts != null && batch.version(own) > state().version(own)) {
      group.starts.mark(batch);
      baselines.attach(batch, () -> faults.confirmed(peers.expected(), own));
    }
  }

  /** Makes the next turn start a new incarnation. */
  void endIncarnation() {
    incarnationDue = true;
  }

  /** Makes a peer forget its forks with this node, and send what is missing here. */
  void compareAnew(String node, ClockReading reading) {
    outgoing.digest(node, random.nextLong(), reading, Want.ALL, Answer.ALWAYS);
  }

  void send(String node, Message message) {
    outgoing.send(node, message);
  }

  // ---- status ----

  /** Forks by the peer with which they were found; empty if there are none. */
  public Map<String, List<Fork>> forks() {
    return faults.forks(settings.staleRounds());
  }

  /**
   * Origins on which more live nodes contradict this node than agree with it. If they all belong to
   * one other node, which can tell each peer a different history, the peers must be unanimous.
   */
  public Set<Origin> contradicted() {
    return faults.contradicted(
        replica.state().current().node(),
        peers.live(settings, rounds.number()),
        settings.staleRounds());
  }

  /** The time that this node uses, as of the last turn or round; microseconds. */
  public long time() {
    return clocks.time();
  }

  /** How this node's clock compares with the others'. */
  public ClockStatus clock() {
    long written = replica.state().of(replica.state().current()).timestamp();
    return new ClockStatus(
        clocks.offset(),
        clocks.outlier(),
        !now.equals(ClockReading.NONE) && written > group.timestamps.get()
            ? OptionalLong.of(written - clocks.time())
            : OptionalLong.empty());
  }

  /** The current status. */
  public GossipStatus status() {
    return new GossipStatus(
        writable(),
        statistics(),
        peers(),
        incompatible(),
        forks(),
        contradicted(),
        clock(),
        compatibility.maxOrigins(),
        group.stability.stable(),
        compatibility.highest(),
        group.isImporting(),
        settings.paused());
  }

  /** The statistics so far. */
  public GossipStatistics statistics() {
    return new GossipStatistics(
        rounds.number(),
        outgoing.sent(),
        incoming.received(),
        incoming.syncs(),
        incarnations.started(),
        hooks.failed(),
        recovery.holdback().size(),
        turn.refused());
  }
}
