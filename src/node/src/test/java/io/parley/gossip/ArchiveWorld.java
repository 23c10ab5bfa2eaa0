package io.parley.gossip;

import io.parley.archive.ArchiveException;
import io.parley.archive.MemoryObjects;
import io.parley.archive.ObjectStore;
import io.parley.local.MemoryStore;
import io.parley.replica.EntryFilter;
import io.parley.replica.NewEntry;
import io.parley.replica.Replicas;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Nodes that share an archive, through faults of the network, their disks and the archive (I22).
 * Between two calls to the archive, the caller may die or the whole world may move on. It is apart
 * from {@link SimulatedWorld}, whose nodes do not sign.
 */
final class ArchiveWorld {
  static final List<String> REACHED =
      List.of(
          "body ARCHIVED",
          "cut",
          "jump",
          "ArchiveStartCell",
          "CopiesCell",
          "erased in the archive",
          "read below the cut",
          "read UNAVAILABLE",
          "copy skipped",
          "cursor expired",
          "commit failed",
          "killed in a run",
          "overtaken",
          "response lost",
          "upload corrupted",
          "wiped",
          "restored",
          "joined");

  private static final long STEP_MICROS = 250_000;
  private static final int STEPS_PER_TICK = 4;

  /** Signatures would otherwise take most of the time. */
  private static final int STEPS_PER_HEAD = 10;

  private static final int FAULTY_STEPS = 240;
  private static final int IDLE_TICKS = 12;
  private static final int MAX_QUIET_TICKS = 150;
  private static final int MAX_PAGES = 200;

  private record Flight(int due, String to, Message message) {}

  private final Random random;
  private final double loss;
  private final boolean losesDisks;
  private final boolean corrupts;
  private final MemoryObjects objects = new MemoryObjects();
  private final ArchiveWorkload workload;
  private final ArchiveChecker checker;
  private final List<ArchiveMachine> machines = new ArrayList<>();
  private final ErasureChecker erasures;
  private final List<ArchiveConsumer> consumers = new ArrayList<>();
  private final List<Flight> flights = new ArrayList<>();
  private final Set<String> cutOff = new HashSet<>();

  /** The machines that are in a call to the archive, the running one first. */
  private final Deque<ArchiveMachine> callers = new ArrayDeque<>();

  private boolean killed;

  /** No fault follows until this object is written again: the uploader may have its only copy. */
  private String corrupted;

  private int step;

  ArchiveWorld(long seed) {
    this(seed, false);
  }

  /** With {@code byPattern}, the archived streams have no policy of their own. */
  ArchiveWorld(long seed, boolean byPattern) {
    random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
    loss = random.nextInt(3) * 0.1;
    losesDisks = seed % 2 == 1;
    corrupts = seed % 3 == 2;
    workload = new ArchiveWorkload(random, byPattern);
    checker = new ArchiveChecker(objects, workload);
    erasures = new ErasureChecker(machines, checker, objects::contents);
    for (int i = 2 + random.nextInt(2); i > 0; i--) {
      join(random.nextInt(8) == 0 ? Protocol.VERSION - 1 : Protocol.VERSION);
    }
    Stream.of(
            EntryFilter.ALL,
            EntryFilter.ALL.inStreams(List.of(new StreamPattern("cold.*"))),
            EntryFilter.ALL.inStreams(List.of(new StreamPattern(any(workload.streams)))),
            new EntryFilter(List.of(), "key0", 0, Long.MAX_VALUE),
            new EntryFilter(List.of(), null, Replicas.NOW + 15_000_000, Replicas.NOW + 40_000_000))
        .forEach(filter -> consumers.add(new ArchiveConsumer(checker, filter)));
    objects.before = (call, key) -> beforeCall();
    objects.upload = this::upload;
    objects.after = this::afterCall;
  }

  SimulatedWorld.Outcome run() {
    try {
      while (isFaulty()) {
        strike(any(machines));
        consume(any(machines));
        step();
        if (step % STEPS_PER_HEAD == 0) {
          erasures.check();
        }
      }
      int ticks = makePeace();
      for (ArchiveConsumer consumer : consumers) {
        drain(consumer);
        drain(consumer.fresh());
      }
      return new SimulatedWorld.Outcome(
          objects.contents().values().stream().map(ObjectStore.Stored::tag).toList().hashCode(),
          ticks,
          null,
          checker.counted);
    } catch (Violation | RuntimeException e) {
      Violation violation =
          new Violation("step %d with %s: %s".formatted(step, workload.streams, e.getMessage()));
      violation.initCause(e);
      throw violation;
    }
  }

  private boolean isFaulty() {
    return step < FAULTY_STEPS;
  }

  // ---- faults ----

  private void strike(ArchiveMachine machine) {
    if (random.nextInt(12) == 0) {
      mend();
    }
    switch (random.nextInt(100)) {
      case 0 -> restart(machine);
      case 1, 2, 3 -> cutOff.add(machine.id);
      case 4 -> objects.down = true;
      case 5 -> objects.full = true;
      case 6, 7, 8, 9 -> machine.failsIn = 1 + random.nextInt(6);
      case 10, 11, 12, 13 -> machine.backup = machine.disk.copy();
      case 14 -> loseDisk(machine, new ForkDisk(new MemoryStore(), Map.of()), "wiped");
      case 15, 16 -> loseDisk(machine, machine.backup.copy(), "restored");
      case 17 -> {
        if (machines.size() < 4 && step > FAULTY_STEPS / 2) {
          checker.count("joined");
          join(Protocol.VERSION);
        }
      }
      case 18, 19, 20, 21, 22, 23, 24, 25 -> upgrade(machine);
      default -> {}
    }
  }

  private void mend() {
    cutOff.clear();
    objects.down = false;
    objects.full = false;
  }

  private void join(int protocol) {
    ArchiveMachine machine = new ArchiveMachine("n" + machines.size(), objects);
    machine.committing = changes -> checker.committing(machine, changes);
    machine.failed = () -> checker.count("commit failed");
    machine.protocol = protocol;
    machines.add(machine);
    restart(machine);
  }

  private void upgrade(ArchiveMachine machine) {
    if (machine.isOlder()) {
      machine.protocol = Protocol.VERSION;
      restart(machine);
    }
  }

  private void restart(ArchiveMachine machine) {
    machine.start(random.nextLong(), step * STEP_MICROS);
    Server.connect(machines.stream().map(one -> one.server).toList());
  }

  /**
   * The first machine keeps its disk, so what was stable survives. Forks are for {@link ForkWorld}.
   */
  private void loseDisk(ArchiveMachine machine, ForkDisk next, String how) {
    if (losesDisks && machines.indexOf(machine) > 0) {
      checker.count(how);
      flights.removeIf(one -> one.message().sender().node().equals(machine.id));
      machine.replaceDisk(next);
      restart(machine);
      machine.turn(batch -> batch.startIncarnation(random.nextLong()));
    }
  }

  private boolean happens(int oneIn) {
    return isFaulty() && corrupted == null && random.nextInt(oneIn) == 0;
  }

  private void beforeCall() {
    killed |= happens(400);
    if (killed) {
      throw objects.unavailable("its caller is dead");
    }
    if (callers.size() == 1 && happens(40)) {
      checker.count("overtaken");
      for (int i = random.nextInt(8); i >= 0; i--) {
        step();
      }
    }
  }

  private byte[] upload(String key, byte[] bytes) {
    if (key.equals(corrupted)) {
      corrupted = null;
    } else if (corrupts && happens(15)) {
      checker.count("upload corrupted");
      corrupted = key;
      return Arrays.copyOf(bytes, bytes.length / 3);
    }
    return bytes;
  }

  private void afterCall(MemoryObjects.Call call, String key) {
    if ((call == MemoryObjects.Call.PUT || call == MemoryObjects.Call.DELETE)
        && !key.equals(corrupted)) {
      checker.changed(key);
      if (happens(30)) {
        checker.count("response lost");
        throw objects.unavailable("it did not respond");
      }
    }
  }

  /** Runs work that may call the archive, unless the machine is in such a call. */
  private void calling(ArchiveMachine machine, Runnable work) {
    if (callers.contains(machine)) {
      return;
    }
    callers.push(machine);
    work.run();
    callers.pop();
    if (corrupted != null) {
      checker.changed(corrupted);
      corrupted = null;
    }
    if (killed) {
      checker.count("killed in a run");
      killed = false;
      restart(machine);
    }
  }

  // ---- work ----

  private void consume(ArchiveMachine machine) {
    int which = random.nextInt(consumers.size());
    if (random.nextInt(15) == 0) {
      consumers.set(which, consumers.get(which).fresh());
    }
    calling(
        machine,
        () -> {
          try {
            consumers.get(which).read(machine, 1 + random.nextInt(150));
          } catch (ArchiveException e) {
            checker.count("read " + e.kind());
          }
        });
  }

  private void write(ArchiveMachine machine) {
    switch (random.nextInt(25)) {
      case 0 ->
          write(machine, batch -> workload.erase(batch, machine.disk.store, checker.written()));
      case 1, 2 ->
          write(
              machine,
              batch -> {
                workload.setPolicies(batch);
                checker.count("policy set");
              });
      case 3, 4, 5, 6, 7, 8 -> {
        List<NewEntry> entries = workload.entries();
        write(machine, batch -> entries.forEach(batch::append));
        // The producer retries at a node that cannot have the first copies yet.
        ArchiveMachine other = any(machines);
        if (other != machine) {
          write(
              other,
              batch ->
                  entries.stream().filter(one -> one.identity() != null).forEach(batch::append));
        }
      }
      default -> {}
    }
  }

  private static void write(ArchiveMachine machine, Consumer<WriteBatch> work) {
    if (machine.server.gossip.writable()) {
      machine.turn(work);
    }
  }

  private void step() {
    if (isFaulty()) {
      write(any(machines));
    }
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
      if (phase % STEPS_PER_HEAD == 0) {
        machine.heads.tick();
      }
      post(machine);
    }
    for (ArchiveMachine machine : machines) {
      // Otherwise its snapshot gets older.
      if (!happens(3)) {
        calling(machine, machine.archiver::run);
      }
    }
  }

  private void post(ArchiveMachine machine) {
    for (Server.Sent sent : machine.server.take()) {
      if (cutOff.contains(machine.id) != cutOff.contains(sent.to())
          || (isFaulty() && random.nextDouble() < loss)) {
        continue;
      }
      do {
        flights.add(
            new Flight(step + (happens(10) ? random.nextInt(16) : 0), sent.to(), sent.message()));
      } while (isFaulty() && random.nextDouble() < loss);
    }
  }

  // ---- peace ----

  /** Runs until all work is done and nothing is written any more, and returns the ticks. */
  private int makePeace() {
    mend();
    for (ArchiveMachine machine : machines) {
      machine.failsIn = 0;
      upgrade(machine);
    }
    int ticks = 0;
    for (int idle = 0; idle < IDLE_TICKS || unfinished().isPresent(); ticks++) {
      if (ticks == MAX_QUIET_TICKS) {
        throw new Violation(unfinished().orElse("an idle cluster keeps writing"));
      }
      long before = writes();
      write(machines.get(0), workload::setPolicies);
      IntStream.range(0, STEPS_PER_TICK).forEach(i -> step());
      erasures.check();
      idle = writes() == before ? idle + 1 : 0;
    }
    return ticks;
  }

  private long writes() {
    return objects.calls(MemoryObjects.Call.PUT)
        + objects.calls(MemoryObjects.Call.DELETE)
        + machines.stream().mapToLong(one -> one.disk.store.commits()).sum();
  }

  private Optional<String> unfinished() {
    if (machines.stream().map(one -> one.server.replica.digest()).distinct().count() > 1) {
      return Optional.of(
          "not equal: " + machines.stream().map(one -> one.state().version()).toList());
    }
    return machines.stream()
        .flatMap(one -> checker.unfinished(one).stream())
        .findFirst()
        .or(erasures::unfinished);
  }

  private void drain(ArchiveConsumer consumer) {
    for (int pages = 0; ; pages++) {
      String problem = "it stays behind";
      try {
        if (!consumer.read(any(machines), 400)) {
          return;
        }
      } catch (ArchiveException e) {
        problem = e.getMessage();
      }
      Violation.unless(pages < MAX_PAGES, "a consumer never ends: %s", problem);
      step();
    }
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }
}
