package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.StreamConsumer.Event;
import io.parley.group.Group;
import io.parley.group.GroupRefusedException;
import io.parley.group.Groups;
import io.parley.group.Partition;
import io.parley.group.savepoint.internal.Load;
import io.parley.group.savepoint.internal.Savepoint;
import io.parley.local.MemoryStore;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.NamedCell;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.Partitions;
import io.parley.replica.WriteBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A {@link StreamWorld} with processors that crash, leave, change nodes and fall back to older
 * checkpoints, and an administrator who assigns, replays, rewinds, deletes, saves and loads (I16).
 */
final class ProcessorWorld extends StreamWorld {
  static final String GROUP = "totals";
  static final int PARTITIONS = 4;
  static final List<String> PROCESSORS_REACHED =
      List.of(
          "checkpoint",
          "restored",
          "fell back",
          "parked",
          "replayed",
          "revoked",
          "loaded states",
          "two owners wrote",
          "refused NOT_OWNER",
          "refused STALE_EPOCH",
          "refused BEHIND");

  /** Stands for the chunk stores. A state is the list of the events that have affected it. */
  final Map<Hash, List<Event>> states = new HashMap<>();

  private final List<SimulatedProcessor> processors = new ArrayList<>();
  private final Set<NamedCell> checked = new HashSet<>();
  private final List<Savepoint> savepoints = new ArrayList<>();
  private boolean loaded;
  private boolean finishing;
  private boolean stopped;

  ProcessorWorld(long seed) {
    super(seed);
    for (int i = 0; i < 3; i++) {
      processors.add(new SimulatedProcessor(this, "p" + i));
    }
  }

  @Override
  SimulatedWorld.Outcome run() {
    world.after(1, this::process);
    return super.run();
  }

  private void process() {
    // Leases would keep the nodes from ever being equal, which the world waits for first.
    if (!world.network().healed() || finishing) {
      any(processors).step(!finishing);
      if (random.nextInt(12) == 0) {
        administer(any(world.nodes()));
      }
      check(any(world.nodes()));
    }
    if (!stopped) {
      world.after(random.nextInt(40_000), this::process);
    }
  }

  private void administer(SimulatedNode node) {
    int action = finishing ? -1 : random.nextInt(60);
    if (action >= 52) {
      save(node);
      return;
    }
    if (action >= 49 && !savepoints.isEmpty()) {
      load(node, any(savepoints));
      return;
    }
    ask(
        node,
        batch -> {
          switch (action) {
            case 0 -> Groups.delete(batch, GROUP);
            case 1 -> rewind(node, batch, random.nextBoolean() ? 0 : batch.now() - 1_000_000);
            case 2, 3, 4, 5 ->
                Group.get(batch, GROUP).members().stream()
                    .findFirst()
                    .ifPresent(
                        one ->
                            Groups.assign(batch, GROUP, random.nextInt(PARTITIONS), one.member()));
            default -> Groups.requestReplay(batch, GROUP, null, false);
          }
          return () -> {};
        },
        () -> {});
  }

  /**
   * A load records no timestamps of parked entries, so they then come from the log, as at a node.
   */
  private void rewind(SimulatedNode node, WriteBatch batch, long from) {
    if (!loaded) {
      Groups.rewind(batch, GROUP, from, true);
      return;
    }
    Groups.rewind(
        batch,
        GROUP,
        from,
        true,
        ref ->
            Stream.concat(
                    node
                        .store()
                        .entries(ref.origin(), ref.version() - 1, ref.version(), 1, 1)
                        .stream(),
                    batch.changes().entries().stream().filter(one -> EntryRef.of(one).equals(ref)))
                .findFirst()
                .map(Entry::timestamp));
  }

  private void save(SimulatedNode node) {
    if (isReadable(node)) {
      group(node).ifPresent(group -> savepoints.add(Savepoint.take(node.store(), () -> group)));
    }
  }

  private void load(SimulatedNode node, Savepoint saved) {
    ask(
        node,
        batch -> {
          Load.requireSameLogs(node.store(), saved);
          Load.stage(batch, GROUP, saved);
          loaded = true;
          return () -> world.count(saved.states().isEmpty() ? "loaded" : "loaded states");
        },
        () -> {});
  }

  /** Runs a write at a node, and what it returns once the node has responded. */
  void ask(SimulatedNode node, Function<WriteBatch, Runnable> write, Runnable refused) {
    if (!node.up()) {
      return;
    }
    node.ask(
        new Request() {
          private Runnable response = refused;

          @Override
          public void run(WriteBatch batch, History history, List<History.Write> staged) {
            long before = batch.version(batch.current());
            try {
              response = write.apply(batch);
              batch.written().stream()
                  .flatMap(delta -> delta.cells().stream())
                  .filter(cell -> cell.version() > before)
                  .forEach(cell -> staged.add(new History.Write(cell, batch.seen())));
            } catch (GroupRefusedException e) {
              world.count("refused " + e.reason());
            }
          }

          @Override
          public void answered() {
            response.run();
          }
        });
  }

  boolean isReadable(SimulatedNode node) {
    return node.up() && !world.chaos().unreadable(node);
  }

  static Optional<Group> group(SimulatedNode node) {
    return Group.find(node.store()::named, GROUP, node.gossip().time());
  }

  /** Every checkpoint that could be restored must reflect its cursor. */
  private void check(SimulatedNode node) {
    if (isReadable(node)) {
      group(node)
          .ifPresent(
              group -> group.partitions().forEach(partition -> check(node, group, partition)));
    }
  }

  private void check(SimulatedNode node, Group group, Partition partition) {
    List<PartitionCell> cells =
        node.store().named(PartitionCell.KIND, PartitionCell.name(GROUP, partition.number()));
    boolean concurrent = cells.stream().filter(PartitionCell::live).count() > 1;
    if (concurrent) {
      world.count("two owners wrote");
    }
    if (checked.addAll(cells) || concurrent) {
      for (PartitionCheckpoint checkpoint : partition.checkpoints()) {
        Violation.unless(
            node.vector().covers(checkpoint.cursor()),
            "I10 %s lacks the entries of %s",
            node.id(),
            checkpoint);
        Violation.unless(
            reflects(group, partition, checkpoint, checkpoint.cursor()),
            "I16 the state does not reflect its cursor at %s: %s",
            node.id(),
            checkpoint);
      }
    }
  }

  private boolean reflects(
      Group group, Partition partition, PartitionCheckpoint checkpoint, VersionVector cursor) {
    EntryFilter filter = group.definition().filter();
    Set<Event> want = new HashSet<>();
    cursor
        .asMap()
        .forEach(
            (origin, last) -> {
              for (long version = 1; version <= last; version++) {
                if (world.history().write(origin, version).cell() instanceof Entry entry
                    && filter.matches(entry)
                    && Partitions.of(entry, PARTITIONS) == partition.number()) {
                  want.add(Event.of(entry));
                }
              }
            });
    List<Event> got = state(checkpoint);
    checkpoint.parked().forEach(one -> got.add(event(one.ref(), filter)));
    got.stream().filter(event -> event.id() instanceof EntryRef).forEach(want::add);
    return got.size() == want.size() && want.equals(new HashSet<>(got));
  }

  List<Event> state(PartitionCheckpoint checkpoint) {
    return new ArrayList<>(
        checkpoint.states().isEmpty() ? List.of() : states.get(checkpoint.states().get(0).root()));
  }

  /** An entry that a rewind has left parked is known by its ref, and may count once too. */
  Event event(EntryRef ref, EntryFilter filter) {
    Entry entry = (Entry) world.history().write(ref.origin(), ref.version()).cell();
    return filter.matches(entry) ? Event.of(entry) : new Event(ref, 0);
  }

  @Override
  void reissues(Origin origin, long version) {
    super.reissues(origin, version);
    processors.forEach(SimulatedProcessor::crash);
  }

  /** The states must come to reflect the whole log, and the group must then be idle. */
  @Override
  void finish() {
    finishing = true;
    Violation.unless(
        world.within(MAX_ROUNDS, this::isComplete), "I16 the states stay behind the log");
    Violation.unless(
        IntStream.range(0, 20).anyMatch(_ -> staysIdle()),
        "an idle group keeps writing checkpoints");
    stopped = true;
    finishing = false;
    super.finish();
  }

  private boolean isComplete(SimulatedNode node) {
    check(node);
    return group(node)
        .filter(
            group ->
                group.partitions().stream()
                    .allMatch(
                        partition ->
                            partition.parked().isEmpty()
                                && reflects(group, partition, partition.latest(), node.vector())))
        .isPresent();
  }

  private boolean staysIdle() {
    MemoryStore store = any(world.nodes()).store();
    List<PartitionCell> before = store.all(PartitionCell.KIND);
    return !world.within(4, node -> !store.all(PartitionCell.KIND).equals(before));
  }
}
