package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.TEXT;
import static io.parley.client.testing.ClientContract.next;
import static io.parley.client.testing.ClientContract.refused;
import static io.parley.client.testing.ClientContract.texts;
import static io.parley.client.testing.ProcessorsContract.TOTALS;
import static io.parley.client.testing.ProcessorsContract.WAIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Absence;
import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.AtomicBatch;
import io.parley.client.CursorExpiredException;
import io.parley.client.CursorStore;
import io.parley.client.Entry;
import io.parley.client.EventLog;
import io.parley.client.LogConsumer;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.client.ProcessorBuilder;
import io.parley.client.Receipts;
import io.parley.client.Register;
import io.parley.client.RetentionLimits;
import io.parley.client.View;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What needs a clock that moves, or a log of its own that can be cut. */
class InMemoryRetentionTest {
  private static final RetentionLimits A_DAY = RetentionLimits.ofAge(Duration.ofDays(1));
  private static final Duration TWO_DAYS = Duration.ofDays(2);

  private final InMemoryCluster cluster = InMemoryCluster.start(3);
  private final Parley parley = cluster.client();
  private final EventLog stream = parley.stream("s");

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aViewsStatusFollowsWritesAndExpiryWithoutAQuery() {
    parley.view("v").define("{\"streams\":[\"s\"]}");
    parley.retention("s").keep(A_DAY);
    stream.append("a", TEXT);
    View elsewhere = cluster.client("n3").view("v");
    assertEquals(1, elsewhere.status().orElseThrow().entries());
    cluster.advance(TWO_DAYS);
    assertEquals(0, elsewhere.status().orElseThrow().entries());
    assertEquals(List.of(), elsewhere.allowPartial().totals().toList());
  }

  private List<Appended> append(String node, int count) {
    AtomicBatch batch = cluster.client(node).batch();
    for (int i = 0; i < count; i++) {
      batch.append(stream, "old", TEXT, AppendOptions.DEFAULT.withKey("k"));
    }
    return batch.commit().entries();
  }

  private long kept(String node) {
    return cluster.client(node).listStreams("s").get(0).entries();
  }

  private ProcessorBuilder processor(String group) {
    return parley.processor(group).streams("s").partitions(2).maxTries(1).states(TOTALS);
  }

  @Test
  void entriesExpireByAgeOnceEveryPeerHasThem() {
    parley.retention("s").keep(A_DAY);
    append("n1", 2);
    cluster.advance(Duration.ofHours(23));
    assertEquals(2, kept("n2"));
    append("n1", 1);
    cluster.split("n3");
    append("n1", 4);
    cluster.advance(TWO_DAYS);
    // A peer that has left may have lost its database, so it holds the earlier entries too.
    assertEquals(7, kept("n1"));
    assertEquals(
        List.of("peer n3"),
        parley.retention("s").policy().heldBy().stream()
            .map(hold -> hold.kind() + " " + hold.name())
            .toList());
    cluster.heal();
    cluster.nodes().forEach(node -> assertEquals(0, kept(node), node));
    assertEquals(List.of(), parley.retention("s").policy().heldBy());
  }

  @Test
  void aLimitHoldsWhenAWriteReturnsInAClusterOfAnySize() {
    for (int size : new int[] {1, 8}) {
      try (InMemoryCluster sized = InMemoryCluster.start(size)) {
        sized.client().retention("s").keep(RetentionLimits.ofEntries(2));
        for (int i = 1; i <= 5; i++) {
          sized.client().stream("s").append("x", TEXT);
          assertEquals(Math.min(i, 2), sized.client("n" + size).listStreams().get(0).entries());
        }
      }
    }
  }

  @Test
  void aConsumerBelowTheCutFailsOrContinuesThere() throws InterruptedException {
    parley.retention("s").keep(A_DAY);
    List<Appended> ids = append("n1", 300);
    String cursor = stream.read("", 1).next();
    cluster.advance(Duration.ofDays(60));
    Appended fresh = stream.append("new", TEXT);

    String first = assertThrows(CursorExpiredException.class, () -> stream.read(cursor, 1)).first();
    assertThrows(CursorExpiredException.class, () -> stream.lag(cursor));
    assertEquals(ids.get(256), stream.read(first, 1).entries().get(0).id());
    assertEquals(Optional.empty(), stream.entry(ids.get(255)));
    assertFalse(stream.entry(ids.get(256)).orElseThrow().hasPayload());
    assertEquals("new", stream.entry(fresh).orElseThrow().as(TEXT));
    Receipts receipts = parley.receipts();
    assertEquals(fresh, receipts.fetch(fresh).verify(receipts.suggestedPolicy()).id());
    refused("expired", () -> receipts.fetch(ids.get(0)));

    CursorStore cursors = CursorStore.inMemory();
    cursors.advance(cursor, () -> {});
    BlockingQueue<Entry> got = new LinkedBlockingQueue<>();
    try (LogConsumer consumer = stream.consumer(cursors, got::addAll)) {
      assertThrows(CursorExpiredException.class, consumer::run);
      assertEquals(cursor, cursors.load());
      assertEquals(stream.lag(first).entries(), consumer.skipExpired().lag().entries());
      new Thread(consumer).start();
      assertEquals(fresh, next(got).id());
    }
  }

  @Test
  void aNewReaderPagesThroughCutLogsAlsoAtANodeThatMissedThem() {
    parley.retention("s").hardLimit(A_DAY);
    cluster.split("n3");
    append("n1", 257);
    append("n2", 257);
    cluster.advance(TWO_DAYS);
    stream.append("new", TEXT);
    cluster.heal();
    for (String node : cluster.nodes()) {
      EventLog log = cluster.client(node).log();
      assertEquals(
          List.of("new"), texts(log.read(log.read(log.read("", 1).next(), 1).next(), 1)), node);
      assertEquals(parley.replica().stateDigest(), cluster.client(node).replica().stateDigest());
    }
  }

  @Test
  void aLargeErasureIsCompleteWhenItReturns() {
    append("n1", 600);
    append("n2", 600);
    assertTrue(parley.erasures().eraseKey("k", "asked").more());
    cluster.nodes().forEach(node -> assertEquals(0, kept(node), node));
  }

  @Test
  void aProcessorSkipsErasedEntriesUnlessItAsksForThem() {
    parley.erasures().erase(append("n1", 3).get(1), "asked");
    try (Processor plain = processor("plain").start(ProcessorsContract::count);
        Processor all =
            processor("all")
                .includeAbsent()
                .start(
                    (entry, partition) ->
                        partition
                            .state(TOTALS)
                            .merge(
                                entry.absence().flatMap(Absence::reason).orElse("kept"),
                                1L,
                                Long::sum))) {
      plain.awaitCaughtUp(WAIT);
      all.awaitCaughtUp(WAIT);
    }
    assertEquals(Map.of("k", 2L), parley.group("plain").read(TOTALS));
    assertEquals(List.of(), parley.group("plain").parked());
    assertEquals(0, parley.group("plain").lag().entries());
    assertEquals(Map.of("kept", 2L, "asked", 1L), parley.group("all").read(TOTALS));
  }

  @Test
  void aReplayUnparksEntriesThatWereErasedOrCut() {
    stream.append("no key", TEXT);
    append("n1", 256);
    cluster.advance(TWO_DAYS);
    Appended erased = stream.append("no key", TEXT);
    try (Processor processor = processor("g").start(ProcessorsContract::count)) {
      processor.awaitCaughtUp(WAIT);
      parley.erasures().erase(erased, "asked");
      parley.retention("s").confirmed().hardLimit(A_DAY);
      assertEquals(2, parley.group("g").parked().size());
      parley.group("g").replayAll();
      processor.awaitCaughtUp(WAIT);
    }
    assertEquals(List.of(), parley.group("g").parked());
  }

  @Test
  void aProcessorThatAHardLimitOvertookMayContinueAtTheCut() {
    parley.retention("s").hardLimit(A_DAY);
    for (int round = 0; round < 2; round++) {
      append("n1", 300);
      cluster.advance(TWO_DAYS);
      append("n1", 1);
      try (Processor processor = processor("g").skipExpired().start(ProcessorsContract::count)) {
        processor.awaitCaughtUp(WAIT);
      }
    }
    assertEquals(Map.of("k", 2L), parley.group("g").read(TOTALS));
    assertEquals(List.of(), parley.group("g").parked());
  }

  @Test
  void deletedValuesStayDeletedAfterTheirTombstonesGo() {
    parley.counter("c").add(100);
    parley.maximum("m").raise(100);
    parley.register("r", TEXT).expiringAfter(Duration.ofHours(1)).put("x");
    cluster.split();
    parley.counter("c").reset();
    cluster.client("n2").counter("c").reset();
    parley.maximum("m").reset();
    cluster.advance(TWO_DAYS);
    cluster.heal();
    cluster.advance(TWO_DAYS);
    Parley third = cluster.client("n3");
    assertEquals(Optional.empty(), third.register("r", TEXT).get());
    assertEquals(1, third.maximum("m").raise(1));
    parley.counter("c").add(1);
    assertEquals(BigInteger.ONE, third.counter("c").value());
  }

  @Test
  void aWatchSeesAnExpiryWithoutAnotherCall() throws InterruptedException {
    Register<String> register = parley.register("r", TEXT);
    register.put("x");
    BlockingQueue<Boolean> present = new LinkedBlockingQueue<>();
    register.watch(value -> present.add(value.isPresent()));
    assertTrue(next(present));
    register.expiringAfter(Duration.ofMillis(100)).put("y");
    // On a slow machine it expires before it is reported.
    if (next(present)) {
      assertFalse(next(present));
    }
  }
}
