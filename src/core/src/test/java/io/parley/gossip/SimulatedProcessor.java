package io.parley.gossip;

import static io.parley.gossip.ProcessorWorld.GROUP;
import static io.parley.gossip.ProcessorWorld.PARTITIONS;

import io.parley.crdt.VersionVector;
import io.parley.gossip.StreamConsumer.Event;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.group.Partition;
import io.parley.group.Progress;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupCell;
import io.parley.replica.LostWrites;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.PartitionFeed;
import io.parley.replica.Partitions;
import io.parley.replica.StateRef;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/** A member that keeps its partitions' states in memory, as the client's processor does. */
final class SimulatedProcessor {
  private static final Groups.Options OPTIONS =
      new Groups.Options(
          List.of("orders.*", "audit"), PARTITIONS, 0, Duration.ofSeconds(1), null, null);

  private static final class Unit {
    final SortedMap<EntryRef, FailedEntry> parked = new TreeMap<>();
    List<Event> state;
    VersionVector cursor;
    Hash stored;
  }

  private final ProcessorWorld owner;
  private final SimulatedWorld world;
  private final Random random;
  private final String name;
  private final SortedMap<Integer, Unit> units = new TreeMap<>();
  private SimulatedNode node;
  private GroupCell group;
  private long downUntil;

  SimulatedProcessor(ProcessorWorld owner, String name) {
    this.owner = owner;
    this.world = owner.world;
    this.random = world.random();
    this.name = name;
    this.node = owner.any(world.nodes());
  }

  void crash() {
    units.clear();
  }

  void step(boolean faults) {
    if (world.elapsed() < downUntil) {
      return;
    }
    if (!owner.isReadable(node) || (faults && random.nextInt(15) == 0)) {
      node = owner.any(world.nodes());
    } else if (faults && random.nextInt(60) == 0) {
      stop();
    } else {
      switch (random.nextInt(3)) {
        case 0 -> renew(faults);
        case 1 -> poll(faults);
        default -> List.copyOf(units.keySet()).forEach(this::checkpoint);
      }
    }
  }

  /** Crashes, leaves, or pauses and later goes on with what it has in memory. */
  private void stop() {
    downUntil = world.elapsed() + random.nextInt(2_000_000);
    switch (random.nextInt(3)) {
      case 0 -> crash();
      case 1 ->
          owner.ask(
              node,
              batch -> {
                Members.leave(batch, GROUP, name);
                return this::crash;
              },
              () -> {});
      default -> world.count("paused");
    }
  }

  private void renew(boolean faults) {
    SimulatedNode at = node;
    owner.ask(
        at,
        batch -> {
          if (Groups.put(batch, GROUP, OPTIONS)) {
            return () -> {};
          }
          Members.Lease lease = Members.renew(batch, GROUP, name, units.keySet());
          return () -> {
            if (owner.isReadable(at)) {
              ProcessorWorld.group(at).ifPresent(view -> follow(view, lease, faults));
            }
          };
        },
        () -> {});
  }

  private void follow(Group view, Members.Lease lease, boolean faults) {
    if (group == null || !group.epoch().equals(view.epoch())) {
      units.clear();
      group = view.cell();
    }
    for (int number : lease.revoked()) {
      world.count("revoked");
      world.after(
          1,
          () -> {
            checkpoint(number);
            units.remove(number);
          });
    }
    units.keySet().retainAll(lease.held());
    for (int number : lease.partitions()) {
      Partition partition = view.partition(number);
      if (!units.containsKey(number) || !units.get(number).stored.equals(partition.latest().id())) {
        units.put(number, restore(partition, faults));
      }
      Unit unit = units.get(number);
      for (FailedEntry entry : partition.toReplay()) {
        if (unit.parked.remove(entry.ref()) != null) {
          unit.state.add(owner.event(entry.ref(), view.definition().filter()));
          world.count("replayed");
        }
      }
    }
  }

  private Unit restore(Partition partition, boolean faults) {
    boolean damaged = faults && partition.checkpoints().size() > 1 && random.nextInt(3) == 0;
    PartitionCheckpoint checkpoint = damaged ? partition.checkpoints().get(1) : partition.latest();
    world.count(damaged ? "fell back" : "restored");
    Unit unit = new Unit();
    unit.state = owner.state(checkpoint);
    unit.cursor = checkpoint.cursor();
    unit.stored = partition.latest().id();
    checkpoint.parked().forEach(one -> unit.parked.put(one.ref(), one));
    return unit;
  }

  private void poll(boolean faults) {
    if (units.isEmpty()) {
      return;
    }
    Map<Integer, VersionVector> cursors = new TreeMap<>();
    units.forEach((number, unit) -> cursors.put(number, unit.cursor));
    PartitionFeed feed =
        PartitionFeed.read(
            node.store(),
            node.store().index(),
            node.state(),
            cursors,
            PARTITIONS,
            group.definition().filter(),
            LostWrites.NONE,
            1 + random.nextInt(20),
            100_000);
    if (faults && !feed.entries().isEmpty() && random.nextInt(10) == 0) {
      waitAt(feed.entries().get(0));
      return;
    }
    for (Entry entry : feed.entries()) {
      Unit unit = units.get(Partitions.of(entry, PARTITIONS));
      if (faults && random.nextInt(10) == 0) {
        unit.parked.put(
            EntryRef.of(entry), FailedEntry.of(EntryRef.of(entry), 1, "failed", 0, true));
        world.count("parked");
      } else {
        unit.state.add(Event.of(entry));
      }
    }
    feed.cursors().forEach((number, cursor) -> units.get(number).cursor = cursor);
  }

  /** Reports a failure, which writes the partition's checkpoint again, and handles nothing. */
  private void waitAt(Entry entry) {
    String epoch = group.epoch().toString();
    SimulatedNode at = node;
    owner.ask(
        at,
        batch -> {
          new Progress(batch, at.store().index(), GROUP, epoch, name)
              .fail(EntryRef.of(entry), "failed");
          world.count("waited");
          return () -> {};
        },
        () -> {});
  }

  private void checkpoint(int number) {
    Unit unit = units.get(number);
    if (unit == null) {
      return;
    }
    Hash root = Hash.sha256(unit.state.toString().getBytes(StandardCharsets.UTF_8));
    owner.states.putIfAbsent(root, List.copyOf(unit.state));
    List<StateRef> states = List.of(new StateRef("events", 1, unit.state.size(), root));
    List<FailedEntry> parked = List.copyOf(unit.parked.values());
    VersionVector cursor = unit.cursor;
    String epoch = group.epoch().toString();
    SimulatedNode at = node;
    owner.ask(
        at,
        batch -> {
          Hash id =
              new Progress(batch, at.store().index(), GROUP, epoch, name)
                  .checkpoint(number, cursor, states, parked, 1)
                  .id();
          world.count("checkpoint");
          return () -> unit.stored = id;
        },
        () -> units.remove(number, unit));
  }
}
