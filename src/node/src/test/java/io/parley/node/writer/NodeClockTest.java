package io.parley.node.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.gossip.ClockReading;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeClockTest {
  private static final long HOUR = TimeUnit.HOURS.toMicros(1);

  private long wall;
  private long elapsed;
  private NodeClock clock = new NodeClock(() -> wall, () -> elapsed);

  private void go(long hours) {
    for (long i = 0; i < hours; i++) {
      elapsed += HOUR;
      wall += HOUR;
      clock.goBy(new ClockReading(wall, elapsed), wall);
    }
  }

  private void restart(long pause) {
    NodeClock.Memory memory = clock.memory();
    wall += pause;
    elapsed = -7 * HOUR;
    clock = new NodeClock(() -> wall, () -> elapsed);
    clock.resume(memory);
  }

  @Test
  void downtimeCountsOnceTheNodeHasRunForADay() {
    go(10);
    restart(1000 * HOUR);
    assertEquals(10 * HOUR, clock.surelyPassed());
    go(23);
    assertEquals(33 * HOUR, clock.surelyPassed());
    go(1);
    assertEquals(1034 * HOUR, clock.surelyPassed());
  }

  @Test
  void anOrdinaryRestartCountsAtOnce() {
    go(10);
    restart(HOUR / 30);
    assertEquals(wall, clock.surelyPassed());
  }

  @Test
  void restartsNeitherEndTheDoubtNorProlongIt() {
    restart(1000 * HOUR);
    for (int hours = 0; hours < 24; hours++) {
      restart(0);
      assertEquals(hours * HOUR, clock.surelyPassed());
      go(1);
    }
    assertEquals(wall, clock.surelyPassed());
  }

  @Test
  void aRestartDoesNotConfirmAJump() {
    go(10);
    wall += 1000 * HOUR;
    go(1);
    restart(0);
    assertEquals(11 * HOUR, clock.surelyPassed());
    restart(-1000 * HOUR);
    go(1);
    assertEquals(12 * HOUR, clock.surelyPassed());
  }

  @Test
  void aNodeThatIsOffEachNightFallsBehindByDaysAtMost() {
    for (int day = 0; day < 100; day++) {
      go(12);
      restart(12 * HOUR);
      assertTrue(clock.time() - clock.surelyPassed() <= 72 * HOUR, "day " + day);
    }
  }

  @Test
  void aClockThatStartsBehindIsFollowedAndThenLeavesNoDoubt() {
    go(100);
    restart(-90 * HOUR);
    go(1);
    assertEquals(11 * HOUR, clock.surelyPassed());
    restart(0);
    wall += 90 * HOUR;
    go(1);
    assertEquals(102 * HOUR, clock.surelyPassed());
  }

  @Test
  void aClockThatWasAheadForAWhileMakesNothingOld() {
    go(10);
    wall += 26 * HOUR;
    go(1);
    assertEquals(37 * HOUR, clock.time());
    assertEquals(11 * HOUR, clock.surelyPassed());
    wall -= 26 * HOUR;
    go(1);
    assertEquals(12 * HOUR, clock.surelyPassed());
  }

  @Test
  void whatWasFarBehindIsForgottenAfterTwoDays() {
    go(1);
    wall += 1000 * HOUR;
    go(20);
    assertEquals(21 * HOUR, clock.surelyPassed());
    go(50);
    assertEquals(clock.time(), clock.surelyPassed());
  }
}
