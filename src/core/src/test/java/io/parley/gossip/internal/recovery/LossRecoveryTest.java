package io.parley.gossip.internal.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.gossip.DigestMessage.Want;
import io.parley.merkle.Frontier;
import io.parley.merkle.SetHash;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LossRecoveryTest {
  private static final Origin ORIGIN = new Origin("a", 1);
  private static final long MILLISECOND = 1_000;
  private static final long ROUND = LossRecovery.LOST_MICROS;

  private final LossRecovery recovery = new LossRecovery(new RoundTrips(1));

  private static ReplicaState state(long version) {
    OriginState state =
        new OriginState(ORIGIN, version, version, Frontier.empty(), SetHash.empty(), Usage.NONE);
    return new ReplicaState(ORIGIN, version == 0 ? Map.of() : Map.of(ORIGIN, state));
  }

  private boolean asks(long elapsed) {
    return recovery.want("b", elapsed) == Want.LOST;
  }

  @Test
  void questionsThatBringNothingBecomeRareAndNeverEnd() {
    long begin = 100 * ROUND;
    List<Long> asked = new ArrayList<>();
    for (long round = 0; round < 50; round++) {
      long elapsed = begin + round * ROUND;
      if (asks(elapsed)) {
        asked.add(round);
        recovery.nothingNew(elapsed);
        recovery.nothingNew(elapsed); // the next peer's
      }
    }
    assertEquals(List.of(0L, 2L, 6L, 14L, 30L, 46L), asked);

    long news = begin + 70 * ROUND;
    recovery.news(false, news);
    recovery.nothingNew(news + 1); // what was new, from another peer
    assertTrue(asks(news + 2));
  }

  @Test
  void whileOnePeerSendsPageAfterPageNoOtherIsAskedButNotForLonger() {
    assertTrue(asks(0));
    recovery.news(true, 0);
    assertEquals(Want.NOTHING, recovery.want("b", LossRecovery.PAGE_MICROS - 1));
    assertTrue(asks(LossRecovery.PAGE_MICROS));
  }

  @Test
  void pagesThatNobodyAskedForSilenceNobody() {
    recovery.nothingNew(100 * ROUND);
    assertTrue(asks(100 * ROUND));
  }

  @Test
  void besideRoundsAPeerIsAskedOnceInAWhile() {
    assertTrue(recovery.mayAsk("b", 0));
    assertFalse(recovery.mayAsk("b", LossRecovery.ASK_MICROS - 1));
    assertTrue(recovery.mayAsk("c", 1));
    assertTrue(recovery.mayAsk("b", LossRecovery.ASK_MICROS));
  }

  @Test
  void aBusyNodeSendsWhatIsLostAndNotWhatIsOnItsWay() {
    for (long now = 0; now < 4 * LossRecovery.LOST_MICROS; now += MILLISECOND) {
      recovery.committed(state(now), now);
      if (now > LossRecovery.LOST_MICROS) {
        long settled = recovery.settled(state(now + 1), now).get(ORIGIN);
        assertTrue(settled > now - LossRecovery.LOST_MICROS, () -> "settled " + settled);
        assertTrue(settled <= now - LossRecovery.LOST_MICROS * 3 / 4, () -> "settled " + settled);
      }
    }
  }
}
