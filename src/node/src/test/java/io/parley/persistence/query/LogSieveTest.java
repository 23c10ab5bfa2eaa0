package io.parley.persistence.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import io.parley.replica.Stamp;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LogSieveTest {
  private static final Origin ORIGIN = new Origin("a", 1);
  private static final Hash DIGEST = Hash.sha256();
  private static final long SIZE = LogSieve.MAX_SKIPPED + 10;

  private static LogPage read(Optional<LogPosition> after, int max) {
    long from = after.map(at -> at.sequence() + 1).orElse(0L);
    long to = Math.min(SIZE, from + max);
    return new LogPage(
        LongStream.range(from, to)
            .mapToObj(
                n ->
                    new Entry(
                        new Stamp(ORIGIN, n + 1, n + 1),
                        new EntryHeader(n, "a/b", 0, DIGEST),
                        null))
            .toList(),
        to < SIZE);
  }

  private static List<Long> sequences(LogPage page) {
    return page.entries().stream().map(Entry::sequence).toList();
  }

  @Test
  void aPageIsFilledAcrossSkippedEntries() {
    LogPage page =
        LogSieve.page(LogSieveTest::read, Optional.empty(), 3, 1, one -> one.sequence() % 500 == 7);
    assertEquals(List.of(7L, 507L, 1007L), sequences(page));
    assertTrue(page.more());
  }

  @Test
  void aLongSearchEndsThePageAndCanBeContinued() {
    LogPage first = last(Optional.empty());
    assertEquals(List.of(), sequences(first));
    assertTrue(first.more());
    LogPage second = last(Optional.of(first.passed()));
    assertEquals(List.of(SIZE - 1), sequences(second));
    assertFalse(second.more());
  }

  private static LogPage last(Optional<LogPosition> after) {
    return LogSieve.page(LogSieveTest::read, after, 5, 1, one -> one.sequence() == SIZE - 1);
  }
}
