package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.replica.Changes;
import io.parley.replica.DamagedException;
import io.parley.replica.Delta;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Scrub;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;

/**
 * A simulated server. Its process runs the real core as the writer does. Its disk outlives the
 * process.
 */
final class SimulatedNode implements Transport {

  private static final long LINGER_MICROS = 100_000;

  /** Shorter than a server's, so that nodes write without their peers within a run. */
  private static final long PATIENCE_MICROS = 1_000_000;

  static final Duration MAX_AHEAD = Duration.ofSeconds(60);
  private static final int TURN_MESSAGES = 32;

  private final String id;
  private final SimulatedWorld world;
  private final ArrayDeque<Envelope> inbox = new ArrayDeque<>();
  private final List<Envelope> early = new ArrayList<>();
  private final List<Request> waiting = new ArrayList<>();

  // The disk.
  private MemoryStore store;
  private final SimulatedDisk rows = new SimulatedDisk(this::writeAside);
  private boolean aside;
  private ReplicaState durable;
  private VersionVector lacks = VersionVector.empty();
  private Changes written;

  // The process.
  private Gossip gossip;
  private Committer committer;
  private Replica replica;
  private Repairs repairs;
  private Scrub scrub;
  private Request maintenance;
  private boolean up;
  private boolean turnDue;
  private int life;
  private ReplicaState vectorOf;
  private VersionVector vector = VersionVector.empty();
  private Optional<PushMessage> lingering = Optional.empty();
  private int dieAfterSends;
  private boolean upgraded;

  /** What the senders of brief digests had. A fetch of buckets must not end with more. */
  private final List<VersionVector> briefs = new ArrayList<>();

  private long skew;

  /** Records a batch as soon as it reaches the disk, before the node can send anything. */
  private Runnable committing;

  SimulatedNode(String id, SimulatedWorld world) {
    this.id = id;
    this.world = world;
    upgraded = !world.scenario().mixedVersions();
    disk(new MemoryStore(), null, VersionVector.empty());
  }

  // ---- the disk ----

  /** Replaces the disk. */
  void disk(MemoryStore newStore, ReplicaState holds, VersionVector newLacks) {

    store = newStore;
    rows.use(store);
    durable = holds;
    lacks = newLacks;
    world.checkpoints().otherDisk(this);
    store.afterCommit(
        changes -> {
          if (aside) {
            return;
          }
          written = changes;
          committing.run();
          world.chaos().afterCommit(this);
        });
    store.beforeCommit(
        changes -> {
          if (!aside) {
            world.chaos().beforeCommit(this);
          }
        });
  }

  private void writeAside(Changes changes) {
    aside(() -> store.write(changes));
  }

  /** Runs a write that is no batch, and takes its result as committed. */
  private void aside(Runnable write) {
    aside = true;
    write.run();
    aside = false;
    Store.Contents contents = store.load();
    durable =
        new ReplicaState(
            contents.current().orElseThrow(), contents.states(), durable.checkpoints());
  }

  /** The running process notices that its disk has gone back. */
  void noticeLostCommits() {
    lingering = Optional.empty();
    committer.abandon();
    aside(committer::refresh);
  }

  SimulatedDisk rows() {
    return rows;
  }

  /** One tick of the scrub and of the repairs. */
  void repair() {
    try {
      while (rows.isDamaged() && !scrub.step(state())) {
        // A whole pass, because the quiet phase is short.
      }
      repairs.tick();
    } catch (StoreException e) {
      // The next tick tries again.
    }
  }

  MemoryStore store() {
    return store;
  }

  /** Returns the committed state that the disk must hold, or null for an empty disk. */
  ReplicaState durable() {
    return durable;
  }

  @SuppressWarnings("ReferenceEquality") // Checks call this often between commits.
  VersionVector vector() {
    if (vectorOf != durable) {
      vectorOf = durable;
      vector = durable == null ? VersionVector.empty() : durable.version();
    }
    return vector;
  }

  /**
   * Returns the versions this node needs before its registers and counters match its version
   * vector.
   */
  VersionVector lacks() {
    return lacks;
  }

  boolean complete() {
    return vector().covers(lacks);
  }

  // ---- the process ----

  void start() {
    Random random = new Random(world.random().nextLong());
    replica = Replica.open(id, rows, random.nextLong(), MAX_AHEAD, random);
    world.checker().reopened(this, replica.state());
    // An upgrade is never rolled back. It would split a restored node from those who know better.
    if (!upgraded
        && (world.network().healed()
            || (!world.chaos().calm() && world.random().nextInt(life == 0 ? 4 : 2) == 0))) {
      world.count("upgrades");
      upgraded = true;
    }
    gossip = new Gossip(replica, this, random, world.scenario().settings());
    committer = new Committer(replica, gossip);
    repairs = new Repairs(replica, rows, gossip, committer, this, random);
    gossip.onRepair(repairs::receive);
    scrub = new Scrub(rows);
    if (!world.hasStreams()) {

      gossip.peerUp(TakenOverNode.ID, "virtual");
    }
    gossip.guard().waitFor(PATIENCE_MICROS, 2 * PATIENCE_MICROS);
    if (world.hasStreams() || durable != null) {
      // Stability covers only the peers that a node knows, and a disk lists its node's peers.
      world.nodes().stream().filter(one -> one != this).forEach(one -> gossip.remember(one.id));
    }
    up = true;
    life++;
    lingering = Optional.empty();
    dieAfterSends = 0;
  }

  void die() {
    maintenance = null;
    up = false;
    turnDue = false;
    inbox.clear();
    early.clear();
    waiting.clear();
  }

  /** Kills the process after {@code sends} more messages. */
  void dieAfterSends(int sends) {
    dieAfterSends = sends;
  }

  boolean up() {
    return up;
  }

  /** Distinguishes successive processes of this node. */
  int life() {
    return life;
  }

  String id() {
    return id;
  }

  Gossip gossip() {
    return gossip;
  }

  ReplicaState state() {
    return replica.state();
  }

  Replica replica() {
    return replica;
  }

  void skew(long micros) {
    skew = micros;
  }

  long clock() {
    return world.clock() + skew;
  }

  ClockReading clocks() {
    return new ClockReading(clock(), world.elapsed());
  }

  /** The membership has told this node of another one. */
  void learned(SimulatedNode other) {
    if (other.upgraded == upgraded) {
      gossip.peerUp(other.id, "virtual");
    } else {
      gossip.peerIncompatible(other.id, "virtual", Protocol.VERSION + (upgraded ? -1 : 1));
    }
  }

  boolean isUpgraded() {
    return upgraded;
  }

  void arrived(Envelope envelope) {
    inbox.add(envelope);
    turnSoon();
  }

  /** Drops matching messages that have arrived but are still unread. */
  void lose(Predicate<Envelope> wanted) {
    inbox.removeIf(wanted);
  }

  void ask(Request operation) {
    waiting.add(operation);
    turnSoon();
  }

  /** Runs background work after the next turn's writes. */
  void maintain(Request work) {
    maintenance = work;
    turnSoon();
  }

  private void turnSoon() {
    if (!turnDue) {
      turnDue = true;
      int thisLife = life;
      world.after(
          50 + world.random().nextInt(3_000),
          () -> {
            if (up && life == thisLife) {
              turnDue = false;
              turn();
            }
          });
    }
  }

  private void turn() {
    WriteBatch batch;
    try {
      batch = committer.begin(clocks());
    } catch (StoreException e) {
      inbox.clear();
      waiting.clear();
      return;
    }
    world.checker().reopened(this, replica.state());
    List<Envelope> taken = new ArrayList<>();
    List<History.Write> writes = new ArrayList<>();
    List<Request> ran = new ArrayList<>();
    try {
      while (!inbox.isEmpty() && taken.size() < TURN_MESSAGES) {
        taken.add(inbox.remove());
        receive(taken.get(taken.size() - 1), batch);
      }
      if (gossip.writable()) {
        if (world.scenario().manyOrigins() && world.random().nextInt(4) == 0) {
          batch.startIncarnation(world.random().nextLong());
        }
        world.chaos().takesWrites(this, batch.current());
        if (maintenance != null) {
          waiting.add(maintenance);
          maintenance = null;
        }
        for (Request operation : waiting) {
          try {
            operation.run(batch, world.history(), writes);
            ran.add(operation);
          } catch (DamagedException e) {
            world.count("writes refused for damage");
          }
        }
      }
      waiting.clear();
    } catch (StoreException e) {
      waiting.clear();
      committer.abandon();
      mayBeHeld(taken);
      return;
    }
    if (commit(batch, taken, writes)) {
      ran.forEach(Request::answered);
      if (!ran.isEmpty()) {
        world.levels().written(this);
        if (!gossip.incompatible().isEmpty()) {
          world.count("written beside another protocol");
        }
      }
    }
    if (!inbox.isEmpty()) {
      turnSoon();
    }
  }

  private void receive(Envelope envelope, WriteBatch batch) {
    if (TakenOverNode.omitsCauses(envelope, this)) {
      return;
    }
    if (envelope.message() instanceof BriefMessage) {
      briefs.add(envelope.vector());
    }
    if (envelope.message() instanceof RepairMessage.Cells
        && (rows.hasDamagedCells() || !state().isReconciled())) {
      // The sender may itself wait for the cell that replaced the damaged one.
      lacks = lacks.merge(envelope.lacks());
    }
    VersionVector before = known(envelope.from());
    gossip.receive(envelope.message(), batch);
    VersionVector known = known(envelope.from());
    Violation.unless(
        known.equals(before)
            || envelope.from().equals(TakenOverNode.ID)
            || (envelope.message() instanceof BucketAnswer
                ? briefs.stream().anyMatch(had -> had.covers(known))
                : envelope.vector().covers(known)),
        "%s takes %s to have %s, it had %s",
        id,
        envelope.from(),
        known,
        envelope.vector());
  }

  private VersionVector known(String node) {
    return gossip.peers().stream()
        .filter(peer -> peer.node().equals(node))
        .findFirst()
        .map(Peer::known)
        .orElse(VersionVector.empty());
  }

  private boolean commit(WriteBatch batch, List<Envelope> taken, List<History.Write> writes) {
    long commits = store.commits();
    ReplicaState before = durable;
    boolean answered = false;
    try {
      committing = () -> committed(before, batch.result(), taken, writes);
      committer.commit(batch);
      answered = true;
    } catch (StoreException e) {
      // The callers get an error. Only the disk knows whether the write happened.
    } finally {
      committing = null;
      if (store.commits() > commits) {
        world.checker().committed(this, before, written);
        world.checker().commitsAreWhole(this, written);
        world.checkpoints().committed(this, before, written);
      } else {
        mayBeHeld(taken);
      }
    }
    Violation.unless(
        !answered || replica.state().equals(durable == null ? replica.state() : durable),
        "I1 visible at %s is not what is committed",
        id);
    return answered;
  }

  /** Notes pushes and pages that a later turn may apply, even if this turn failed. */
  private void mayBeHeld(List<Envelope> taken) {
    taken.stream().filter(e -> isNews(e.message())).forEach(early::add);
  }

  private void committed(
      ReplicaState before, ReplicaState result, List<Envelope> taken, List<History.Write> writes) {
    durable = result;
    world.history().record(writes);
    world.levels().committed(this);
    List<Envelope> all = new ArrayList<>(taken);
    all.addAll(early);
    early.clear();
    all.forEach(envelope -> takeNote(envelope, before));
  }

  /** Records what must still arrive before the registers match the version vector. */
  private void takeNote(Envelope envelope, ReplicaState before) {
    List<Delta> deltas = List.of();
    boolean more = false;
    if (envelope.message() instanceof PageMessage page) {
      deltas = page.deltas();
      more = page.more();
    } else if (envelope.message() instanceof PushMessage push) {
      deltas = List.of(push.delta());
      more = push.delta().head() == null;
    }
    boolean taken = false;
    for (Delta delta : deltas) {
      long was = before == null ? 0 : before.version(delta.origin());
      long is = durable.version(delta.origin());
      taken |= is > was && delta.to() > was;
      more |= is < delta.to();
    }
    if (taken && envelope.message() instanceof PageMessage) {
      lacks = lacks.merge(envelope.lacks());
    }
    if (taken && more && envelope.message() instanceof PushMessage push) {
      Origin origin = push.delta().origin();
      lacks = lacks.merge(VersionVector.of(Map.of(origin, envelope.vector().get(origin))));
    } else if (taken && more) {
      lacks = lacks.merge(envelope.vector());
    } else if (!taken && isNews(envelope.message())) {
      early.add(envelope);
    }
  }

  private boolean isNews(Message message) {
    return deltas(message).stream().anyMatch(delta -> delta.to() > vector().get(delta.origin()));
  }

  private static List<Delta> deltas(Message message) {
    return message instanceof PageMessage page
        ? page.deltas()
        : message instanceof PushMessage push ? List.of(push.delta()) : List.of();
  }

  // ---- its transport ----

  @Override
  public void send(String node, Message message) {
    endLingering();
    if (node.equals(TakenOverNode.ID)) {
      sending(message);
      if (!(message instanceof RepairMessage)) {
        world.takenOver().hears(envelope(node, message));
      }
      return;
    }

    sending(message);
    world.network().send(envelope(node, world.relayed(message)));
  }

  private Envelope envelope(String to, Message message) {
    return new Envelope(id, to, message, vector(), lacks);
  }

  @Override
  public void broadcast(PushMessage message) {
    Optional<PushMessage> both =
        lingering.flatMap(
            first ->
                first.followedBy(
                    message, gossip.settings().maxMessageBytes() - Message.ENVELOPE_BYTES));
    if (both.isPresent()) {
      world.count("joined pushes");
      lingering = both;
      return;
    }
    endLingering();
    // A real transport joins pushes under load. Here some wait whenever the network is bad.
    if (world.scenario().loss() > 0 && !world.network().healed() && message.delta().to() % 3 == 0) {
      lingering = Optional.of(message);
      world.after(LINGER_MICROS, this::endLingering);
    } else {
      sendToAll(message);
    }
  }

  private void endLingering() {
    Optional<PushMessage> push = lingering;
    lingering = Optional.empty();
    if (up) {
      push.ifPresent(this::sendToAll);
    }
  }

  private void sendToAll(PushMessage message) {
    for (SimulatedNode other : world.nodes()) {
      if (other != this) {
        send(other.id, message);
      }
    }
    if (!world.hasStreams()) {
      send(TakenOverNode.ID, message);
    }
  }

  private void sending(Message message) {
    if (dieAfterSends > 0 && --dieAfterSends == 0) {
      throw new ProcessDied(this);
    }
    world.checker().sending(this, message);
  }
}
