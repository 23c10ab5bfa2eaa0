package io.parley.client.testing;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AtomicBatch;
import io.parley.client.Counter;
import io.parley.client.LiveMap;
import io.parley.client.Maximum;
import io.parley.client.Parley;
import io.parley.it.support.Eventually;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What an application sees of live maps, whether the nodes are real or in memory. */
public interface LiveMapsContract extends CollectionsContract {
  @Test
  default void countersAndMaximaHaveLiveMaps() throws InterruptedException {
    Counter counter = client("n1").counter(name("live.a"));
    Maximum maximum = client("n1").maximum(name("live.b"));
    client("n2").counter(counter.name()).add(2);
    try (LiveMap<BigInteger> counters = client("n2").counters(name("live.")).map();
        LiveMap<Long> maxima = client("n2").maxima(name("live.")).map()) {
      assertTrue(counters.awaitCurrent(Eventually.DEADLINE));
      assertEquals(Map.of(counter.name(), BigInteger.TWO), counters);
      awaitReplication();
      counter.add(8);
      maximum.raise(-3);
      eventually("raised", () -> assertEquals(Map.of(maximum.name(), -3L), maxima));
      eventually("added", () -> assertEquals(BigInteger.TEN, counters.get(counter.name())));
      counter.reset();
      maximum.reset();
      eventually("reset", () -> assertTrue(counters.isEmpty() && maxima.isEmpty()));
    }
  }

  @Test
  default void aLiveMapShowsEachBatchWhole() throws InterruptedException {
    int names = 60;
    int batches = 40;
    Parley writer = client("n1");
    try (LiveMap<BigInteger> here = writer.counters(name("all.")).map();
        LiveMap<BigInteger> there = client("n2").counters(name("all.")).map()) {
      for (int i = 1; i <= batches; i++) {
        AtomicBatch batch = writer.batch();
        for (int j = 0; j < names; j++) {
          batch.add(writer.counter(name("all." + j)), 1);
        }
        CompletableFuture<?> committed = batch.commitAsync();
        long end = System.nanoTime() + Eventually.DEADLINE.toNanos();
        for (LiveMap<BigInteger> map : List.of(here, there)) {
          List<BigInteger> wanted = Collections.nCopies(names, BigInteger.valueOf(i));
          List<BigInteger> seen;
          do {
            seen = map.values().stream().toList();
            assertTrue(
                seen.isEmpty() || Collections.frequency(seen, seen.get(0)) == names,
                seen::toString);
            assertFalse(
                committed.isCompletedExceptionally() || System.nanoTime() - end > 0, "it arrives");
            Thread.onSpinWait();
          } while (!seen.equals(wanted));
        }
      }
    }
  }

  @Test
  default void aLiveMapLearnsThatItsNodeIsCutOff() throws InterruptedException {
    try (LiveMap<Long> map = client("n1").maxima(name("cut.")).map()) {
      assertTrue(map.awaitCurrent(Eventually.DEADLINE));
      split();
      try {
        eventually("cut off", () -> assertTrue(map.isCutOff()));
        assertFalse(map.isStale());
      } finally {
        heal();
      }
      eventually("connected", () -> assertFalse(map.isCutOff()));
    }
  }
}
