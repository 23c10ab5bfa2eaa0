package io.parley.node.erasure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.Trials;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.NodeReport;
import io.parley.gossip.Peer;
import io.parley.gossip.PeerClock;
import io.parley.merkle.Hash;
import io.parley.persistence.wipe.Marks;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * Trackers whose reports are lost, doubled and late, whose nodes crash at any write, and one of
 * which may not report. No erasure counts as finished while any node has a copy.
 */
class ErasureSimulationTest {
  private record Flight(Node from, Node to, NodeReport report) {}

  private final List<ErasureCell> written = new ArrayList<>();
  private final List<Flight> flights = new ArrayList<>();
  private List<Node> nodes = List.of();
  private Random random = new Random(0);
  private boolean faulty;
  private long now = 1_000_000;

  private final class Node implements Marks {
    final String id;
    final Set<ErasureCell> known = new HashSet<>();
    final Set<ErasureCell> dropped = new HashSet<>();
    final Set<ErasureCell> rewritten = new HashSet<>();
    final Set<ErasureCell> wiped = new HashSet<>();
    final Map<String, Long> marks = new HashMap<>();
    final Map<Node, NodeReport> heard = new HashMap<>();
    boolean silent;
    ErasureTracker tracker;

    Node(String id) {
      this.id = id;
      start();
    }

    void start() {
      heard.clear();
      tracker =
          new ErasureTracker(
              id,
              List.of(
                  ErasureStep.until(ErasureStep.Stage.LOG, "entries", "", dropped::contains),
                  ErasureStep.pass(ErasureStep.Stage.DATABASE, "responses", "", this::rewrite),
                  new ScriptStep(this)),
              this,
              Duration.ofMinutes(1));
    }

    BooleanSupplier rewrite() {
      Set<ErasureCell> due = Set.copyOf(dropped);
      return () -> {
        boolean ends = random.nextInt(3) == 0;
        if (ends) {
          rewritten.addAll(due);
        }
        return ends;
      };
    }

    void runScript() {
      wiped.addAll(rewritten);
      marks.put("script/done", get("script/due"));
    }

    @Override
    public long get(String name) {
      return marks.getOrDefault(name, 0L);
    }

    @Override
    public void put(String name, long mark) {
      mayFail();
      marks.put(name, mark);
      mayFail();
    }

    void mayFail() {
      if (faulty && random.nextInt(10) == 0) {
        throw new StoreException("the commit failed", null);
      }
    }

    ErasureStatus tick() {
      ErasureLedger ledger = new ErasureLedger(known);
      List<Node> others = nodes.stream().filter(one -> !one.equals(this)).toList();
      ErasureStatus status = tracker.tick(ledger, others.stream().map(this::peer).toList(), now);
      for (int i = 0; i < ledger.size() - status.unfinished(); i++) {
        for (Node node : nodes) {
          assertTrue(node.wiped.contains(ledger.get(i)), node.id + " has a copy, unknown to " + id);
        }
      }
      assertEquals(status.unfinished() == 0, status.heldBy().isEmpty());
      NodeReport report =
          new NodeReport("", 0, "", 0, 0, Hash.sha256(), 0, 2, silent ? null : tracker.report());
      others.forEach(to -> flights.add(new Flight(this, to, report)));
      return status;
    }

    Peer peer(Node other) {
      return new Peer(
          other.id,
          "",
          heard.containsKey(other) ? Peer.State.LIVE : Peer.State.STALE,
          true,
          true,
          0,
          0,
          VersionVector.EMPTY,
          new PeerClock(OptionalLong.empty(), true, OptionalLong.empty()),
          Optional.ofNullable(heard.get(other)));
    }
  }

  private void begin(long seed) {
    random = new Random(seed);
    nodes = Stream.of("a", "b", "c").map(Node::new).toList();
  }

  private void erase(Node node, long timestamp) {
    Stamp stamp = new Stamp(new Origin(node.id, 1), written.size() + 1L, timestamp);
    ErasureCell erasure =
        new ErasureCell(stamp, "asked", null, Hash.sha256(), null, List.of(), null);
    written.add(erasure);
    node.known.add(erasure);
  }

  private void act(Node node) {
    now += 1000;
    switch (random.nextInt(40)) {
      case 0 -> erase(node, random.nextInt(4) == 0 ? now / 2 : now);
      case 1 -> node.start();
      case 2, 3, 4, 5 -> node.known.addAll(nodes.get(random.nextInt(3)).known);
      case 6, 7, 8, 9 -> node.dropped.addAll(node.known);
      case 10, 11, 12 -> node.runScript();
      default -> {
        try {
          node.tick();
        } catch (StoreException e) {
          if (random.nextBoolean()) {
            node.start();
          }
        }
      }
    }
    for (int i = 0; i < 2 && !flights.isEmpty(); i++) {
      int which = random.nextInt(flights.size());
      Flight flight = random.nextInt(5) == 0 ? flights.get(which) : flights.remove(which);
      if (random.nextInt(5) > 0) {
        flight.to().heard.put(flight.from(), flight.report());
      }
    }
  }

  private void settle() {
    faulty = false;
    for (int i = 0; i < 80; i++) {
      for (Node node : nodes) {
        node.known.addAll(written);
        node.dropped.addAll(written);
        node.runScript();
        node.tick();
        flights.forEach(flight -> flight.to().heard.put(flight.from(), flight.report()));
        flights.clear();
      }
    }
  }

  @Test
  void anErasureIsFinishedWhenNoNodeHasACopy(TestInfo test) {
    Seeds.of(test, Trials.of(300)).run(seed -> new ErasureSimulationTest().simulate(seed));
  }

  /** Changes the fields, so each seed needs its own instance. */
  private void simulate(long seed) {
    begin(seed);
    faulty = true;
    nodes.get(2).silent = seed % 4 == 0;
    for (int i = 0; i < 1000; i++) {
      act(nodes.get(random.nextInt(3)));
    }
    nodes.get(2).silent = false;
    settle();
    nodes.forEach(node -> assertTrue(node.tick().finished()));
  }

  @Test
  void aPeerThatDoesNotReportHoldsItUpUntilItIsOverdue() {
    begin(1);
    Node node = nodes.get(0);
    nodes.get(2).silent = true;
    erase(node, now);
    settle();
    ErasureStatus status = node.tick();
    assertEquals(
        List.of("c unreported"),
        status.heldBy().stream().map(hold -> hold.node() + " " + hold.kind()).toList());
    assertFalse(status.overdue());
    now += 61_000_000;
    assertTrue(node.tick().overdue());
    nodes.get(2).silent = false;
    settle();
    node.start();
    assertTrue(node.tick().finished(), "although no peer has reported since the start");
  }
}
