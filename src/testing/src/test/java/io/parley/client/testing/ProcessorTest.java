package io.parley.client.testing;

import static io.parley.client.testing.ProcessorsContract.BLOBS;
import static io.parley.client.testing.ProcessorsContract.TOTALS;
import static io.parley.client.testing.ProcessorsContract.WAIT;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Codec;
import io.parley.client.ConsumerGroup;
import io.parley.client.Entry;
import io.parley.client.Parley;
import io.parley.client.Partition;
import io.parley.client.Processor;
import io.parley.client.ProcessorBuilder;
import io.parley.client.ProcessorException;
import io.parley.client.RefusedException;
import io.parley.client.Restore;
import io.parley.client.State;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

@Timeout(120)
class ProcessorTest {
  private static final String[] KEYS = "abcdefghijklmnop".split("", 16);

  private final InMemoryCluster cluster = InMemoryCluster.start(2);
  private final ConsumerGroup group = cluster.client().group("g");
  private final RecordingListener listener = new RecordingListener();
  private final AtomicInteger calls = new AtomicInteger();

  @AfterEach
  void close() {
    cluster.close();
  }

  private ProcessorBuilder builder(Parley client) {
    return client
        .processor("g")
        .streams("usage")
        .partitions(1)
        .checkpointInterval(Duration.ofDays(1))
        .backoff(Duration.ZERO)
        .listener(listener);
  }

  private ProcessorBuilder builder() {
    return builder(cluster.client());
  }

  private ProcessorBuilder counting() {
    return builder().states(TOTALS);
  }

  private void count(Entry entry, Partition partition) {
    ProcessorsContract.count(entry, partition);
    calls.incrementAndGet();
  }

  private void append(String... keys) {
    ProcessorsContract.append(cluster.client().stream("usage"), keys);
  }

  private void awaitCalls(int count) {
    eventually("the handler is called", () -> assertEquals(count, calls.get()));
  }

  private static void run(ProcessorBuilder builder, Processor.Handler handler) {
    try (Processor processor = builder.start(handler)) {
      processor.awaitCaughtUp(WAIT);
    }
  }

  private static void assertStops(String message, Executable work) {
    ProcessorException failure = assertThrows(ProcessorException.class, work);
    assertTrue(failure.getMessage().contains(message), failure::getMessage);
  }

  private static Map<String, Long> each(long total) {
    return Stream.of(KEYS).collect(Collectors.toMap(key -> key, key -> total));
  }

  @Test
  void cleanMovesRepeatNoEntry() {
    Processor first = counting().partitions(4).start(this::count);
    append(KEYS);
    awaitCalls(16);
    Processor second =
        builder(cluster.client("n2")).states(TOTALS).partitions(4).start(this::count);
    second.awaitCaughtUp(WAIT);
    assertEquals(2, second.partitions().size());
    assertTrue(Collections.disjoint(first.partitions(), second.partitions()));
    append(KEYS);
    awaitCalls(32);
    first.close();
    second.awaitCaughtUp(WAIT);
    assertEquals(Set.of(0, 1, 2, 3), second.partitions());
    assertEquals(each(2), group.read(TOTALS));
    assertEquals(32, calls.get());
  }

  @Test
  void afterACrashEntriesAreHandledAgainAndCountOnce() throws Exception {
    Parley crashing = cluster.connection("n2").connect();
    Processor first = builder(crashing).states(TOTALS).start(this::count);
    append("a");
    awaitCalls(1);
    first.checkpoint();
    append("a");
    awaitCalls(2);
    crashing.close();
    first.await();
    assertStops("has ended", first::checkpoint);
    cluster.advance(Duration.ofMinutes(1));
    run(counting(), this::count);
    assertEquals(Map.of("a", 2L), group.read(TOTALS));
    assertEquals(3, calls.get());
  }

  @Test
  void twoOwnersInASplitCountEachEntryOnce() {
    List<Processor> both =
        cluster.nodes().stream()
            .map(
                node ->
                    builder(cluster.client(node)).states(TOTALS).partitions(4).start(this::count))
            .toList();
    append(KEYS);
    both.forEach(one -> one.awaitCaughtUp(WAIT));
    cluster.split();
    cluster.advance(Duration.ofMinutes(1));
    append(KEYS);
    ProcessorsContract.append(cluster.client("n2").stream("usage"), KEYS);
    both.forEach(one -> one.awaitCaughtUp(WAIT));
    both.forEach(one -> assertEquals(4, one.partitions().size()));
    assertEquals(each(2), group.read(TOTALS));
    cluster.heal();
    both.forEach(one -> one.awaitCaughtUp(WAIT));
    assertEquals(each(3), group.read(TOTALS));
  }

  @Test
  void checkpointsAreTakenByIntervalAndOnRequest() {
    Processor processor = counting().start(this::count);
    append("a");
    awaitCalls(1);
    assertEquals(Map.of(), group.read(TOTALS));
    group.requestCheckpoint();
    eventually("the request is met", () -> assertEquals(Map.of("a", 1L), group.read(TOTALS)));
    processor.close();
    counting().checkpointInterval(Duration.ofMillis(20)).startInBackground(this::count);
    append("a");
    eventually("the interval ends", () -> assertEquals(Map.of("a", 2L), group.read(TOTALS)));
  }

  @Test
  void aFailedTryLeavesNoChangeInAnyState() {
    append("a", "b", "c");
    run(
        counting().states(BLOBS),
        (entry, partition) -> {
          count(entry, partition);
          if (calls.get() == 3) {
            Map<String, Long> totals = partition.state(TOTALS);
            totals.replaceAll((key, total) -> total * 100);
            totals.keySet().remove("a");
            partition.state(BLOBS).put("x", new byte[3]);
            throw new IOException("once");
          }
        });
    assertEquals(Map.of("a", 1L, "b", 1L, "c", 1L), group.read(TOTALS));
    assertEquals(Map.of(), group.read(BLOBS));
    assertEquals(List.of(), group.parked());
  }

  @Test
  void aStateIsAMapThatOnlyTheHandlerCanUse() {
    AtomicReference<Map<String, Long>> leaked = new AtomicReference<>();
    append(KEYS);
    run(
        counting().partitions(2),
        (entry, partition) -> {
          Map<String, Long> map = partition.state(TOTALS);
          map.clear();
          map.putAll(Map.of("", 1L, "b", 2L, "c", 3L));
          map.replaceAll((key, value) -> value * 10);
          map.values().removeIf(value -> value == 20);
          map.remove("c");
          leaked.set(map);
        });
    assertEquals(Map.of("", 10L), group.read(TOTALS, 1));
    assertEquals(Map.of("", 20L), group.read(TOTALS, Long::sum));
    assertThrows(IllegalStateException.class, () -> group.read(TOTALS));
    Map<String, Long> map = leaked.get();
    assertThrows(IllegalStateException.class, () -> map.put("a", 1L));
  }

  @Test
  void backoffHoldsUpOnlyItsPartitionAndClosingUndoesThePage() {
    append(KEYS);
    AtomicInteger inFirst = new AtomicInteger();
    Processor processor =
        counting()
            .partitions(2)
            .backoff(Duration.ofMinutes(1))
            .checkpointInterval(Duration.ofMillis(1))
            .start(
                (entry, partition) -> {
                  count(entry, partition);
                  if (partition.number() == 0 && inFirst.incrementAndGet() == 2) {
                    throw new IOException("later");
                  }
                });
    eventually("it fails", () -> assertEquals(2, inFirst.get()));
    append(KEYS);
    eventually(
        "the other goes on",
        () -> assertEquals(Set.of(2L), Set.copyOf(group.read(TOTALS, 1).values())));
    processor.close();
    assertEquals(Map.of(), group.read(TOTALS, 0));
    run(counting().partitions(2), this::count);
    assertEquals(each(2), group.read(TOTALS));
  }

  @Test
  void aBlockedHandlerKeepsItsLeaseAndAnInterruptParksNothing() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(2);
    append("a");
    Processor processor =
        counting()
            .maxTries(1)
            .member("m")
            .executor(threads)
            .start(
                (entry, partition) -> {
                  count(entry, partition);
                  new CountDownLatch(1).await();
                });
    awaitCalls(1);
    cluster.advance(Duration.ofMinutes(1));
    eventually("it renews", () -> assertEquals(List.of("m"), group.status().members()));
    assertStops("not caught up within", () -> processor.awaitCaughtUp(Duration.ofMillis(1)));
    threads.shutdownNow();
    processor.await();
    assertEquals(List.of(), group.parked());
    run(counting().member("m"), this::count);
    assertEquals(Map.of("a", 1L), group.read(TOTALS));
  }

  @Test
  void aFullParkedListStopsThePartitionUntilEntriesAreReplayed() {
    append(Collections.nCopies(260, "a").toArray(String[]::new));
    AtomicBoolean broken = new AtomicBoolean(true);
    IOException failure = new IOException("broken");
    failure.setStackTrace(new StackTraceElement[0]);
    Processor processor =
        counting()
            .maxTries(1)
            .start(
                (entry, partition) -> {
                  count(entry, partition);
                  if (broken.get()) {
                    throw failure;
                  }
                });
    assertStops("limit of 256 parked", () -> processor.awaitCaughtUp(WAIT));
    broken.set(false);
    assertEquals(256, group.replayAll());
    processor.awaitCaughtUp(WAIT);
    assertEquals(Map.of("a", 260L), group.read(TOTALS));
    assertEquals(List.of(), group.parked());
  }

  @Test
  void aStateOverTheLimitStopsOnlyItsPartition() {
    append(KEYS);
    run(counting().partitions(2), this::count);
    append(KEYS);
    assertStops(
        "parley.groups.max-state",
        () ->
            run(
                counting().states(BLOBS).partitions(2),
                (entry, partition) -> {
                  count(entry, partition);
                  partition.state(BLOBS).put("x", new byte[partition.number() == 0 ? 64 << 20 : 1]);
                }));
    assertEquals(
        List.of(OptionalInt.of(0)),
        listener.failures.stream().map(ProcessorException::partition).toList());
    assertEquals(Set.of(1L), Set.copyOf(group.read(TOTALS, 0).values()));
    assertEquals(Set.of(2L), Set.copyOf(group.read(TOTALS, 1).values()));
  }

  @Test
  void aDamagedCheckpointIsSkippedAndReported() {
    for (int i = 0; i < 2; i++) {
      append("a");
      run(counting(), this::count);
    }
    cluster.damageCheckpoint("g", 0);
    run(counting(), this::count);
    Restore restore = listener.restores.get(2);
    assertEquals(1, restore.number());
    assertEquals(
        List.of(Restore.Result.DAMAGED),
        restore.skipped().stream().map(Restore.Skipped::reason).toList());
    assertEquals(Map.of("a", 2L), group.read(TOTALS));
    assertEquals(3, calls.get());
  }

  @Test
  void withoutAnIntactCheckpointItRebuildsOnlyIfTold() {
    append("a", "a");
    run(counting(), this::count);
    cluster.damageCheckpoint("g", 0);
    assertStops("rebuildLostState", () -> run(counting(), this::count));
    assertStops("damaged", () -> group.read(TOTALS));
    assertEquals(List.of(Restore.Result.NONE, Restore.Result.DAMAGED), listener.results());
    run(counting().rebuildLostState(), this::count);
    assertEquals(Map.of("a", 2L), group.read(TOTALS));
  }

  @Test
  void storedStatesMustBeDeclaredMigratedOrDropped() {
    append("a");
    assertStops("not declared with states", () -> run(builder(), this::count));
    run(counting(), this::count);
    State<String> words = State.of("totals", Codec.text()).withFormat(2);
    assertStops("stored in format 1", () -> run(builder().states(words), this::count));
    assertStops("stored but not declared", () -> run(builder().states(BLOBS), this::count));
    run(
        builder().states(words.migrating(1, bytes -> Codec.longs().decode(bytes) + " times")),
        this::count);
    assertEquals(Map.of("a", "1 times"), group.read(words));
    run(builder().states(BLOBS).dropStates("totals"), this::count);
    assertEquals(0, group.status().stateBytes());
    assertEquals(1, calls.get());
  }

  @Test
  void aProcessorWithoutStateKeepsItsCursorAndStart() {
    List<String> seen = new CopyOnWriteArrayList<>();
    for (String key : List.of("a", "b", "c")) {
      append(key);
      run(builder().fromNow(), (entry, partition) -> seen.add(entry.as(Codec.text())));
    }
    assertEquals(List.of("b", "c"), seen);
  }

  @Test
  void deletingTheGroupEndsItsProcessors() {
    Processor processor = counting().start(this::count);
    group.delete();
    assertStops("No group", processor::await);
    assertEquals(OptionalInt.empty(), listener.failures.get(0).partition());
  }

  @Test
  void badSettingsAreRefused() {
    run(counting(), this::count);
    ProcessorBuilder other = counting().streams("other");
    assertEquals(
        409, assertThrows(RefusedException.class, () -> other.start(this::count)).status());
    assertStops("streams", other.startInBackground(this::count)::await);
    assertThrows(IllegalArgumentException.class, () -> other.states(TOTALS));
    assertThrows(IllegalArgumentException.class, () -> other.member("a/b"));
    assertThrows(IllegalArgumentException.class, () -> other.checkpointInterval(Duration.ZERO));
    assertThrows(
        IllegalArgumentException.class, () -> other.dropStates("totals").start(this::count));
  }
}
