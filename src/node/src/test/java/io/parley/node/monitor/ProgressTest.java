package io.parley.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressTest {
  private static final long DAY = TimeUnit.DAYS.toSeconds(1);
  private final Progress progress = new Progress();

  private static VersionVector version(long version) {
    return VersionVector.of(Map.of(new Origin("a", 1), version));
  }

  private static long micros(long seconds) {
    return TimeUnit.SECONDS.toMicros(seconds);
  }

  @Test
  void itSaysForHowLongAtMostSomethingIsLacking() {
    progress.look(micros(1), version(5));
    progress.look(micros(2), version(5));
    progress.look(micros(3), version(9));
    assertEquals(Optional.empty(), progress.behind(version(9), micros(10)));
    assertEquals(Optional.of(Duration.ofSeconds(8)), progress.behind(version(5), micros(10)));
    assertEquals(Optional.of(Duration.ofSeconds(8)), progress.behind(version(4), micros(10)));
  }

  /** With a new version each second. */
  @Test
  void itIsNearTheTruthAfterADayInLittleMemory() {
    for (long second = 1; second <= DAY; second++) {
      progress.look(micros(second), version(second));
    }
    assertTrue(progress.size() < 64, "moments: " + progress.size());
    for (long behind : new long[] {1, 10, 100, 1000, 10_000, DAY / 2}) {
      long said = progress.behind(version(DAY - behind), micros(DAY)).orElseThrow().toSeconds();
      assertTrue(said >= behind && said <= 2 * behind, behind + " s: " + said);
    }
  }
}
