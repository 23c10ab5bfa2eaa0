package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ClockStatus;
import io.parley.gossip.GossipStatistics;
import io.parley.gossip.GossipStatus;
import io.parley.hazelcast.TransportStatistics;
import io.parley.replica.Refusal;
import io.parley.replica.ReplicaState;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class MetricsTest {

  @Test
  void whatIsWatchedIsStillReadAfterGarbageWasCollected() {
    Metrics metrics = new Metrics();
    watch(metrics, 7);
    WeakReference<Object> garbage = new WeakReference<>(new Object());
    while (garbage.get() != null) {
      System.gc();
    }
    String scraped = metrics.registry().scrape();
    assertFalse(scraped.contains("NaN"), scraped);
    assertTrue(scraped.contains("parley_gossip_rounds_total 7.0"), scraped);
    assertTrue(scraped.contains("parley_messages_sent_total 7.0"), scraped);
  }

  @Test
  void aLossOfCommitsCountsAsANewIncarnation() {
    Metrics metrics = new Metrics();
    watch(metrics, 7);
    assertTrue(metrics.registry().scrape().contains("parley_gossip_incarnations_total 0.0"));
    metrics.watchLosses(() -> 1);
    assertTrue(metrics.registry().scrape().contains("parley_gossip_incarnations_total 1.0"));
  }

  @Test
  void messagesOfAnUnknownKindHaveTheirOwnReason() {
    Metrics metrics = new Metrics();
    watch(metrics, 7);
    String scraped = metrics.registry().scrape();
    assertTrue(
        scraped.contains("parley_gossip_refused_total{reason=\"unknown_kind\"} 7.0"), scraped);
  }

  @Test
  void aPauseOfGossipHasAGauge() {
    AtomicBoolean paused = new AtomicBoolean();
    Metrics metrics = new Metrics();
    metrics.watch(
        () -> new ReplicaState(new Origin("a", 1), new TreeMap<>()), () -> status(1, paused.get()));
    assertTrue(metrics.registry().scrape().contains("parley_gossip_paused 0.0"));
    paused.set(true);
    assertTrue(metrics.registry().scrape().contains("parley_gossip_paused 1.0"));
  }

  private static GossipStatus status(long count, boolean paused) {
    return new GossipStatus(
        false,
        new GossipStatistics(count, 0, 0, 0, 0, 0, 0, Map.of(Refusal.UNKNOWN_KIND, count)),
        List.of(),
        List.of(),
        Map.of(),
        Set.of(),
        new ClockStatus(count, false, OptionalLong.empty()),
        VersionVector.EMPTY,
        false,
        paused);
  }

  /** Registers suppliers that nothing else references, as a node does. */
  private static void watch(Metrics metrics, long seven) {
    metrics.watch(
        () -> new ReplicaState(new Origin("a", seven), new TreeMap<>()),
        () -> status(seven, false));
    metrics.watchTransport(() -> new TransportStatistics(seven, 0, 0, 0, Map.of(), 0, 0, Set.of()));
  }
}
