package io.parley.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.Trials;
import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * Two peers and a site that only files reach. All write, erase, cut and purge during exports and
 * imports, and importing nodes crash between steps.
 */
class ExportSimulationTest {
  private static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final Map<String, Boolean> registers = new TreeMap<>();
  private final Set<String> erased = new TreeSet<>();
  private Site.World world;
  private Random random;
  private int keys;
  private long entries;
  private long counted;

  @Test
  void filesAloneMakeSitesConverge(TestInfo test) {
    Seeds.of(test, Trials.of(6)).run(seed -> new ExportSimulationTest().simulate(seed));
  }

  @Test
  void aBackupFollowsCutsPurgesAndErasures(TestInfo test) {
    Seeds.of(test, Trials.of(4)).run(seed -> new ExportSimulationTest().backUp(seed));
  }

  private void backUp(long seed) {
    world = new Site.World(seed);
    random = world.random;
    Site a = world.site("a");
    Site b = world.site("b");
    Site c = world.site("c");
    world.connect(a, b);
    world.connect(a, c);
    world.connect(b, c);
    if (seed % 2 == 0) {
      a.keep(100, 0);
    }
    a.beforeStep =
        () -> {
          if (random.nextInt(4) == 0) {
            work();
          }
        };
    MemoryBackup backup = new MemoryBackup();
    for (int i = 0; i < 5; i++) {
      IntStream.range(0, random.nextInt(80)).forEach(step -> work());
      backup.add(a);
    }
    MemoryStore store = new MemoryStore();
    backup.restore(store, random);
    // An interrupted restore begins again.
    backup.restore(store, random);
    store.all(ErasureCell.KIND).forEach(one -> assertEquals(List.of(), store.erasable(one, 1)));
  }

  /** Changes the fields, so each seed needs its own instance. */
  private void simulate(long seed) {
    world = new Site.World(seed);
    random = world.random;
    Site a = world.site("a");
    Site b = world.site("b");
    Site far = world.site("far");
    world.connect(a, b);
    boolean expires = seed % 2 == 0;
    if (expires) {
      far.keep(100, 0);
    }
    for (int i = 0; i < 8; i++) {
      IntStream.range(0, 12).forEach(step -> work());
      Site near = random.nextBoolean() ? a : b;
      if (random.nextBoolean()) {
        carry(far, near);
      } else {
        carry(near, far);
      }
    }
    for (int i = 0; i < 4; i++) {
      world.run(8);
      a.merge(far.export(), true);
      b.merge(far.export(), true);
      world.run(8);
      far.merge(a.export(), true);
    }
    for (Site site : world.sites) {
      assertEquals(a.digest(), site.digest(), site.id);
      assertEquals(Map.of(), site.gossip.forks());
      assertEquals(List.of(), site.heads().evidence());
      assertEquals(entries, site.replica().state().entries());
      assertEquals(0, site.absent(Absence.Cause.LOST));
      site.turn(
          batch ->
              assertEquals(Long.toString(counted), String.valueOf(batch.counter("c").value())));
      registers.forEach(
          (name, live) -> assertEquals(live, site.has(name), name + " at " + site.id));
      Set<String> left =
          site.entries().stream()
              .filter(Entry::hasBody)
              .map(entry -> entry.attributes().key())
              .collect(Collectors.toSet());
      assertTrue(Collections.disjoint(left, erased));
      assertTrue(expires || left.size() == keys - erased.size());
    }
  }

  private void work() {
    Site site = world.sites.get(random.nextInt(3));
    world.elapsed += 10_000;
    switch (random.nextInt(6)) {
      case 0 -> {
        int count = 10 * (1 + random.nextInt(12));
        site.append(count, "k" + keys++);
        entries += count;
      }
      case 1 -> {
        String name = "r" + registers.size();
        site.put(name, "1");
        registers.put(name, true);
      }
      case 2 -> {
        String name = "r" + random.nextInt(registers.size() + 1);
        if (site.has(name)) {
          site.turn(batch -> batch.delete(name));
          registers.put(name, false);
        }
      }
      case 3 -> {
        site.turn(batch -> batch.increment("c", 1));
        counted++;
      }
      case 4 -> {
        int key = random.nextInt(2 * keys + 1);
        if (key < keys) {
          site.erase("k" + key);
          erased.add("k" + key);
        }
      }
      default -> world.run(2);
    }
  }

  private void carry(Site from, Site to) {
    from.beforeStep =
        () -> {
          if (random.nextInt(4) == 0) {
            work();
          }
        };
    byte[] file =
        from.export(
            random.nextBoolean() ? to.version() : VersionVector.EMPTY,
            2000 + random.nextInt(30_000));
    from.beforeStep = () -> {};
    to.beforeStep =
        () -> {
          to.replica()
              .state()
              .origins()
              .values()
              .forEach(
                  one ->
                      assertTrue(
                          one.log().size() % 10 == 0 || one.pruning().firstSequence() > 0, "I13"));
          if (random.nextInt(15) == 0) {
            throw new Crash();
          }
          if (random.nextInt(3) == 0) {
            work();
          }
        };
    for (int attempts = 1 + random.nextInt(3); attempts > 0; attempts--) {
      try {
        to.merge(file, true);
      } catch (Crash e) {
        to.restart();
      }
    }
    to.beforeStep = () -> {};
    to.merge(file, true);
  }
}
