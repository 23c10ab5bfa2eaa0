package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FloodersTest {
  private static final long MILLI = 1_000_000;

  private final Flooders flooders = new Flooders();

  /** The clock overflows during each test, as {@link System#nanoTime} may. */
  private long now = Long.MAX_VALUE - 100 * MILLI;

  /** Reports a flood, and returns after how many milliseconds the node is heard again. */
  private int pause() {
    flooders.ignore("n2", now);
    assertFalse(flooders.isIgnored("n3", now));
    int millis = 0;
    for (; millis < 60_000 && flooders.isIgnored("n2", now); millis++) {
      now += MILLI;
    }
    return millis;
  }

  @Test
  void aLastingFloodIsIgnoredEverLongerUpToABoundAndThenForgiven() {
    assertEquals(
        List.of(250, 500, 1000, 2000, 4000, 4000), Stream.generate(this::pause).limit(6).toList());
    now += 4000 * MILLI;
    assertEquals(250, pause());
  }

  @Test
  void oneBacklogIsOneFloodHoweverLongItTakesToDrain() {
    for (int i = 0; i < 50; i++) {
      flooders.ignore("n2", now);
      now += 100 * MILLI;
    }
    assertEquals(250, pause());
  }
}
