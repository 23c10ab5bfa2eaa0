package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.gossip.FailoverLine.Op;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.Feed;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.CounterExpiry;
import io.parley.replica.internal.lane.MarkCell;
import io.parley.retention.Erasures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Simulates clients that fail over between nodes (I32). Messages, requests and responses are lost,
 * doubled and late. Nodes freeze, crash on either side of a commit, lose their disks, are restored
 * or are removed for good, and their clocks differ. {@link FailoverModel} checks the result.
 */
final class FailoverWorld {

  static final List<String> REACHED =
      List.of(
          "recalled",
          "applied again",
          "unconfirmed",
          "given up",
          "deadline missed",
          "three copies",
          "add taken back",
          "raise taken back",
          "value taken back",
          "idle counter",
          "erased",
          "disk lost",
          "restored",
          "removed");

  private static final long SECOND = 1_000_000;
  private static final long ROUND = SECOND / 2;

  /** Longer than a mark lasts. */
  private static final long LONG_PAUSE = 780 * SECOND;

  /** Each as often as it is to be chosen. */
  private static final List<Op> OPS =
      List.of(
          Op.ADD,
          Op.ADD,
          Op.ADD,
          Op.ADD,
          Op.RAISE,
          Op.RAISE,
          Op.ADD_MEMBER,
          Op.PUT_ENTRY,
          Op.PUT_ENTRY,
          Op.PUT,
          Op.APPEND,
          Op.RESET,
          Op.RESET_MAXIMUM,
          Op.DELETE,
          Op.REMOVE_MEMBER,
          Op.REMOVE_ENTRY);

  private record Event(long time, long number, Runnable action) {}

  final Random random;
  final FailoverModel model = new FailoverModel(this::count);

  /** The writes that the clients make. */
  final List<Op> ops;

  /** How many names of each type the clients use. */
  final int names;

  private final List<FailoverNode> nodes = new ArrayList<>();
  private final List<FailoverClient> clients = new ArrayList<>();
  private final List<String> removed = new ArrayList<>();
  private final Set<String> cutOff = new HashSet<>();
  private final Map<String, Long> reached = new TreeMap<>();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::number));

  /** One in so many messages is lost, and as many are doubled or late. */
  private final int trouble;

  /** The percentage of the messages between nodes that is lost besides, so that marks are late. */
  private final int gossipLoss;

  private long now;
  private long numbers;
  private boolean calm = true;

  FailoverWorld(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    // Half of the worlds write only one type of data, and so reach its rare cases.
    String only = random.nextBoolean() ? "" : OPS.get(random.nextInt(OPS.size())).prefix;
    ops = OPS.stream().filter(op -> op.prefix.startsWith(only)).toList();
    names = 1 + random.nextInt(1 + random.nextInt(12));
    trouble = 4 + random.nextInt(12);
    gossipLoss = random.nextInt(95);
    boolean skewed = random.nextBoolean();
    for (int i = List.of(2, 3, 3, 3, 4).get(random.nextInt(5)); i > 0; i--) {
      nodes.add(new FailoverNode(this, "n" + i, skewed ? random.nextLong(10 * SECOND) : 0));
    }
  }

  /** Returns how often it has reached each case. */
  Map<String, Long> run() {
    nodes.forEach(this::start);
    nodes.forEach(node -> after(random.nextLong(ROUND), () -> beat(node)));
    await("join", () -> nodes.stream().allMatch(node -> node.server.gossip.writable()));
    calm = false;
    if (random.nextInt(4) == 0) {
      anyNode().maintain(this::expireIdleCounters);
    }
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      FailoverClient client = new FailoverClient(this, "client" + i);
      clients.add(client);
      after(random.nextLong(ROUND), client::begin);
    }
    for (int faults = 3 + random.nextInt(12); faults > 0; faults--) {
      runFor(random.nextLong(2 * SECOND));
      fault(anyNode());
    }
    heal();
    clients.forEach(client -> model.checkOrder(client.history));
    nodes.forEach(node -> model.check(node.server));
    now += LONG_PAUSE;
    await("end their marks", () -> nodes.stream().allMatch(FailoverWorld::hasNoMarks));
    settle();
    nodes.forEach(node -> model.check(node.server));
    return reached;
  }

  private void expireIdleCounters(WriteBatch batch) {
    String json = new CounterExpiry("c0", SECOND).json();
    String name = CounterExpiry.definitionName("c0");
    batch.write(stamp -> CellKinds.definitions().cell(stamp, CounterExpiry.KIND, name, json));
  }

  private static boolean hasNoMarks(FailoverNode node) {
    return node.disk.store().all(MarkCell.KIND).isEmpty();
  }

  // ---- faults ----

  private void fault(FailoverNode node) {
    if (!node.isUp()) {
      return;
    }
    switch (random.nextInt(16)) {
      case 0, 1 -> node.freeze(pause());
      case 2, 3 -> node.freezesSoon = true;
      case 4 -> node.crash = FailoverNode.Crash.BEFORE_COMMIT;
      case 5, 6 -> node.crash = FailoverNode.Crash.AFTER_COMMIT;
      case 7, 8, 9, 10 -> {
        cutOff.add(node.id);
        after(2 * pause(), () -> cutOff.remove(node.id));
      }
      case 11, 12 -> node.backup = node.disk.copy();
      case 13 -> node.maintain(batch -> erase(node, batch));
      case 14 -> now += random.nextInt(3) == 0 ? LONG_PAUSE : 0;
      default -> crashed(node);
    }
  }

  long pause() {
    return random.nextLong(5 * SECOND);
  }

  private void erase(FailoverNode node, WriteBatch batch) {
    List<Entry> entries =
        Feed.read(node.disk.store(), node.server.replica.state(), VersionVector.EMPTY, 100, 1 << 20)
            .entries();
    if (!entries.isEmpty()) {
      Erasures.entry(batch, entries.getLast(), "request", "admin");
      count("erased");
    }
  }

  /** Stops a node, and decides what becomes of it. */
  void crashed(FailoverNode node) {
    node.stop();
    running().forEach(other -> other.server.gossip.peerDown(node.id));
    int fate = random.nextInt(8);
    if (fate == 0 && nodes.size() > 2) {
      count("removed");
      nodes.remove(node);
      removed.add(node.id);
      running().forEach(other -> other.server.gossip.remove(node.id));
      return;
    }
    if (fate == 1) {
      count("disk lost");
      node.disk = FailoverNode.Disk.empty();
      node.backup = null;
    } else if (fate < 6 && node.backup != null) {
      count("restored");
      node.disk = node.backup.copy();
      node.restored = true;
    }
    after(pause(), () -> start(node));
  }

  private void start(FailoverNode node) {
    if (node.isUp()) {
      return;
    }
    node.start();
    nodes.stream()
        .filter(other -> other != node)
        .forEach(other -> node.server.gossip.register(other.id));
    removed.forEach(node.server.gossip::remove);
    for (FailoverNode other : running()) {
      if (other != node) {
        node.server.meets(other.server);
        other.server.meets(node.server);
      }
    }
  }

  private List<FailoverNode> running() {
    return nodes.stream().filter(FailoverNode::isUp).toList();
  }

  private void heal() {
    calm = true;
    cutOff.clear();
    for (FailoverNode node : nodes) {
      node.crash = FailoverNode.Crash.NONE;
      node.freezesSoon = false;
    }
    nodes.forEach(this::start);
    nodes.forEach(FailoverNode::thaw);
    await("respond", () -> clients.stream().allMatch(FailoverClient::isIdle));
    // Late requests arrive, and values expire even by the slowest clock.
    runFor(2 * SECOND);
    now += 15 * SECOND;
    settle();
  }

  /** Waits until the nodes are equal, and no node has written for some rounds. */
  private void settle() {
    for (int tries = 0; ; tries++) {
      await("converge", this::areEqual);
      VersionVector before = nodes.getFirst().versions();
      runFor(4 * ROUND);
      if (areEqual() && nodes.getFirst().versions().equals(before)) {
        return;
      }
      Violation.unless(tries < 20, "I32 the nodes keep writing");
    }
  }

  private boolean areEqual() {
    return nodes.stream().map(node -> node.server.replica.digest()).distinct().count() == 1
        && nodes.stream()
            .allMatch(
                node ->
                    node.server.gossip.writable() && node.server.replica.state().isReconciled());
  }

  // ---- the network and the time ----

  void send(FailoverNode from, String to, Message message) {
    if (!calm && random.nextInt(100) < gossipLoss) {
      return;
    }
    for (FailoverNode node : nodes) {
      if (node.id.equals(to) && !cutOff.contains(to) && !cutOff.contains(from.id)) {
        int sender = from.process();
        int receiver = node.process();
        transmit(
            () -> {
              if (from.process() == sender) {
                node.arrived(message, receiver);
              }
            });
      }
    }
  }

  void transmit(Runnable arrival) {
    int copies = isTroubled() ? 0 : isTroubled() ? 2 : 1;
    for (int i = 0; i < copies; i++) {
      after(isTroubled() ? random.nextLong(3 * SECOND) : random.nextLong(20_000), arrival);
    }
  }

  private boolean isTroubled() {
    return !calm && random.nextInt(trouble) == 0;
  }

  private void beat(FailoverNode node) {
    node.round();
    after(ROUND, () -> beat(node));
  }

  void after(long micros, Runnable action) {
    events.add(new Event(now + micros, numbers++, action));
  }

  private void runFor(long micros) {
    long end = now + micros;
    while (events.element().time() <= end) {
      Event event = events.remove();
      now = Math.max(now, event.time());
      event.action().run();
    }
    now = end;
  }

  private void await(String what, BooleanSupplier condition) {
    for (int rounds = 0; !condition.getAsBoolean(); rounds++) {
      Violation.unless(rounds < 400, "I32 the nodes do not %s", what);
      runFor(ROUND);
    }
  }

  long now() {
    return now;
  }

  boolean isCalm() {
    return calm;
  }

  FailoverNode anyNode() {
    return nodes.get(random.nextInt(nodes.size()));
  }

  void count(String what) {
    reached.merge(what, 1L, Long::sum);
  }
}
