package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.internal.clock.Clocks;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.join.Incarnations;
import io.parley.gossip.internal.join.Joining;
import io.parley.gossip.internal.join.OriginGuard;
import io.parley.gossip.internal.peer.Trust;
import io.parley.gossip.internal.recovery.HoldbackQueue;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.send.RestampingPlanner;
import io.parley.gossip.internal.send.SendPause;
import io.parley.gossip.internal.turn.Turn;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.replica.LostWrites;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Restamping;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One node's part in the protocol that copies every write to all nodes. It is a state machine
 * without threads or clocks. The node's single writer drives it, and it is not thread-safe.
 *
 * <h2>Terms</h2>
 *
 * <p>A <b>cell</b> is one replicated write. Its <b>origin</b> is a node and the <b>incarnation</b>
 * of that node's database, and numbers its cells with <b>versions</b> 1, 2, 3 and so on. A
 * <b>digest</b> has the last version and the hashes of each origin that a node holds. A <b>turn</b>
 * is one transaction of the writer ({@link Committer}). A <b>member</b> is a node that is connected
 * now, and a <b>peer</b> stays known while it is away. I1, I2 and so on are the invariants in
 * {@code src/docs/internals/design.md}.
 *
 * <h2>Protocol</h2>
 *
 * <ol>
 *   <li>After a turn has committed, its local writes go to all peers once, in a {@link
 *       PushMessage}. Nothing is sent before the commit (I1).
 *   <li>In each {@link #round}, a {@link DigestMessage} goes to a few random peers.
 *   <li>A peer that has more responds with a {@link PageMessage}: missing cells in timestamp order,
 *       so that causes come before effects (I10). This node commits the page and asks for the next.
 *   <li>A peer that has less responds with its own digest, and gets pages in the same way.
 * </ol>
 *
 * <h2>Hard cases</h2>
 *
 * <ul>
 *   <li>A push overtakes what it builds on. It waits in the {@link HoldbackQueue} (I2), and {@link
 *       LossRecovery} decides when to ask for the missing cells.
 *   <li>A page ends inside a commit. It is held until the rest arrives ({@link PageRun}, I13).
 *   <li>A restored database would issue versions again. So a starting node asks its peers first
 *       ({@link Joining}), and begins a new incarnation unless all of them vouch for its database
 *       ({@link OriginGuard}, I7).
 *   <li>Two nodes hold different cells under one version. This <b>fork</b> is reported, and an
 *       administrator resolves it ({@link ForkResolver}).
 *   <li>A clock is wrong. Its node uses the majority's time ({@link Clocks}), and cells from too
 *       far in the future wait until they are due or <b>restamped</b> (I5).
 *   <li>A peer lies about other nodes, or floods this one. {@link Trust} limits it (I12).
 * </ul>
 */
public final class Gossip {
  private final Replica replica;
  private final Random random;
  private final HeadChannel heads = new HeadChannel();
  private final ClusterView cluster;
  private final Joining joining;
  private final Outgoing outgoing;
  private final Incoming incoming;
  private final SendPause sendPause = new SendPause();
  private final Roster roster;
  private final Rounds rounds;
  private final RestampingPlanner planner;
  private final TurnCycle turns;
  private final StatusReader status;
  private final LaneUpkeep lanes;
  private GossipSettings settings;
  private boolean duplicate;

  /**
   * @param random seeded by the caller
   */
  public Gossip(Replica replica, Transport transport, Random random, GossipSettings settings) {
    this.replica = replica;
    this.random = random;
    this.settings = settings;
    Turn turn = new Turn();
    Incarnations incarnations = new Incarnations(random);
    long exchange = random.nextLong();
    this.cluster = new ClusterView(replica, heads, random, () -> this.settings);
    this.joining = new Joining(exchange, cluster.guard::holdsJoining);

    this.outgoing =
        new Outgoing(replica, transport, cluster, sendPause, settings.maxMessageBytes());
    this.incoming =
        new Incoming(replica, cluster, joining, incarnations, sendPause, outgoing, turn);
    this.roster = new Roster(replica, cluster, incoming.acks);
    this.rounds = new Rounds(replica, random, cluster, joining, outgoing, incoming);
    this.planner = new RestampingPlanner(replica, random, cluster, sendPause, outgoing);
    this.turns =
        new TurnCycle(
            replica,
            random,
            cluster,
            heads,
            turn,
            incarnations,
            sendPause,
            outgoing,
            incoming,
            rounds,
            () -> duplicate);
    this.status = new StatusReader(replica, cluster, turns, rounds, outgoing, incoming);
    this.lanes = new LaneUpkeep(replica, this);
  }

  /** Whether this node may take writes, which it may once it has joined (I7). */
  public boolean writable() {
    return joining.done() && !cluster.peers.isShutOut();
  }

  /**
   * For Parley's other packages. Makes a server that starts wait for its peers and their reports,
   * so that it can continue its origin (I7). Call it before the first turn.
   *
   * @param standsAlone whether a database without peers is current: it is no copy, and no other
   *     node is configured
   */
  public void guardOrigin(BooleanSupplier standsAlone) {
    cluster.guard.serve(standsAlone);
  }

  /** As {@link GossipStatus#awaitsPeers}. */
  public boolean awaitsPeers() {
    return cluster.guard.holdsBackground();
  }

  /**
   * Sets whether an older member has this node's id. Peers cannot tell the two apart, so this node
   * takes no writes and no part in gossip meanwhile. Afterwards it joins as a new incarnation,
   * because the other may have issued versions that no peer has seen. Call between turns.
   */
  public void duplicate(boolean isDuplicate) {
    if (duplicate != isDuplicate) {
      duplicate = isDuplicate;
      if (isDuplicate) {
        turns.keepIncarnation();
      } else {
        turns.endIncarnation();
      }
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
    return incoming.acks;
  }

  /** The writes that no peer has any more. Use the result between turns. */
  public LostWrites lostWrites() {
    return cluster.missing;
  }

  /** What retention must know of the peers. Use the result within a turn. */
  public RetentionPeers retention() {
    return new RetentionPeers(
        state(), cluster, incoming.bodies, lanes, cluster.peers.all(settings, rounds.number()));
  }

  /** Sets what handles the messages of {@link Repairs}; otherwise they are ignored. */
  public void onRepair(Consumer<RepairMessage> handler) {
    incoming.onRepair(handler);
  }

  /**
   * Connects {@link Heads}; otherwise heads are ignored.
   *
   * @param state gives the heads that were published last
   * @param tasks queues a task for the signing thread; may drop it if the queue is full
   */
  public void onHeads(Supplier<HeadsState> state, LogTiles tiles, Consumer<Consumer<Heads>> tasks) {
    heads.connect(state, tiles, tasks);
    heads.observe(state());
  }

  // ---- peers ----

  /**
   * Records that a node joined the transport. Ignores this node's own id. If all places are taken,
   * the node appears in {@link #peers} only once one is free.
   */
  public void peerUp(String node, String address) {
    roster.up(node, address, rounds.number());
    askAnew();
  }

  /**
   * Records that a node with another version of the {@link Protocol} joined the transport. It
   * counts as a peer that is cut off, until {@link #peerUp} reports it.
   */
  public void peerIncompatible(String node, String address, int protocol) {
    roster.incompatible(node, address, protocol, rounds.number());
    cluster.guard.stopWaiting();
  }

  /** Records that a node has left the transport. */
  public void peerDown(String node) {
    roster.down(node, rounds.number());
    askAnew();
  }

  private void askAnew() {
    if (cluster.guard.wantsAnswers()) {
      cluster.guard.discardAnswers();
      joining.askAnew();
    }
  }

  /** Restores an unregistered peer that was a member before this node started. */
  public void remember(String node) {
    roster.remember(node);
  }

  /** Registers a peer for an administrator, even if it was removed before. */
  public void register(String node) {
    roster.register(node, rounds.number());
  }

  /**
   * Refuses a node's messages until this node has all writes of that node's database. Call it after
   * {@link #register} if the node was removed, because such writes can bring back deleted values.
   */
  public void screen(String node) {
    checkPeer(node);
    cluster.peers.screen(node);
  }

  /** The nodes that are being screened, also those of whose removal a peer has told this one. */
  public Set<String> screened() {
    return cluster.peers.removed.screened();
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
    return cluster.peers.hasRoom(node);
  }

  /** All peers, by node id. */
  public List<Peer> peers() {
    return roster.all(settings, rounds.number());
  }

  /** The nodes that the transport reaches, but that speak another protocol. */
  public List<Incompatible> incompatible() {
    return roster.incompatible();
  }

  // ---- messages, restamping and rounds ----

  /**
   * Processes a message. Call before any local write of the batch. A refused message changes
   * nothing and is counted.
   *
   * @throws StoreException if the store fails; the caller must then call {@link Committer#abandon}
   */
  public void receive(Message message, WriteBatch batch) {
    if (!duplicate) {
      // A peer's versions are compared with those of the stored origin.
      cluster.guard.uncover(batch);
      incoming.receive(message, batch);
      cluster.guard.cover(batch);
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
    turns.observe(reading);
    return planner.begin(reading, cluster.peers.all(settings, rounds.number()), answered);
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
    turns.observe(reading);
    return planner.planAgain(reading);
  }

  /** Resumes sending. */
  public void endRestamping() {
    sendPause.end();
  }

  /** Runs one round for the timer. Call between turns. */
  public void round(ClockReading reading) {
    boolean paused = settings.paused();
    heads.observe(state());
    heads.submit(signer -> signer.pause(paused));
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

  private void round(ClockReading reading, boolean quiet, UnaryOperator<Want> adjustWant) {
    turns.observe(reading);
    sendPause.expire(reading.elapsed());
    rounds.begin(reading, settings);
    if (!duplicate) {
      rounds.send(reading, settings, quiet, adjustWant);
    }
  }

  // ---- for the other classes of this package ----

  TurnCycle turns() {
    return turns;
  }

  LaneUpkeep lanes() {
    return lanes;
  }

  OriginGuard guard() {
    return cluster.guard;
  }

  HeadChannel heads() {
    return heads;
  }

  /** Says that no other node can connect, so that the first round need not wait for members. */
  public void expectNoMembers() {
    joining.expectNoMembers();
  }

  ClusterView cluster() {
    return cluster;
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
    return cluster.faults.forks(settings.staleRounds());
  }

  /**
   * Origins on which more live nodes contradict this node than agree with it. If they all belong to
   * one other node, which can tell each peer a different history, the peers must be unanimous.
   */
  public Set<Origin> contradicted() {
    return status.contradicted(settings.staleRounds());
  }

  /** The time that this node uses, as of the last turn or round; microseconds. */
  public long time() {
    return cluster.clocks.time();
  }

  /** How this node's clock compares with the others'. */
  public ClockStatus clock() {
    return status.clock();
  }

  /** The current status. */
  public GossipStatus status() {
    return status.status(this);
  }

  /** The statistics so far. */
  public GossipStatistics statistics() {
    return status.statistics();
  }
}
