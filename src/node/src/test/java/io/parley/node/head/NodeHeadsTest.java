package io.parley.node.head;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.gossip.Heads;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.head.Evidence;
import io.parley.head.Head;
import io.parley.head.HeadStore;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.head.SignedLog;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryHeadStore;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.merkle.MerkleTree;
import io.parley.node.config.Settings;
import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.admin.ClusterEvent;
import io.parley.persistence.head.JpaHeadStore;
import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.Reads;
import io.parley.replica.Replicas;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeHeadsTest {
  @TempDir Path folder;
  private final MemoryStore entries = new MemoryStore();
  private final LocalNetwork network = new LocalNetwork(Replicas.NOW, 1);
  private final LocalNode node = network.join("a", entries);
  private final Deque<Runnable> executor = new ArrayDeque<>();
  private final List<ClusterEvent> events = new ArrayList<>();

  private record Alone() implements Transport {
    @Override
    public void send(String to, Message message) {}

    @Override
    public void broadcast(PushMessage message) {}
  }

  private NodeHeads start(HeadStore store, String interval) {
    network.settle();
    Settings settings =
        Settings.read(
            name -> Optional.ofNullable(Map.of("parley.tlog.interval", interval).get(name)), "a");
    LogTiles tiles = new MemoryTiles(entries);
    NodeKeys keys = new NodeKeys("a", new byte[NodeKeys.SEED_BYTES]);
    Heads heads =
        new Heads(
            keys,
            store,
            tiles,
            node::state,
            node::status,
            network::time,
            new Alone(),
            new Random(1));
    return new NodeHeads(
        settings, heads, tiles, node::status, events::add, executor::add, Thread::new);
  }

  private void append() {
    node.write(batch -> batch.append("text/plain", new byte[1]));
  }

  /** Returns the unsigned entries afterwards. */
  private long tick(NodeHeads heads) {
    heads.tick();
    while (!executor.isEmpty()) {
      executor.remove().run();
    }
    return heads.unsigned(node.state());
  }

  @Test
  void itSignsOncePerIntervalUntilItStops() {
    NodeHeads heads = start(new MemoryHeadStore(), "3s");
    for (int unsigned : List.of(0, 1, 2, 0, 1, 2)) {
      append();
      assertEquals(unsigned, tick(heads));
    }
    heads.stop(Duration.ZERO);
    assertEquals(2, tick(heads));
  }

  @Test
  void listenersHearOnlyOfChanges() throws Exception {
    NodeHeads heads = start(new MemoryHeadStore(), "1s");
    List<Long> sizes = new ArrayList<>();
    AutoCloseable listening =
        heads.onChange(() -> sizes.add(heads.state().log(node.state().current()).size()));
    append();
    tick(heads);
    tick(heads);
    listening.close();
    append();
    tick(heads);
    assertEquals(List.of(1L), sizes);
  }

  @Test
  void aFullInboxAndAFailedTaskDoNotStopSigning() {
    NodeHeads heads = start(new MemoryHeadStore(), "1s");
    AtomicInteger ran = new AtomicInteger();
    heads.submit(
        same -> {
          throw new IllegalStateException("a bug");
        });
    for (int i = 0; i < 2 * NodeHeads.MAX_TASKS; i++) {
      heads.submit(same -> ran.incrementAndGet());
    }
    append();
    assertEquals(0, tick(heads));
    assertEquals(NodeHeads.MAX_TASKS - 1, ran.get());
  }

  @Test
  void whileTheDiskFailsNothingIsSignedAndTheStatusWarns() {
    try (Database database = Database.h2(folder)) {
      AtomicBoolean failing = new AtomicBoolean(true);
      Runnable force =
          () -> {
            if (failing.get()) {
              throw new IllegalStateException("I/O error");
            }
          };
      NodeHeads heads =
          start(
              new JpaHeadStore(
                  new Reads(database.factory()),
                  new LocalTransactions(database.factory()),
                  force,
                  new DatabaseHealth()),
              "1s");
      append();
      assertEquals(1, tick(heads));
      assertTrue(heads.isFailing());
      assertEquals(
          List.of("signing: receipts may be delayed. Cannot force the database to disk: I/O error"),
          heads.warnings(0));
      failing.set(false);
      assertEquals(0, tick(heads));
      // That tick may still report an earlier failure.
      tick(heads);
      assertEquals(List.of(), heads.warnings(0));
    }
  }

  private Evidence evidence(Evidence.Kind kind) {
    Head head = new Head(node.state().current(), 1, MerkleTree.emptyRoot(), List.of());
    return new Evidence(kind, "b", 0, List.of(head), 1, head.root(), List.of());
  }

  @Test
  void aHeadThatTheLogHasLostIsReportedOnceEvenAfterARestart() {
    HeadStore store = new MemoryHeadStore();
    store.save(
        List.of(
            new SignedLog(
                node.state().current(), evidence(Evidence.Kind.FORK).heads(), false, List.of())),
        true);
    NodeHeads heads = start(store, "1s");
    tick(heads);
    tick(heads);
    tick(start(store, "1s"));
    assertEquals(
        List.of(ClusterEvent.Kind.INCARNATION), events.stream().map(ClusterEvent::kind).toList());
    assertEquals(0, heads.contradictions());
    assertEquals(List.of(), heads.warnings(network.time()));
  }

  @Test
  void evidenceWarnsForAnHourOrAsLongAsItsFork() {
    long hour = TimeUnit.HOURS.toMicros(1);
    Evidence relay = evidence(Evidence.Kind.RELAY);
    EvidenceWatch watch = new EvidenceWatch(List.of(), events::add);
    watch.update(List.of(relay));
    assertTrue(watch.warning(hour - 1, origin -> false).orElseThrow().contains(relay.detail()));
    assertEquals(Optional.empty(), watch.warning(hour, origin -> false));

    Evidence fork = evidence(Evidence.Kind.FORK);
    watch.update(List.of(fork, relay));
    assertTrue(watch.warning(2 * hour, origin -> true).orElseThrow().contains(fork.detail()));
    assertEquals(Optional.empty(), watch.warning(0, origin -> false));
    assertEquals(2, watch.contradictions());
    assertEquals(
        List.of(ClusterEvent.Kind.FORK, ClusterEvent.Kind.FORK),
        events.stream().map(ClusterEvent::kind).toList());
  }
}
