package io.parley.persistence.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.local.MemoryStore;
import io.parley.replica.Absence;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentSummariesTest {
  private static final Origin A = new Origin("a", 1);
  private static final Absence ERASED = new Absence(Absence.Cause.ERASED, 1, "asked");

  private final MemoryStore store = new MemoryStore();
  private final Replica replica =
      Replica.open("a", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
  private int reads;
  private Runnable afterRead = () -> {};
  private final RecentSummaries recent = new RecentSummaries();
  private final RecentSummaries.Source source =
      (origin, stream, after, upTo, max) -> {
        reads++;
        List<EntrySummary> found = store.summaries(origin, stream, after, upTo, max);
        afterRead.run();
        return found;
      };

  @Test
  void theCutReadsNothingThatThePlanHasRead() {
    append("orders", 600);
    check("orders", 0, 600, 100);
    check("orders", 100, 600, 500);
    commit(batch -> batch.pruner().cut(recent.read(source, A, null, 0, 600, LogStart.BLOCK)));
    check(null, LogStart.BLOCK, 600, LogStart.BLOCK);
    assertEquals(2, reads);
    check(null, 0, 600, 9);
  }

  @Test
  void aReadThatAnErasureOvertakesIsNotKept() {
    append("orders", 9);
    afterRead = () -> erase(3);
    recent.read(source, A, null, 0, 9, 9);
    afterRead = () -> {};
    check(null, 0, 9, 9);
  }

  @Test
  void everyReadAgreesWithTheStore() {
    Random random = new Random(1);
    List<String> streams = Arrays.asList("orders", "audit", null);
    for (int round = 0; round < 100; round++) {
      append(streams.get(random.nextInt(2)), 1 + random.nextInt(6));
      if (random.nextBoolean()) {
        commit(batch -> batch.increment("gap", 1));
      }
      long end = replica.state().version(A);
      erase(random.nextLong(end));
      for (int i = 0; i < 40; i++) {
        long after = random.nextLong(end);
        check(
            streams.get(random.nextInt(3)),
            after,
            random.nextLong(after, end + 1),
            1 + random.nextInt(9));
      }
    }
  }

  private void check(String stream, long after, long upTo, int max) {
    assertEquals(
        store.summaries(A, stream, after, upTo, max),
        recent.read(source, A, stream, after, upTo, max));
  }

  private void erase(long after) {
    commit(
        batch ->
            store
                .summaries(A, null, after, after + 1, 1)
                .forEach(one -> batch.pruner().dropBody(one, ERASED)));
  }

  private void append(String stream, int count) {
    commit(
        batch ->
            IntStream.range(0, count)
                .forEach(
                    i ->
                        batch.append(
                            new NewEntry(stream, "a/b", new byte[1], EntryAttributes.NONE))));
  }

  private void commit(Consumer<WriteBatch> work) {
    WriteBatch batch = replica.begin(0);
    work.accept(batch);
    store.write(batch.changes());
    recent.written(batch.changes());
    replica.install(batch);
  }
}
