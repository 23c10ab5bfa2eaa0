package io.parley.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.node.state.CounterExpiryService;
import io.parley.node.writer.Write;
import io.parley.persistence.transaction.SettingRow;
import io.parley.replica.Entry;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.CounterExpiry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lone node that starts with its clock a year ahead. */
@Tag(Tier.FULL)
class ClockAheadTest {
  private static final Duration YEAR = Duration.ofDays(365);
  private static final long MONTH = TimeUnit.DAYS.toMicros(30);

  @Test
  void nothingExpiresUntilItHasRunForADay(@TempDir Path folder) throws IOException {
    try (EmbeddedNode embedded = new EmbeddedNode(folder)) {
      RunningNode node = embedded.node;
      RetentionLimits month = new RetentionLimits(MONTH, 0, 0);
      RetentionLimits none = RetentionLimits.NONE;
      embedded.commit(
          new Write<>(
              batch -> batch.write(stamp -> new RetentionCell(stamp, "default", month, none, none)),
              100));
      embedded.commit(
          new CounterExpiryService(node.platform.definitions())
              .putting(new CounterExpiry("rate/", MONTH)));
      embedded.commit(node.data.counters().incrementing("rate/ann", 1));
      node.data
          .log()
          .append(List.of(new NewEntry("text/plain", new byte[1])), null)
          .toCompletableFuture()
          .join();
      embedded.beat();
      // As a database of an earlier release.
      node.database.rows().set(Map.of(SettingRow.CLOCK, ""));
    }
    try (EmbeddedNode embedded = new EmbeddedNode(folder, Map.of(), YEAR)) {
      assertKept(embedded);
      embedded.commit(embedded.node.data.counters().incrementing("stamped a year ahead", 1));
    }
    try (EmbeddedNode embedded = new EmbeddedNode(folder, Map.of(), YEAR.plusMinutes(2))) {
      assertKept(embedded);
      embedded.skip(Duration.ofDays(1));
      embedded.await("both expire", () -> kept(embedded.node).equals(List.of(false, false)));
    }
  }

  private static void assertKept(EmbeddedNode embedded) {
    for (int second = 0; second < 10; second++) {
      embedded.beat();
    }
    assertEquals(List.of(true, true), kept(embedded.node));
  }

  private static List<Boolean> kept(RunningNode node) {
    boolean entry =
        node.writer.state().origins().keySet().stream()
            .flatMap(origin -> node.store.entries(origin, 0, Long.MAX_VALUE, 10, 1 << 20).stream())
            .anyMatch(Entry::hasBody);
    return List.of(entry, node.data.counters().value("rate/ann").isPresent());
  }
}
