package io.parley.gossip;

import io.parley.archive.ArchiveException;
import io.parley.archive.MemoryObjects;
import io.parley.local.MemoryStore;
import io.parley.replica.Deduplicator;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.identity.SourceNumbers;
import io.parley.retention.Erasures;
import io.parley.retention.StreamPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Producers repeat and reuse identities at any node, while entries expire, are erased, archived and
 * cut, and nodes with different retentions for ids are split, restarted and wiped (I15).
 */
@NullMarked
final class OnceWorld {
  static final List<String> REACHED =
      List.of(
          "DUPLICATE of a cut entry",
          "CONFLICT of a cut entry",
          "id used again",
          "copy skipped",
          "copy from a long split",
          "list deleted",
          "wiped",
          "upgraded");

  static final String STREAM = "sales";
  static final String SOURCE = "till";
  private static final long STEP_MICROS = 250_000;
  private static final int FAULTY_STEPS = 240;
  private static final int QUIET_STEPS = 160;

  private record Flight(int due, String to, Message message) {}

  private final Random random;
  private final double loss;
  private final boolean hasOlder;
  private final StreamPolicy policy;
  private final MemoryObjects objects = new MemoryObjects();
  private final OnceChecker checker = new OnceChecker();
  private final List<ArchiveMachine> machines = new ArrayList<>();
  private final List<OnceChecker.Reader> consumers = List.of(checker.reader(), checker.reader());
  private final List<NewEntry> sent = new ArrayList<>();
  private final List<Flight> flights = new ArrayList<>();
  private final Set<String> cutOff = new HashSet<>();
  private long numbers;
  private int mendsAt;
  private int step;

  OnceWorld(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L + 2);
    loss = random.nextInt(3) * 0.1;
    hasOlder = seed % 4 == 3;
    RetentionLimits none = RetentionLimits.NONE;
    RetentionLimits second = new RetentionLimits(1_000_000, 0, 0);
    policy =
        switch ((int) (seed % 3)) {
          case 0 -> new StreamPolicy(STREAM, none, none, true, second);
          case 1 -> new StreamPolicy(STREAM, second, none, true, none);
          default -> new StreamPolicy(STREAM, none, new RetentionLimits(0, 300, 0), true, none);
        };
    for (int i = 0; i < 3; i++) {
      join(hasOlder && i == 1 ? Protocol.VERSION - 1 : Protocol.VERSION);
    }
  }

  SimulatedWorld.Outcome run() {
    try {
      while (step < FAULTY_STEPS) {
        strike(any(machines));
        produce(any(machines));
        consume(any(consumers), any(machines));
        step();
      }
      cutOff.clear();
      machines.forEach(machine -> machine.failsIn = 0);
      join(Protocol.VERSION);
      while (step < FAULTY_STEPS + QUIET_STEPS) {
        consume(any(consumers), any(machines));
        step();
      }
      checker.finish(machines, consumers);
      return new SimulatedWorld.Outcome(checker.counted.hashCode(), step, null, checker.counted);
    } catch (Violation | RuntimeException e) {
      Violation violation = new Violation("step %d: %s".formatted(step, e.getMessage()));
      violation.initCause(e);
      throw violation;
    }
  }

  private void strike(ArchiveMachine machine) {
    if (step >= mendsAt) {
      cutOff.clear();
    }
    if (hasOlder && step == FAULTY_STEPS / 3) {
      checker.count("upgraded");
      machines.get(1).protocol = Protocol.VERSION;
      restart(machines.get(1));
    }
    int fault = random.nextInt(100);
    if (fault == 0) {
      restart(machine);
    } else if (fault <= 2 && cutOff.isEmpty()) {
      cutOff.add(machine.id);
      mendsAt = step + random.nextInt(random.nextBoolean() ? 16 : 80);
    } else if (fault <= 6) {
      machine.failsIn = 1 + random.nextInt(6);
    } else if (fault <= 12 && isDispensable(machine)) {
      checker.count("wiped");
      flights.removeIf(one -> one.message().sender().node().equals(machine.id));
      machine.replaceDisk(new ForkDisk(new MemoryStore(), Map.of()));
      restart(machine);
    }
  }

  /** What happens to lost writes is for {@link StreamWorld}. */
  private boolean isDispensable(ArchiveMachine machine) {
    ArchiveMachine first = machines.get(0);
    return machine != first
        && first.state().version().covers(machine.state().version())
        && numbers(first).covers(numbers(machine));
  }

  private static SourceNumbers numbers(ArchiveMachine machine) {
    return machine.disk.store.index().identities().numbers(SourceNumbers.hashOf(SOURCE), 1, 1000);
  }

  private void join(int protocol) {
    ArchiveMachine machine = new ArchiveMachine("n" + machines.size(), objects);
    machine.protocol = protocol;

    machine.idRetention = Duration.ofSeconds(machines.size() == 2 ? 14 : 8);
    machine.committing = changes -> checker.committing(machine, changes);
    machines.add(machine);
    restart(machine);
  }

  private void restart(ArchiveMachine machine) {
    machine.start(random.nextLong(), step * STEP_MICROS);
    Server.connect(machines.stream().map(one -> one.server).toList());
  }

  private void produce(ArchiveMachine machine) {
    write(machine, policy::write);
    write(
        machine,
        batch -> {
          Deduplicator deduplicator = machine.deduplicator;
          for (int i = random.nextInt(5); i > 0; i--) {
            checker.append(machine, batch, deduplicator, next());
          }
          for (int i = random.nextInt(6) == 0 ? 260 : 0; i > 0; i--) {
            batch.append(new NewEntry(STREAM, "text/plain", new byte[1], EntryAttributes.NONE));
          }
        });
    if (random.nextInt(40) == 0) {
      write(
          machine,
          batch -> Erasures.key(batch, machine.disk.store, "erased", null, "request", "admin"));
    }
  }

  private NewEntry next() {
    if (!sent.isEmpty() && random.nextInt(3) > 0) {
      int recent = Math.min(sent.size(), any(List.of(2, 25, sent.size())));
      NewEntry again = sent.get(sent.size() - 1 - random.nextInt(recent));
      return random.nextInt(8) > 0
          ? again
          : new NewEntry(STREAM, again.mediaType(), new byte[3], again.attributes());
    }
    Identity identity =
        random.nextInt(3) == 0 ? Identity.of(SOURCE, ++numbers) : Identity.of("id" + sent.size());
    String key = random.nextInt(4) == 0 ? "erased" : "kept";
    sent.add(
        new NewEntry(STREAM, "text/plain", new byte[2], new EntryAttributes(key, identity, null)));
    return sent.get(sent.size() - 1);
  }

  private static void write(ArchiveMachine machine, Consumer<WriteBatch> work) {
    if (machine.server.gossip.writable()) {
      machine.turn(work);
    }
  }

  private void consume(OnceChecker.Reader consumer, ArchiveMachine machine) {
    try {
      consumer.read(machine, 1 + random.nextInt(400));
    } catch (ArchiveException e) {
      checker.count("read " + e.kind());
    }
  }

  private void step() {
    step++;
    List<Flight> due = flights.stream().filter(one -> one.due() <= step).toList();
    flights.removeIf(one -> one.due() <= step);
    for (ArchiveMachine machine : machines) {
      machine.server.elapsed = step * STEP_MICROS;
      machine.work(
          due.stream().filter(one -> one.to().equals(machine.id)).map(Flight::message).toList());
      int phase = step + machines.indexOf(machine);
      if (phase % 2 == 0) {
        machine.server.round();
      }
      if (phase % 10 == 0 && !policy.archive().equals(RetentionLimits.NONE)) {
        machine.heads.tick();
      }
      machine.server.take().forEach(one -> post(machine, one));
    }
    machines.forEach(machine -> machine.archiver.run());
  }

  private void post(ArchiveMachine from, Server.Sent one) {
    double lost = step < FAULTY_STEPS ? loss : 0;
    if (cutOff.contains(from.id) == cutOff.contains(one.to()) && random.nextDouble() >= lost) {
      do {
        int delay = random.nextDouble() < lost ? random.nextInt(16) : 0;
        flights.add(new Flight(step + delay, one.to(), one.message()));
      } while (random.nextDouble() < lost);
    }
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }
}
