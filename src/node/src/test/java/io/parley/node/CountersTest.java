package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.node.error.BelowFloorException;
import io.parley.node.error.LimitReachedException;
import io.parley.node.state.CounterExpiryService;
import io.parley.node.state.CounterService;
import io.parley.replica.internal.CounterExpiry;
import io.parley.retention.internal.CounterExpiryStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Floors and idle counters on a server's node, with its database and its timers. */
@NullMarked
class CountersTest {
  @Test
  void idleCountersFreeTheirNamesAndALoneNodeChecksFloors(@TempDir Path folder) throws IOException {
    try (EmbeddedNode embedded = new EmbeddedNode(folder, Map.of("parley.max-names", "20"))) {
      RunningNode node = embedded.node;
      CounterService counters = node.data.counters();
      embedded.commit(
          new CounterExpiryService(node.platform.definitions())
              .putting(new CounterExpiry("rate/", TimeUnit.HOURS.toMicros(1))));
      embedded.commit(counters.incrementing("stock", 1));
      long before = node.writer.state().usage().names();
      for (long i = before; i < 20; i++) {
        embedded.commit(counters.incrementing("rate/" + i, 1));
      }
      Executable oneMore = () -> embedded.commit(counters.incrementing("rate/new", 1));
      embedded.beat();
      assertInstanceOf(
          LimitReachedException.class, assertThrows(CompletionException.class, oneMore).getCause());

      embedded.skip(Duration.ofHours(1));
      embedded.await("they expire", () -> node.writer.state().usage().names() == before);
      assertEquals(new CounterExpiryStatus(20 - before, false), node.cleaner.counterExpiry());
      assertDoesNotThrow(oneMore);

      Executable sell = () -> embedded.commit(counters.decrementing("stock", 1, 0));
      assertDoesNotThrow(sell);
      assertInstanceOf(
          BelowFloorException.class, assertThrows(CompletionException.class, sell).getCause());
    }
  }
}
