package io.parley.gossip;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.Seeds;
import io.parley.crdt.Origin;
import io.parley.gossip.ForkWorld.Node;
import io.parley.replica.CounterBaselines;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.OriginState;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.history.StartMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * After a fork is resolved, a map has exactly the values that no write has seen, on whichever side
 * they were written. The two sides use the same versions, which must not pass for each other.
 */
@NullMarked
class ElementForkSimulationTest {
  @Test
  void eachValueStaysUnlessAWriteHasSeenIt(TestInfo test) {
    Seeds.of(test, Seeds.inTier()).runInParallel(seed -> new Run(seed).simulate());
  }

  private static final class Run {
    private final ForkWorld world;
    private final Random random;
    private final int keys;

    /** By the name of their cells, the values that no write has replaced. Each is unique. */
    private final Map<String, Set<String>> expected = new TreeMap<>();

    private final List<String> steps = new ArrayList<>();

    Run(long seed) {
      world = new ForkWorld(seed, 4);
      random = world.random;
      keys = 1 + random.nextInt(6);
    }

    void simulate() {
      Node forked = world.nodes.get(0);
      Node keeper = world.nodes.get(1);
      Node third = world.nodes.get(3);
      boolean spread = random.nextBoolean();
      world.cleaning = random.nextBoolean();
      side("common", List.of(keeper, forked), world.nodes);
      Origin origin = forked.gossip.state().current();
      ForkDisk backup = forked.disk.copy();

      world.isolate(third);
      side("kept", List.of(keeper, forked), world.nodes.subList(0, 3));

      world.isolate(forked, spread ? third : forked);
      forked.restart(backup);
      forked.write(batch -> markLoneStart(forked, batch));
      List<Node> givenUp = spread ? List.of(forked, third) : List.of(forked);
      for (int restarts = random.nextInt(3); restarts > 0; restarts--) {
        side("given up", givenUp, givenUp);
        forked.restart(forked.disk);
      }
      side("given up", givenUp, givenUp);

      world.isolate();
      world.await("the new incarnation", () -> !forked.gossip.state().current().equals(origin));
      world.awaitFork(keeper);
      steps.add("forked:");
      change(List.of(keeper, forked));
      world.faulty = true;
      forked.resolve(new ForkResolver.Request(origin, keeper.id, false, Map.of()));
      if (spread) {
        third.resolve(new ForkResolver.Request(origin, forked.id, false, Map.of()));
      }
      world.faulty = false;
      world.awaitEqual(world.nodes);
      world.nodes.forEach(this::check);

      side("resolved", world.nodes, world.nodes);
      world.nodes.forEach(this::check);
    }

    /** Stored data can have such a mark, after which the origin writes in new lanes. */
    private static void markLoneStart(Node node, WriteBatch batch) {
      OriginState own = node.state().of(batch.current());
      CounterBaselines.mark(
          batch,
          new StartMark(
              0, batch.nextTimestamp() - 1, own.version(), own.log().size(), 0, 0, false));
    }

    /** The entry tells the sides apart, even if all their values are removed. */
    private void side(String label, List<Node> writers, List<Node> connected) {
      steps.add(label + ":");
      change(writers);
      world.nodes.get(0).write(batch -> batch.append("text/plain", label.getBytes(UTF_8)));
      change(writers);
      world.awaitEqual(connected);
      // Now and then the tombstones become old enough to be purged.
      for (int ticks = random.nextInt(4) == 0 ? 60 : 0; ticks > 0; ticks--) {
        world.tick();
      }
    }

    private void change(List<Node> writers) {
      for (int count = random.nextInt(6); count > 0; count--) {
        Node node = writers.get(random.nextInt(writers.size()));
        node.write(batch -> change(node, batch));
        if (random.nextBoolean()) {
          world.tick();
        }
      }
    }

    private void change(Node node, WriteBatch batch) {
      String name = ElementCell.nameOf("cart", "key" + random.nextInt(keys));
      List<String> read = new ArrayList<>(texts(batch.named(ElementCell.MAP, name)));
      if (random.nextInt(4) == 0) {
        read.removeIf(value -> random.nextBoolean());
      }
      Set<String> values = expected.computeIfAbsent(name, same -> new TreeSet<>());
      read.forEach(values::remove);
      Predicate<ElementCell> replaced = cell -> read.contains(text(cell));
      if (random.nextInt(3) == 0) {
        Elements.remove(batch, ElementCell.MAP, name, replaced);
        steps.add(node.id + " removes " + read);
      } else {
        String value = "v" + steps.size();
        Elements.put(batch, name, "text/plain", value.getBytes(UTF_8), 0, replaced);
        values.add(value);
        steps.add(node.id + " puts " + value + " over " + read);
      }
    }

    private void check(Node node) {
      expected.forEach(
          (name, values) ->
              assertEquals(
                  List.copyOf(values),
                  texts(node.disk.store.named(ElementCell.MAP, name)),
                  () -> node.id + " after " + steps));
    }

    private static List<String> texts(List<ElementCell> cells) {
      return cells.stream().filter(ElementCell::live).map(Run::text).sorted().toList();
    }

    private static String text(ElementCell cell) {
      return new String(cell.value(), UTF_8);
    }
  }
}
