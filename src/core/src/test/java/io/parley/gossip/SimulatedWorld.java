package io.parley.gossip;

import io.parley.checkpoint.Checkpoints;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Simulates nodes, network and time from one seed. A run starts with writes and faults. A quiet
 * phase ("peace") follows, in which all nodes must converge.
 */
final class SimulatedWorld {
  /**
   * The maximum number of quiet rounds until convergence. Every fourth round, a node tries one of
   * up to six stale peers at random. Late data arrives in pages.
   */
  static final int MAX_ROUNDS = 50;

  static final int ROUND_MICROS = 500_000;
  private static final long EPOCH_MICROS = 1_700_000_000_000_000L;

  /**
   * The result of a run.
   *
   * @param trace the same for the same seed
   * @param rounds the number of quiet rounds until convergence
   */
  record Outcome(long trace, int rounds, Scenario scenario, Map<String, Long> counted) {}

  private record Event(long time, long number, Envelope envelope, Runnable action)
      implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return time != other.time
          ? Long.compare(time, other.time)
          : Long.compare(number, other.number);
    }
  }

  private final Random random;
  private final Scenario scenario;
  private final History history = new History();
  private final Checker checker;
  private final CheckpointChecker checkpoints = new CheckpointChecker(this);
  private final LevelChecker levels = new LevelChecker(this);
  private final SimulatedNetwork network;
  private final Membership membership;
  private final Chaos chaos;
  private final StreamWorld streams;
  private final Adversary adversary;
  private final TakenOverNode takenOver;
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final List<FeedConsumer> consumers = new ArrayList<>();
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final Map<Origin, Long> lost = new TreeMap<>();
  private final Map<String, Long> counted = new TreeMap<>();
  private long now;
  private long steps;
  private long offset;
  private boolean frozen;
  private long numbers;
  private long trace;

  SimulatedWorld(long seed) {
    this(seed, null);
  }

  /**
   * @param streams adds its producers and consumers; null: none
   */
  SimulatedWorld(long seed, StreamWorld streams) {
    this.streams = streams;
    checker = prunes() ? new RetentionChecker(this) : new Checker(history);
    random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
    Scenario drawn = Scenario.of(random);
    scenario = streams != null && streams.isSmall(seed) ? drawn.small() : drawn;
    network = new SimulatedNetwork(this);
    membership = new Membership(this);
    chaos = new Chaos(this);
    adversary = new Adversary(this, random.nextLong());
    takenOver = new TakenOverNode(this, random.nextLong());
    frozen = scenario.frozenClocks();
    if (seed % 3 == 2) {
      after(1_000_000, new SimulatedDamage(this, seed)::strike);
    }
    for (int i = 0; i < scenario.nodes(); i++) {
      nodes.add(new SimulatedNode("n" + i, this));
    }
    for (int i = 0; i < (prunes() ? 0 : 2); i++) {
      consumers.add(new FeedConsumer(history));
    }
  }

  /** Runs the simulation. On failure, throws a {@link Violation} that names the step. */
  Outcome run() {
    try {
      begin();
      while (now < scenario.millis() * (prunes() ? 2_000L : 1_000L)) {
        step();
      }
      int rounds = makePeace();
      return new Outcome(trace, rounds, scenario, counted);
    } catch (Violation | RuntimeException e) {
      Violation violation =
          new Violation(
              "step %d, %d ms: %s%n%s".formatted(steps, now / 1_000, e.getMessage(), scenario));
      violation.initCause(e);
      throw violation;
    }
  }

  private void begin() {
    for (SimulatedNode node : nodes) {
      node.skew(frozen ? 0 : chaos.someSkew());
      start(node);
    }
    if (!prunes()) {
      after(1, this::work);
      after(1, this::consume);
    }
    after(300_000, chaos::strike);
  }

  /** Starts a node's process, and tells the members of each other. */
  void start(SimulatedNode node) {
    node.start();
    levels.started(node);
    membership.started(node);
    int life = node.life();
    after(random.nextInt(ROUND_MICROS), () -> beat(node, life));
  }

  private void beat(SimulatedNode node, int life) {
    if (node.up() && node.life() == life) {
      after(ROUND_MICROS - 5_000 + random.nextInt(10_000), () -> beat(node, life));
      if (!Checkpoints.awaiting(node.state().checkpoints(), node.id(), node.clock()).isEmpty()) {
        node.ask(CheckpointWorkload.contribution(node, this));
      }
      node.gossip().round(node.clocks());
      if (hasStreams()) {
        streams.expire(node);
      }
      node.repair();
    }
  }

  private void work() {
    if (!network.healed()) {
      SimulatedNode node = nodes.get(random.nextInt(nodes.size()));
      if (node.up()) {
        node.ask(
            random.nextInt(4) == 0
                ? CheckpointWorkload.of(node, this)
                : Workload.of(scenario, random));
      }
      after(random.nextInt(hasStreams() ? 600_000 : 120_000), this::work);
    }
  }

  private void consume() {
    SimulatedNode node = nodes.get(random.nextInt(nodes.size()));
    if (node.up() && !chaos.unreadable(node)) {
      FeedConsumer consumer = consumers.get(random.nextInt(consumers.size()));
      consumer.read(node, 1 + random.nextInt(20), 1 + random.nextInt(400_000));
    }
    after(random.nextInt(400_000), this::consume);
  }

  // ---- events ----

  void after(long micros, Runnable action) {
    events.add(new Event(now + micros, numbers++, null, action));
  }

  void deliver(long micros, Envelope envelope) {
    events.add(new Event(now + micros, numbers++, envelope, null));
  }

  private void step() {
    Event event = events.remove();
    now = event.time();
    steps++;
    note(now);
    if (event.envelope() == null) {
      acting(event.action());
    } else {
      arrive(event.envelope());
    }
    if (steps % 400 == 0) {
      nodes.stream().filter(node -> !chaos.unreadable(node)).forEach(checker::rebuild);
    }
  }

  private void acting(Runnable action) {
    try {
      action.run();
    } catch (ProcessDied e) {
      chaos.died(e.node());
    }
  }

  private void arrive(Envelope envelope) {
    SimulatedNode node = node(envelope.to());
    if (node.up() && network.open(envelope.from(), envelope.to()) && !differInProtocol(envelope)) {
      note(envelope.message().getClass().getSimpleName().hashCode());
      count(envelope.message().getClass().getSimpleName());
      node.arrived(envelope);
    }
  }

  /** The lying member speaks the protocol of whoever listens. */
  boolean differInProtocol(Envelope envelope) {
    return !envelope.from().equals(TakenOverNode.ID)
        && !envelope.to().equals(TakenOverNode.ID)
        && node(envelope.from()).isUpgraded() != node(envelope.to()).isUpgraded();
  }

  /** Drops matching messages in flight. */
  void lose(Predicate<Envelope> wanted) {
    events.removeIf(event -> event.envelope() != null && wanted.test(event.envelope()));
    nodes.forEach(node -> node.lose(wanted));
    adversary.lose(wanted);
    takenOver.lose(wanted);
  }

  /** Adds an event to the trace. */
  void note(long what) {
    trace = Long.rotateLeft(trace, 5) * 0x5851F42D4C957F2DL + what;
  }

  boolean has(String what) {
    return counted.containsKey(what);
  }

  void count(String what) {
    counted.merge(what, 1L, Long::sum);
  }

  // ---- peace ----

  private int makePeace() {
    network.heal();
    chaos.stop();
    frozen = false;
    // Until a peer confirms the correction, a node may still write with its fast clock.
    long used =
        nodes.stream()
            .filter(SimulatedNode::up)
            .mapToLong(node -> node.gossip().time())
            .max()
            .orElse(0);
    offset += Math.max(0, Math.max(used, history.latest()) - clock());
    for (SimulatedNode node : nodes) {
      node.skew(0);
      chaos.mend(node);
      if (node.up() && !node.isUpgraded()) {
        dismissTakenOver(node);
        Violation.unless(
            node.gossip().forks().isEmpty(),
            "%s reports forks before its upgrade: %s",
            node.id(),
            node.gossip().forks());
        node.die();
      }
      if (!node.up()) {
        start(node);
      }
    }
    membership.settle();
    int rounds = 0;
    while (!equal()) {
      Violation.unless(
          rounds < (prunes() ? StreamWorld.MAX_ROUNDS : MAX_ROUNDS),
          "not equal after %d rounds of peace: %s, damaged %s, refused %s",
          rounds,
          digests(),
          nodes.stream().map(node -> node.rows().damage()).toList(),
          nodes.stream().map(node -> node.gossip().statistics().refused()).toList());
      runRounds(1);
      rounds++;
    }
    if (streams instanceof RetentionWorld retention) {
      retention.settle();
    }
    count("rounds " + rounds / 10 * 10);
    finish();
    return rounds;
  }

  private void runRounds(int rounds) {
    long end = now + (long) rounds * ROUND_MICROS;
    while (now < end) {
      step();
    }
  }

  boolean equal() {
    // After an ambiguous commit a node's memory is behind its disk until the next turn.
    return nodes.stream().allMatch(node -> node.gossip().writable())
        && nodes.stream().noneMatch(node -> node.rows().isDamaged())
        && nodes.stream().allMatch(node -> node.state().version().equals(node.vector()))
        && nodes.stream().map(node -> node.replica().digest()).distinct().count() == 1;
  }

  private List<VersionVector> digests() {
    return nodes.stream().map(SimulatedNode::vector).toList();
  }

  /** After the quiet phase, no data may be missing or in doubt, and no peer abandoned. */
  private void finish() {
    // A damaged disk is reported like a fork (I6), until a digest from after its repair arrives.
    if (SimulatedDamage.ACTS.stream().anyMatch(this::has)) {
      // A digest from before the repair may still be in flight.
      runRounds(1);
      within(
          MAX_ROUNDS, node -> Set.of(TakenOverNode.ID).containsAll(node.gossip().forks().keySet()));
    }
    nodes.forEach(SimulatedWorld::dismissTakenOver);
    for (SimulatedNode node : nodes) {
      checker.followsFromVector(node);
      checker.rebuild(node);
      for (Origin origin : history.origins()) {
        long want = lost.getOrDefault(origin, history.size(origin));
        Violation.unless(
            node.vector().get(origin) >= want,
            "%s has %s up to %d, %d were committed and not lost",
            node.id(),
            origin,
            node.vector().get(origin),
            want);
      }
    }
    checkpoints.agree(nodes);
    consumers.forEach(consumer -> consumer.drain(nodes.get(random.nextInt(nodes.size()))));
    if (hasStreams()) {
      streams.finish();
    }
    membership.checkAllHeard();
    for (SimulatedNode node : nodes) {
      Violation.unless(
          node.gossip().forks().isEmpty(),
          "%s reports forks: %s",
          node.id(),
          node.gossip().forks());
      note(node.replica().digest().stateDigest().hashCode());
    }
  }

  /** The liar's claims must leave every node ready, and must vanish when it is removed. */
  private static void dismissTakenOver(SimulatedNode node) {
    Violation.unless(
        node.gossip().contradicted().isEmpty(),
        "I12 %s takes itself for wrong: %s",
        node.id(),
        node.gossip().forks());
    node.gossip().remove(TakenOverNode.ID);
  }

  /** Runs until {@code all} holds, for at most {@code rounds} rounds. */
  boolean within(int rounds, Predicate<SimulatedNode> all) {
    for (int i = 0; i < rounds && !nodes.stream().allMatch(all); i++) {
      runRounds(1);
    }
    return nodes.stream().allMatch(all);
  }

  /** Keeps only these versions. Later ones were lost with their disk. */
  void onlyLeft(VersionVector left) {
    if (hasStreams()) {
      streams.onlyLeft(left);
    }
    for (Origin origin : history.origins()) {
      long version = left.get(origin);
      if (version < history.size(origin)) {
        lost.merge(origin, version, Math::min);
      }
      consumers.forEach(consumer -> consumer.forget(origin, version));
    }
  }

  /** Lets the node that lost versions of this origin reissue them. */
  void forget(Origin origin, long version) {
    if (hasStreams()) {
      streams.reissues(origin, version);
    }
    history.forget(origin, version);
    lost.remove(origin);
  }

  // ---- accessors ----

  /** The true time, microseconds since the epoch. */
  long clock() {
    return EPOCH_MICROS + offset + (frozen ? 0 : now);
  }

  /** Returns the microseconds since the start. */
  long elapsed() {
    return now;
  }

  boolean prunes() {
    return streams instanceof RetentionWorld;
  }

  /** What leaves a node in place of its message. */
  Message relayed(Message message) {
    return streams instanceof RetentionWorld retention ? retention.withhold(message) : message;
  }

  boolean hasStreams() {
    return streams != null;
  }

  Random random() {
    return random;
  }

  Scenario scenario() {
    return scenario;
  }

  History history() {
    return history;
  }

  CheckpointChecker checkpoints() {
    return checkpoints;
  }

  LevelChecker levels() {
    return levels;
  }

  Checker checker() {
    return checker;
  }

  SimulatedNetwork network() {
    return network;
  }

  Membership membership() {
    return membership;
  }

  Chaos chaos() {
    return chaos;
  }

  Adversary adversary() {
    return adversary;
  }

  TakenOverNode takenOver() {
    return takenOver;
  }

  List<SimulatedNode> nodes() {
    return nodes;
  }

  SimulatedNode node(String id) {
    return nodes.get(Integer.parseInt(id.substring(1)));
  }
}
