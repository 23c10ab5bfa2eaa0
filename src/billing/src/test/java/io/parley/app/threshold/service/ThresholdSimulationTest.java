package io.parley.app.threshold.service;

import static io.parley.app.threshold.service.ThresholdNode.STREAM;
import static io.parley.app.threshold.service.ThresholdNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.Trials;
import io.parley.app.sink.Message;
import io.parley.app.view.Correction;
import io.parley.app.view.EventTime;
import io.parley.app.view.service.ViewNode;
import io.parley.local.LocalNetwork;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.internal.IdWindow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** I29: each crossing gets a notice, and only nodes that lack each other's notice write copies. */
class ThresholdSimulationTest {
  private static final long START = EventTime.micros(Instant.parse("2027-01-15T12:00:00Z"));
  private static final List<Integer> LEVELS = List.of(8, 20);

  private final Set<String> reached = new TreeSet<>();

  @Test
  void i29HoldsWithSplitsCrashesRebuildsExpiryAndErasure(TestInfo test) {
    Seeds seeds = Seeds.of(test, Trials.of(60));
    seeds.run(seed -> new World(seed).run());
    if (seeds.areFixed()) {
      assertEquals(Set.of("copy", "crash", "erased", "expired", "voided"), reached);
    }
  }

  private final class World {
    private final Random random;
    private final LocalNetwork network;
    private final List<ThresholdNode> nodes = new ArrayList<>();

    /** By period and key: the sum of all events, and of those that are not voided. */
    private final Map<String, Integer> gross = new TreeMap<>();

    private final Map<String, Integer> net = new TreeMap<>();
    private final Set<String> erased = new TreeSet<>();
    private final List<Runnable> voids = new ArrayList<>();
    private int day;

    World(long seed) {
      random = new Random(seed * 7919L);
      network = new LocalNetwork(START, seed);
      List.of("a", "b", "c").forEach(this::join);
      ThresholdNode first = nodes.get(0);
      rebuild();
      LEVELS.forEach(at -> first.put("at" + at, "{'value':'n','at':%d}".formatted(at)));
      if (seed % 2 == 0) {
        first.expire(STREAM);
      }
      network.settle();
    }

    private void join(String id) {
      ThresholdNode one = ThresholdNode.join(id, network, List.of());
      one.node.failing =
          changes -> changes.entries().stream().anyMatch(entry -> entry.stream().equals(STREAM));
      nodes.add(one);
      network.settle();
    }

    private void rebuild() {
      nodes
          .get(0)
          .node
          .define(
              VIEW,
              "{'streams':'**','time':'/t','period':'day','fields':{'f%d':'/f'},'values':{'n':{'sum':'/n'}}}"
                  .formatted(day));
      network.settle();
    }

    void run() {
      for (day = 0; day < 3; day++) {
        network.advanceTo(START + TimeUnit.DAYS.toMicros(day));
        rebuild();
        if (day == 2) {
          join("new");
        }
        for (int step = 0; step < 100; step++) {
          step(nodes.get(random.nextInt(nodes.size())));
        }
        network.split(List.of());
        for (int round = 0; round < 3; round++) {
          network.round();
          network.clean();
          nodes.forEach(ThresholdNode::advance);
          nodes.forEach(ThresholdNode::finishErasures);
        }
        check();
      }
    }

    private void step(ThresholdNode one) {
      String key = "k" + random.nextInt(6);
      switch (random.nextInt(25)) {
        case 0, 1 -> network.split(List.of(Set.of(one.node.local.id())));
        case 2 -> network.split(List.of());
        case 3, 4 -> crash(one);
        case 5 -> erase(one, key);
        case 6, 7 -> cancel();
        case 8, 9, 10, 11 -> network.round();
        case 12, 13, 14, 15, 16 -> one.advance();
        default -> append(one, key);
      }
    }

    private void crash(ThresholdNode one) {
      one.node.next =
          random.nextBoolean() ? ViewNode.Failure.BEFORE_COMMIT : ViewNode.Failure.AFTER_COMMIT;
      one.advance();
      if (one.node.next == ViewNode.Failure.NONE) {
        reached.add("crash");
      }
      one.node.next = ViewNode.Failure.NONE;
      network.round();
      one.restart();
    }

    private void erase(ThresholdNode one, String key) {
      if (erased.size() < day && erased.add(key)) {
        one.node.erase(key);
      }
    }

    private void cancel() {
      if (!voids.isEmpty()) {
        voids.remove(random.nextInt(voids.size())).run();
        reached.add("voided");
      }
    }

    private void append(ThresholdNode one, String key) {
      if (erased.contains(key)) {
        return;
      }
      String period = "2027-01-" + (15 + day - (random.nextInt(3) == 0 ? 1 : 0));
      int n = 1 + random.nextInt(9);
      Entry entry = one.node.append("use", key, null, "{'t':'%s','n':%d}".formatted(period, n));
      if (!period.equals("2027-01-14")) {
        String subject = period + " " + key;
        gross.merge(subject, n, Integer::sum);
        net.merge(subject, n, Integer::sum);
        voids.add(
            () -> {
              one.node.correct(Correction.of(entry, IdWindow.UNLIMITED), entry, null, null);
              net.merge(subject, -n, Integer::sum);
            });
      }
    }

    private Set<String> crossings(Map<String, Integer> totals) {
      Set<String> all = new TreeSet<>();
      totals.forEach(
          (subject, total) ->
              LEVELS.stream().filter(at -> total >= at).forEach(at -> all.add(subject + " " + at)));
      return all;
    }

    private boolean isErased(String notice) {
      return erased.contains(notice.split(" ", -1)[1]);
    }

    private void check() {
      Map<String, String> written = new TreeMap<>();
      nodes.forEach(one -> addWritten(one, written));
      crossings(net)
          .forEach(
              due -> assertTrue(isErased(due) || written.containsKey(due), due + " is missing"));
      Set<String> possible = crossings(gross);
      List<String> stored = nodes.stream().flatMap(one -> one.notices().stream()).toList();
      for (String notice : written.keySet()) {
        assertTrue(possible.contains(notice), notice + " was never due");
        if (stored.contains(notice)) {
          assertFalse(isErased(notice), notice + " has survived its erasure");
        } else {
          reached.add(isErased(notice) ? "erased" : "expired");
        }
      }
    }

    /** Adds the notices that a node has ever written, each with its id at a webhook. */
    private void addWritten(ThresholdNode one, Map<String, String> written) {
      Set<Hash> seen = new HashSet<>();
      for (Entry entry :
          one.node.history.stream().flatMap(commit -> commit.entries().stream()).toList()) {
        boolean isFirst = seen.add(entry.header().identity());
        if (entry.stream().equals(STREAM) && entry.origin().node().equals(one.node.local.id())) {
          String notice = ThresholdNode.describe(entry);
          assertTrue(isFirst, notice + " was written again");
          String id = new Message(entry, false).id();
          String other = written.put(notice, id);
          if (other != null) {
            assertEquals(other, id, notice);
            reached.add("copy");
          }
        }
      }
    }
  }
}
