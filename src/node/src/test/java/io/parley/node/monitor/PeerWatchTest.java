package io.parley.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.NodeReport;
import io.parley.gossip.Peer;
import io.parley.gossip.PeerClock;
import io.parley.merkle.Frontier;
import io.parley.merkle.SetHash;
import io.parley.node.monitor.NodeView.Lag;
import io.parley.replica.Digest;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Usage;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeerWatchTest {
  private static final Origin N1 = new Origin("n1", 1);
  private static final Origin N2 = new Origin("n2", 1);
  private static final long STARTED = 100;
  private static final PeerClock CLOCK =
      new PeerClock(OptionalLong.of(0), true, OptionalLong.empty());

  private final PeerWatch watch = new PeerWatch();

  private static VersionVector version(long version) {
    return VersionVector.of(Map.of(N1, version));
  }

  private NodeView look(
      long second, long here, Peer.State state, boolean member, VersionVector known) {
    Peer peer = new Peer("n2", "", state, member, true, 1, 1, known, CLOCK, Optional.empty());
    return watch.look(TimeUnit.SECONDS.toMicros(second), state(N1, here, 1), List.of(peer)).get(0);
  }

  private NodeView live(long second, long here, VersionVector known) {
    return look(second, here, Peer.State.LIVE, true, known);
  }

  private static ReplicaState state(Origin origin, long version, long timestamp) {
    return new ReplicaState(
        N1,
        Map.of(
            origin,
            new OriginState(
                origin, version, timestamp, Frontier.empty(), SetHash.empty(), Usage.NONE)));
  }

  private static Peer reporting(String node, long versionOfN2) {
    return reporting(node, versionOfN2, 2 * STARTED);
  }

  private static Peer reporting(String node, long versionOfN2, long heard) {
    NodeReport report = new NodeReport("1", STARTED, "", 0, 0, Digest.EMPTY.stateDigest());
    VersionVector known = VersionVector.of(Map.of(N2, versionOfN2));
    return new Peer(
        node, "", Peer.State.LIVE, true, true, 1, heard, known, CLOCK, Optional.of(report));
  }

  @Test
  void aPeerHasTheWritesThatItPushedAfterItsDigest() {
    List<NodeView> views =
        watch.look(1, state(N2, 9, STARTED + 1), List.of(reporting("n2", 5), reporting("n3", 5)));
    assertEquals(9, views.get(0).known().get(N2));
    assertEquals(Lag.NONE, views.get(0).lag());
    assertEquals(4, views.get(1).lag().versions());
  }

  @Test
  void aPeerHasItsWritesThatOnlyAThirdNodeHasReported() {
    List<NodeView> views =
        watch.look(1, state(N2, 9, STARTED + 1), List.of(reporting("n2", 5), reporting("n3", 12)));
    assertEquals(12, views.get(0).known().get(N2));
  }

  @Test
  void aPeerThatStartedWithItsClockAheadHasItsOwnWrites() {
    List<Peer> peers = List.of(reporting("n2", 5, STARTED - 2));
    assertEquals(9, watch.look(1, state(N2, 9, STARTED - 1), peers).get(0).known().get(N2));
  }

  @Test
  void aPeerRestoredFromABackupLagsBehindItsEarlierWrites() {
    NodeView view = watch.look(1, state(N2, 9, STARTED - 1), List.of(reporting("n2", 5))).get(0);
    assertEquals(5, view.known().get(N2));
    assertEquals(4, view.lag().versions());
  }

  @Test
  void aPeerIsJudgedByWhatWasHereWhenItSaidWhatItHas() {
    VersionVector all = version(5);
    assertEquals(Lag.NONE, live(1, 5, all).lag());
    assertEquals(Lag.NONE, live(100, 9, all).lag(), "it has said nothing since");
    assertEquals(new Lag(4, Duration.ofSeconds(100)), live(101, 9, version(5)).lag());
    assertEquals(Lag.NONE, live(102, 9, version(9)).lag());
  }

  @Test
  void thisNodeLacksWhatALivePeerHas() {
    live(1, 5, version(8));
    assertEquals(new Lag(3, Duration.ZERO), watch.own(TimeUnit.SECONDS.toMicros(1)));
    live(4, 7, version(8));
    assertEquals(new Lag(1, Duration.ofSeconds(3)), watch.own(TimeUnit.SECONDS.toMicros(4)));
    live(5, 8, version(8));
    assertEquals(Lag.NONE, watch.own(TimeUnit.SECONDS.toMicros(5)));
  }

  @Test
  void aMemberIsSilentAfterAWhileAndOneThatLeftIsGoneAtOnce() {
    VersionVector known = version(1);
    assertEquals(Presence.LIVE, live(1, 1, known).presence());
    assertEquals(Presence.LIVE, look(2, 1, Peer.State.STALE, true, known).presence());
    assertEquals(Presence.LIVE, live(3, 1, known).presence());
    assertEquals(Presence.LIVE, look(4, 1, Peer.State.STALE, true, known).presence());
    assertEquals(Presence.SILENT, look(14, 1, Peer.State.STALE, true, known).presence());
    assertEquals(Presence.GONE, look(15, 1, Peer.State.STALE, false, known).presence());
    NodeView removed = look(16, 9, Peer.State.REMOVED, true, known);
    assertEquals(Presence.REMOVED, removed.presence());
    assertEquals(Lag.NONE, removed.lag());
  }

  @Test
  void aPeersPauseIsNamedWhileThatPeerResponds() {
    List<Warning> warnings = pauses(Peer.State.LIVE);
    assertEquals(List.of("peer-paused"), warnings.stream().map(Warning::code).toList());
    assertTrue(warnings.get(0).message().contains("paused at n3"));
    assertEquals(List.of(), pauses(Peer.State.STALE));
  }

  @Test
  void aRemovedPeerIsAWarningOnlyWhileItRuns() {
    List<Warning> warnings =
        RemovedMembers.warnings(
            List.of(reporting("n2", 1), removed("n3", true), removed("n4", false)));
    assertEquals(List.of("peer-removed-running"), warnings.stream().map(Warning::code).toList());
    assertTrue(warnings.get(0).message().contains("n3 was removed"));
  }

  private static Peer removed(String node, boolean member) {
    return new Peer(
        node, "", Peer.State.REMOVED, member, false, -1, 0, version(1), CLOCK, Optional.empty());
  }

  private static List<Warning> pauses(Peer.State state) {
    NodeReport report =
        new NodeReport("1", STARTED, "", 0, 0, Digest.EMPTY.stateDigest(), 0, 2, null, true);
    Peer paused =
        new Peer("n3", "", state, true, true, 1, 1, version(1), CLOCK, Optional.of(report));
    return ReadinessProblems.pauses(false, List.of(reporting("n2", 1), paused));
  }
}
