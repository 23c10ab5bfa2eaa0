package io.parley.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.replica.StoreException;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class DiskUsageTest {
  private long now;
  private long measurements;
  private Duration takes = Duration.ZERO;
  private boolean failing;
  private final DiskUsage disk = new DiskUsage(this::measure, () -> now, Runnable::run);

  private DiskUsage.Sizes measure() {
    if (failing) {
      throw new StoreException("The database does not answer", null);
    }
    now += takes.toNanos();
    return new DiskUsage.Sizes(OptionalLong.empty(), ++measurements);
  }

  private long shownAfter(int seconds) {
    now += Duration.ofSeconds(seconds).toNanos();
    disk.tick();
    return disk.latest().orElseThrow().indexes();
  }

  @Test
  void aSlowDatabaseIsMeasuredLessOften() {
    assertEquals(1, shownAfter(0));
    assertEquals(1, shownAfter(9));
    takes = Duration.ofSeconds(1);
    assertEquals(2, shownAfter(1));
    assertEquals(2, shownAfter(199));
    assertEquals(3, shownAfter(1));
  }

  @Test
  void aFailureKeepsTheEarlierSizes() {
    assertEquals(1, shownAfter(0));
    failing = true;
    assertEquals(1, shownAfter(10));
    failing = false;
    assertEquals(2, shownAfter(10));
  }
}
