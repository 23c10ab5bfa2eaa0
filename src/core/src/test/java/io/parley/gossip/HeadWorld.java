package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.head.HeadSigner;
import io.parley.head.Evidence;
import io.parley.head.HeadsState;
import io.parley.head.SignedLog;
import io.parley.replica.OriginState;
import io.parley.tlog.Policy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Nodes that sign through kills, power cuts, lost disks, new keys, restamping, and an upgrade and
 * retention, on a network that loses, doubles and delays messages (I17). It is apart from {@link
 * SimulatedWorld}, whose history cannot follow a restamping.
 */
final class HeadWorld {
  static final List<String> REACHED =
      List.of(
          "killed in a tick",
          "versions reissued",
          "wiped",
          "signed entries restamped",
          "upgraded",
          "cut",
          "CUSTODIAN",
          "Proofs");

  private static final int STEP_MICROS = 100_000;
  private static final int STEPS_PER_TICK = 10;
  private static final int FAULTY_STEPS = 200;
  private static final int MAX_QUIET_TICKS = 60;

  private record Flight(int due, String to, Message message) {}

  private final Random random;
  private final double loss;
  private final boolean retention;
  private final List<SigningMachine> machines = new ArrayList<>();
  private final List<Flight> flights = new ArrayList<>();
  private final Set<String> cutOff = new HashSet<>();
  private final HeadLedger ledger = new HeadLedger();
  private final Map<String, Long> counted = new TreeMap<>();

  /** The highest version of each origin that its node had when one of its messages got out. */
  private final Map<Origin, Long> escaped = new HashMap<>();

  private int step;

  HeadWorld(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
    loss = random.nextInt(4) * 0.1;
    for (int i = 2 + random.nextInt(2); i > 0; i--) {
      SigningMachine machine = new SigningMachine("n" + machines.size());
      machine.protocol = random.nextInt(5) == 0 ? Protocol.VERSION - 1 : Protocol.VERSION;
      machine.start(random.nextLong(), 0);
      machines.add(machine);
    }
    Server.connect(servers());
    retention = seed % 3 != 0;
  }

  SimulatedWorld.Outcome run() {
    while (step < FAULTY_STEPS) {
      act(machines.get(random.nextInt(machines.size())));
      step();
    }
    cutOff.clear();
    for (SigningMachine machine : machines) {
      machine.killedAtStep = 0;
      upgrade(machine);
    }
    int ticks = 0;
    for (int idle = 0; idle <= HeadSigner.CUSTODY_TICKS || lacking().isPresent(); ticks++) {
      Violation.unless(
          ticks < MAX_QUIET_TICKS, "%s", lacking().orElse("an idle cluster stays busy"));
      long before = work();
      IntStream.range(0, STEPS_PER_TICK).forEach(i -> step());
      idle = work() == before ? idle + 1 : 0;
    }
    machines.forEach(this::verify);
    return new SimulatedWorld.Outcome(ledger.trace(), ticks, null, counted);
  }

  private long work() {
    return counted.getOrDefault("Offer", 0L) + machines.stream().mapToLong(one -> one.saves).sum();
  }

  private void act(SigningMachine machine) {
    switch (random.nextInt(90)) {
      case 0 -> restart(machine);
      case 1, 2 -> machine.killedAtStep = 1 + random.nextInt(4);
      case 3, 4, 5 -> cutPower(machine);
      case 6 -> {
        count("wiped");
        machine.wipe();
        machine.key += random.nextInt(2);
        restart(machine);
      }
      case 7 -> {
        machine.key++;
        restart(machine);
      }
      case 8, 9 -> cutOff.add(machine.id);
      case 10, 11, 12 -> cutOff.remove(machine.id);
      case 13 -> upgrade(machine);
      case 14 -> restamp(machine);
      case 15 -> machine.flush();
      default -> {
        if (machine.process.server.gossip.writable() && random.nextBoolean()) {
          machine.process.append(
              random.nextInt(retention ? 12 : 60) == 0 ? 260 : 1, "step " + step);
          if (retention) {
            machine.process.keep(5);
          }
        }
      }
    }
  }

  private void upgrade(SigningMachine machine) {
    if (machine.isOlder()) {
      count("upgraded");
      machine.protocol = Protocol.VERSION;
      restart(machine);
    }
  }

  private void restart(SigningMachine machine) {
    post(machine);
    machine.start(random.nextLong(), (long) step * STEP_MICROS);
    Server.connect(servers());
  }

  /**
   * The node notices the loss only where it would otherwise fork; signing must not rely on that.
   */
  private void cutPower(SigningMachine machine) {
    post(machine);
    Origin origin = machine.process.origin();
    long had = machine.process.server.version();
    machine.cutPower();
    restart(machine);
    Server server = machine.process.server;
    if (server.version() < escaped.getOrDefault(machine.process.origin(), 0L)) {
      server.turn(batch -> batch.startIncarnation(random.nextLong()));
      restart(machine);
    } else if (origin.equals(machine.process.origin()) && server.version() < had) {
      count("versions reissued");
    }
  }

  /** Writes a day ahead, perhaps signs that, and corrects it. */
  private void restamp(SigningMachine machine) {
    Server server = machine.process.server;
    if (!server.gossip.writable()) {
      return;
    }
    Origin origin = machine.process.origin();
    machine.killedAtStep = 0;
    server.turn(batch -> batch.append("text/plain", new byte[1]), TimeUnit.DAYS.toMicros(1));
    if (random.nextInt(4) > 0) {
      tick(machine);
    }
    if (ledger.size(origin) == machine.process.size(origin)) {
      count("signed entries restamped");
    }
    if (random.nextBoolean()) {
      // The node may forget that it has signed.
      restart(machine);
    }
    // The peers' responses to a restamping show that none holds such a push.
    post(machine);
    flights.removeIf(
        one -> one.message() instanceof PushMessage push && push.sender().equals(origin));
    machine.process.server.beginRestamping(new ArrayList<>());
    machine.process.server.restamp();
    machine.flush();
  }

  private void step() {
    step++;
    List<Flight> due = flights.stream().filter(one -> one.due() <= step).toList();
    flights.removeIf(one -> one.due() <= step);
    for (SigningMachine machine : machines) {
      Server server = machine.process.server;
      server.elapsed += STEP_MICROS;
      due.stream()
          .filter(one -> one.to().equals(machine.id))
          .forEach(one -> server.receive(one.message()));
      int phase = step + 3 * machines.indexOf(machine);
      if (phase % (STEPS_PER_TICK / 2) == 0) {
        server.round();
        if (retention) {
          machine.process.clean();
        }
      }
      while (!machine.tasks.isEmpty() && random.nextInt(8) > 0) {
        machine.tasks.remove().run();
      }
      if (phase % STEPS_PER_TICK == 0) {
        tick(machine);
      }
      post(machine);
    }
  }

  private void tick(SigningMachine machine) {
    try {
      machine.process.heads.tick();
      post(machine);
    } catch (SigningMachine.Killed e) {
      count("killed in a tick");
      if (random.nextBoolean()) {
        cutPower(machine);
      } else {
        restart(machine);
      }
    }
  }

  private void post(SigningMachine machine) {
    Server server = machine.process.server;
    machine
        .process
        .heads
        .state()
        .logs()
        .forEach((origin, log) -> log.heads().forEach(head -> ledger.see(head, server.store)));
    boolean faulty = step < FAULTY_STEPS;
    for (Server.Sent sent : server.take()) {
      count(sent.message().getClass().getSimpleName());

      if (cutOff.contains(machine.id)
          || cutOff.contains(sent.to())
          || (faulty && random.nextDouble() < loss)) {
        continue;
      }
      Origin origin = sent.message().sender();
      escaped.merge(origin, server.replica.state().version(origin), Math::max);
      do {
        int delay = faulty ? random.nextInt(random.nextInt(10) == 0 ? 40 : 3) : 0;
        flights.add(new Flight(step + delay, sent.to(), sent.message()));
      } while (faulty && random.nextDouble() < loss);
    }
  }

  /**
   * In the end, every node has a head over all of each log, cosigned by all nodes but its writer.
   */
  private Optional<String> lacking() {
    if (servers().stream().map(one -> one.replica.digest()).distinct().count() > 1) {
      return Optional.of(
          "not equal: " + servers().stream().map(one -> one.replica.state().version()).toList());
    }
    for (SigningMachine machine : machines) {
      for (OriginState state : machine.process.server.replica.state().origins().values()) {
        SignedLog log = machine.process.log(state.origin());
        if (log.size() != state.log().size()
            || log.latest()
                .filter(head -> head.witnesses().size() != machines.size() - 1)
                .isPresent()) {
          return Optional.of(
              "%s has %d entries under %s".formatted(machine.id, state.log().size(), log));
        }
      }
    }
    return Optional.empty();
  }

  private void verify(SigningMachine machine) {
    HeadsState state = machine.process.heads.state();
    if (machine.process.server.replica.state().origins().keySet().stream()
        .anyMatch(origin -> machine.process.first(origin) > 0)) {
      count("cut");
    }
    for (Evidence evidence : state.evidence()) {
      Violation.unless(
          evidence.kind() == Evidence.Kind.WITHDRAWN,
          "%s blames an honest node: %s",
          machine.id,
          evidence);
    }
    for (SigningMachine writer : machines) {
      Policy policy = Policy.of(writer.process.keys.publicKeys().log());
      state.log(writer.process.origin()).latest().ifPresent(head -> policy.verify(head.note()));
    }
    state
        .logs()
        .forEach(
            (origin, log) -> log.latest().ifPresent(head -> count(head.signature().role().name())));
  }

  private List<Server> servers() {
    return machines.stream().map(machine -> machine.process.server).toList();
  }

  private void count(String what) {
    counted.merge(what, 1L, Long::sum);
  }
}
