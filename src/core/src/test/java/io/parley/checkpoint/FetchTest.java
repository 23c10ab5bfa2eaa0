package io.parley.checkpoint;

import static io.parley.checkpoint.Facts.head;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Whom a fetch asks, and how long it waits. */
class FetchTest {
  private static final Set<String> PEERS = Set.of("a", "b", "c");
  private final Fetch fetch = new Fetch(head(1), new HashMap<>());
  private final Random random = new Random(1);

  @Test
  void itStaysWithOnePeerUntilThatIsSilentAndThenAvoidsItForAWhile() {
    String first = fetch.choose(PEERS, 0, random);
    for (int i = 0; i < 10; i++) {
      assertEquals(first, fetch.choose(PEERS, 0, random));
    }
    long timeout = fetch.ask(1, first, 0, List.of()).until();
    assertTrue(fetch.silent(PEERS, timeout));

    assertNull(fetch.choose(Set.of(first), timeout + Fetch.SILENT_TICKS - 1, random));
    assertEquals(first, fetch.choose(Set.of(first), timeout + Fetch.SILENT_TICKS, random));
  }

  @Test
  void eachSilenceDoublesTheTimeoutUpToEightTimes() {
    for (long factor : List.of(1L, 2L, 4L, 8L, 8L)) {
      long timeout = fetch.ask(1, "a", 0, List.of()).until();
      assertEquals(factor * Fetch.TIMEOUT_TICKS, timeout);
      assertTrue(fetch.silent(PEERS, timeout));
    }
  }
}
