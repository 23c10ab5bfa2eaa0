package io.parley.node.monitor;

import static io.parley.gossip.Peer.State.LIVE;
import static io.parley.gossip.Peer.State.STALE;
import static io.parley.node.monitor.CatchUp.State.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CatchUpTest {
  private long read;
  private long seconds;
  private final CatchUp catchUp = new CatchUp(goal -> at(read).lacks(goal));

  private static VersionVector at(long version) {
    return VersionVector.EMPTY.with(new Origin("n2", 1), version);
  }

  private static List<Peer> peer(Peer.State state, long version) {
    return List.of(
        new Peer("n2", "", state, true, true, 1, 1, at(version), null, Optional.empty()));
  }

  private CatchUp.State look(long here, Peer.State state, long there) {
    return catchUp.look(seconds * 1_000_000, at(here), peer(state, there), true);
  }

  private void assertLacks(long writes, CatchUp.State state) {
    assertTrue(state.waiting().orElseThrow().endsWith(" " + writes + " writes left)"));
    assertEquals(Optional.empty(), state.lag());
  }

  @Test
  void aNodeHasCaughtUpOnceItHasWhatWasThereAtItsStart() {
    assertLacks(90, look(10, LIVE, 100));
    assertLacks(1, look(99, LIVE, 200));
    assertEquals(NONE, look(100, LIVE, 300));
    assertEquals(NONE, look(100, LIVE, 400));
  }

  @Test
  void aPeerThatHasGoneIsNotWaitedFor() {
    assertLacks(90, look(10, LIVE, 100));
    assertEquals(NONE, look(10, STALE, 100));
    assertLacks(90, look(10, LIVE, 100));
  }

  @Test
  void aNewNodeIsFarBehindUntilItsGoalAndThenWaitsForItsViews() {
    assertEquals(Optional.of(new ReplicaLag(1900, 5, true)), look(100, LIVE, 2000).lag());
    assertEquals(warned(1000, 50), look(1000, STALE, 2000));
    assertEquals(Optional.of(new ReplicaLag(1, 99, true)), look(1999, LIVE, 2500).lag());
    assertEquals(
        Optional.of("its views have yet to read 2000 writes"), look(2000, LIVE, 2500).waiting());
    read = 2000;
    assertEquals(NONE, look(2400, LIVE, 2500));
    read = 0;
    assertEquals(NONE, look(2400, LIVE, 2500), "a later rebuild");
  }

  @Test
  void onlyAWaitWithoutProgressEnds() {
    for (int here = 1; here <= 100; here++, seconds += 100) {
      assertTrue(look(here, LIVE, 2000).waiting().isPresent());
    }
    seconds += 20;
    assertEquals(warned(1900, 5), look(100, LIVE, 2000));
  }

  @Test
  void aRunningNodeOnlyWarnsAndNotOfAMoment() {
    assertEquals(NONE, look(20_000, LIVE, 20_000));
    seconds += 10;
    assertEquals(NONE, look(20_000, LIVE, 40_000));
    seconds += 10;
    assertEquals(warned(20_000, 50), look(20_000, LIVE, 40_000));
    assertEquals(NONE, look(20_000, Peer.State.REMOVED, 40_000));
    assertEquals(NONE, look(39_000, STALE, 40_000));
  }

  private static CatchUp.State warned(long writes, int percent) {
    return new CatchUp.State(Optional.empty(), Optional.of(new ReplicaLag(writes, percent, false)));
  }

  @Test
  void aNodeThatHasStartedDuringALongSplitKeepsServingAfterIt() {
    assertEquals(NONE, look(10, STALE, 10));
    seconds += 120;
    assertEquals(warned(199_990, 0), look(10, LIVE, 200_000));
  }
}
