package io.parley.client.testing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.AppendOptions;
import io.parley.client.Codec;
import io.parley.client.ConsumerGroup;
import io.parley.client.Entry;
import io.parley.client.EventLog;
import io.parley.client.ParkedEntry;
import io.parley.client.Partition;
import io.parley.client.Processor;
import io.parley.client.ProcessorBuilder;
import io.parley.client.RefusedException;
import io.parley.client.State;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The part of the contract about processors. */
public interface ProcessorsContract extends ClientContract {
  State<Long> TOTALS = State.of("totals", Codec.longs());
  State<byte[]> BLOBS = State.of("blobs", Codec.bytes());
  Duration WAIT = Duration.ofSeconds(60);

  /** Counts the entries of each key. */
  static void count(Entry entry, Partition partition) {
    partition.state(TOTALS).merge(entry.key().orElseThrow(), 1L, Long::sum);
  }

  /** Appends an entry for each key. */
  static void append(EventLog stream, String... keys) {
    Stream.of(keys).forEach(key -> stream.append(key, TEXT, AppendOptions.DEFAULT.withKey(key)));
  }

  private ProcessorBuilder processor(String node) {
    return client(node)
        .processor(name("group"))
        .streams(name("usage"))
        .partitions(2)
        .states(TOTALS);
  }

  @Test
  default void aProcessorsStatesMoveToAMemberAtAnotherNode() {
    EventLog usage = client("n1").stream(name("usage"));
    ConsumerGroup group = client("n3").group(name("group"));
    byte[] blob = new byte[150_000];
    new Random(1).nextBytes(blob);
    Processor.Handler handler =
        (entry, partition) -> {
          count(entry, partition);
          partition.state(BLOBS).put(entry.key().orElseThrow(), blob);
        };
    append(usage, "a", "b", "c", "d", "a");
    try (Processor first = processor("n1").states(BLOBS).start(handler)) {
      first.awaitCaughtUp(WAIT);
      awaitReplication();
      try (Processor second = processor("n2").states(BLOBS).start(handler)) {
        append(usage, "a", "b", "e", "f");
        awaitReplication();
        second.awaitCaughtUp(WAIT);
        first.awaitCaughtUp(WAIT);
        assertEquals(1, second.partitions().size());
      }
    }
    awaitReplication();
    assertEquals(Map.of("a", 3L, "b", 2L, "c", 1L, "d", 1L, "e", 1L, "f", 1L), group.read(TOTALS));
    assertArrayEquals(blob, group.read(BLOBS).get("f"));
    assertEquals(0, group.lag().entries());
    assertEquals(List.of(), group.status().members());
    group.delete();
    assertEquals(404, assertThrows(RefusedException.class, group::status).status());
  }

  @Test
  default void aProcessorParksReplaysDiscardsAndRewinds() {
    ConsumerGroup group = client("n1").group(name("group"));
    Set<String> failing = new CopyOnWriteArraySet<>(Set.of("b", "c"));
    append(client("n1").stream(name("usage")), "a", "b", "c", "a");
    Processor.Handler handler =
        (entry, partition) -> {
          count(entry, partition);
          if (failing.contains(entry.as(TEXT))) {
            throw new IOException("no\nway " + "x".repeat(300));
          }
        };
    try (Processor processor = processor("n1").maxTries(2).start(handler)) {
      processor.awaitCaughtUp(WAIT);
      assertEquals(Map.of("a", 2L), group.read(TOTALS));
      ParkedEntry b =
          group.parked().stream()
              .filter(one -> one.key().equals(Optional.of("b")))
              .findFirst()
              .orElseThrow();
      assertEquals(2, b.tries());
      assertEquals("java.io.IOException: no way " + "x".repeat(172), b.error());

      assertEquals(2, group.replayAll());
      processor.awaitCaughtUp(WAIT);
      assertEquals(List.of(3, 3), group.parked().stream().map(ParkedEntry::tries).toList());

      failing.clear();
      assertEquals(1, group.replay(b.ref()));
      processor.awaitCaughtUp(WAIT);
      assertEquals(1, group.discardAll());
      processor.awaitCaughtUp(WAIT);
      assertEquals(List.of(), group.parked());
      assertEquals(Map.of("a", 2L, "b", 1L), group.read(TOTALS));

      group.rewind();
      processor.awaitCaughtUp(WAIT);
      assertEquals(Map.of("a", 2L, "b", 1L, "c", 1L), group.read(TOTALS));
    }
    group.delete();
  }

  @Test
  default void aProcessorReplaysWhatARewindHasLeftParked() {
    ConsumerGroup group = client("n1").group(name("group"));
    Set<String> failing = new CopyOnWriteArraySet<>(Set.of("b"));
    EventLog usage = client("n1").stream(name("usage"));
    append(usage, "a", "b");
    Instant later = usage.latest(1).entries().get(0).id().timestamp().plusNanos(1000);
    Processor.Handler handler =
        (entry, partition) -> {
          count(entry, partition);
          if (failing.contains(entry.as(TEXT))) {
            throw new IOException("no way");
          }
        };
    try (Processor processor = processor("n1").maxTries(1).start(handler)) {
      processor.awaitCaughtUp(WAIT);
      group.rewind(later);
      append(usage, "c");
      processor.awaitCaughtUp(WAIT);
      assertEquals(Map.of("c", 1L), group.read(TOTALS));
      assertEquals(List.of(1), group.parked().stream().map(ParkedEntry::tries).toList());

      failing.clear();
      assertEquals(1, group.replayAll());
      processor.awaitCaughtUp(WAIT);
      assertEquals(List.of(), group.parked());
      assertEquals(Map.of("b", 1L, "c", 1L), group.read(TOTALS));
    }
    group.delete();
  }
}
