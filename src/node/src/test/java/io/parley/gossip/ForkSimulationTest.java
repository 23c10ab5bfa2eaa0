package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.parley.Seeds;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ForkResolver.Request;
import io.parley.gossip.ForkWorld.Node;
import io.parley.local.MemoryStore;
import io.parley.node.state.CursorExpiredException;
import io.parley.replica.Counters;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.MaxCell;
import io.parley.replica.MemberCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.WriteBatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * After a resolution, every acknowledged write of both sides is on every node, once. A consumer
 * gets each entry, and twice only after an error.
 */
class ForkSimulationTest {
  private final List<String> entries = new ArrayList<>();
  private final Map<String, Long> counters = new TreeMap<>();
  private final Map<String, Optional<String>> registers = new TreeMap<>();
  private final Map<String, Long> maxima = new TreeMap<>();
  private ForkWorld world;
  private long serial;

  @Test
  void bothSidesSurviveLostMessagesAndCrashes(TestInfo test) {
    Seeds.of(test, Seeds.inTier()).run(seed -> new ForkSimulationTest().simulate(seed));
  }

  /** Changes the fields, so each seed needs its own instance. */
  private void simulate(long seed) {
    world = new ForkWorld(seed, 4);
    Random random = world.random;
    Node forked = world.nodes.get(0);
    Node keeper = world.nodes.get(1);
    Node third = world.nodes.get(3);
    boolean spread = random.nextBoolean();
    write(keeper, 10);
    world.awaitEqual(world.nodes);
    write(forked, 1 + random.nextInt(seed % 10 == 0 ? 1500 : 30));
    world.awaitEqual(world.nodes);
    Origin origin = forked.gossip.state().current();
    ForkDisk backup = forked.disk.copy();

    world.isolate(third);
    writeSide(forked, 1 + random.nextInt(60));
    write(keeper, 3);
    world.awaitEqual(world.nodes.subList(0, 3));
    Consumer ofKept = new Consumer();
    ofKept.readAt(keeper);
    world.isolate(forked, spread ? third : forked);
    forked.restart(backup);
    for (int restarts = random.nextInt(4); restarts > 0; restarts--) {
      write(forked, random.nextInt(10));
      forked.restart(forked.disk);
    }
    // Some sides need several commits to be written again.
    writeSide(forked, seed % 50 == 1 ? 12_000 : 1 + random.nextInt(60));
    world.awaitEqual(spread ? List.of(forked, third) : world.nodes.subList(1, 4));
    Consumer ofGivenUp = new Consumer();
    Consumer changing = new Consumer();
    ofGivenUp.readAt(spread ? third : forked);
    changing.readAt(forked);
    write(keeper, 3);
    world.isolate();
    world.await("the new incarnation", () -> !forked.gossip.state().current().equals(origin));
    write(forked, 3);
    world.awaitFork(keeper);
    changing.readAt(keeper);

    world.faulty = true;
    Request request = new Request(origin, keeper.id, false, Map.of());
    ForkResolution done = forked.resolve(request);
    if (spread) {
      ofGivenUp.readAt(third);
      assertEquals(0, third.resolve(new Request(origin, forked.id, false, Map.of())).entries());
    }
    world.faulty = false;
    world.awaitEqual(world.nodes);
    assertEquals(done, forked.resolve(request));
    world.nodes.forEach(this::check);
    for (Consumer consumer : List.of(ofKept, ofGivenUp, changing)) {
      consumer.check(world.nodes.get(random.nextInt(4)));
    }
  }

  /** Without an entry, one side could pass for the beginning of the other. */
  private void writeSide(Node node, int count) {
    write(node, count / 2);
    node.write(this::append);
    write(node, count / 2);
  }

  /** Continues where an error says, and so may get entries twice from then on. */
  private final class Consumer {
    private final List<String> read = new ArrayList<>();
    private VersionVector cursor = VersionVector.EMPTY;
    private boolean warned;

    void readAt(Node node) {
      for (boolean more = true; more; ) {
        try {
          Feed page = node.feed().read(cursor, EntryFilter.ALL, 7 + entries.size() / 10);
          page.entries().forEach(entry -> read.add(text(entry.payload())));
          cursor = page.next();
          more = page.more() && !page.behind();
        } catch (CursorExpiredException e) {
          warned = true;
          cursor = e.first();
        }
      }
    }

    void check(Node node) {
      readAt(node);
      assertIterableEquals(
          entries.stream().sorted().toList(),
          (warned ? read.stream().distinct() : read.stream()).sorted().toList());
    }
  }

  private void write(Node node, int count) {
    for (int i = 0; i < count; i++) {
      node.write(this::writeOne);
    }
  }

  private void append(WriteBatch batch) {
    String text = "entry " + entries.size();
    batch.append("text/plain", text.getBytes(StandardCharsets.UTF_8));
    entries.add(text);
    counters.merge(Counters.ACTIVITY, 1L, Long::sum);
  }

  private void writeOne(WriteBatch batch) {
    String name = "name" + world.random.nextInt(4);
    long number = 1L + world.random.nextInt(1000);
    switch (world.random.nextInt(12)) {
      case 0, 1 -> {
        batch.increment(name, number);
        counters.merge(name, number, Long::sum);
      }
      case 2 -> {
        batch.decrement(name, number);
        counters.merge(name, -number, Long::sum);
      }
      case 3 -> {
        batch.put(name, "text/plain", Long.toString(number).getBytes(StandardCharsets.UTF_8));
        registers.put(name, Optional.of(Long.toString(number)));
      }
      case 4 -> {
        batch.delete(name);
        registers.put(name, Optional.empty());
      }
      case 5 -> {
        batch.write(stamp -> new MaxCell(stamp, name, number));
        maxima.merge(name, number, Math::max);
      }
      case 6 -> {
        batch.removal();
        counters.merge(Counters.ACTIVITY, -1L, Long::sum);
      }
      case 7 ->
          batch.write(stamp -> new MemberCell(stamp, "group", name, ++serial, 1, false, List.of()));
      default -> append(batch);
    }
  }

  private void check(Node node) {
    assertIterableEquals(
        entries.stream().sorted().toList(),
        node.entries().stream().map(entry -> text(entry.payload())).sorted().toList());
    counters.forEach((name, value) -> assertEquals(value, node.counter(name), "counter " + name));
    MemoryStore store = node.disk.store;
    registers.forEach(
        (name, value) ->
            assertEquals(
                value,
                store
                    .only(RegisterCell.KIND, name)
                    .map(RegisterCell::value)
                    .map(ForkSimulationTest::text),
                "register " + name));
    maxima.forEach(
        (name, value) ->
            assertEquals(
                value, store.only(MaxCell.KIND, name).orElseThrow().value(), "maximum " + name));
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
