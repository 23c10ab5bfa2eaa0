package io.parley.app.view.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Stamp;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FreshEntriesTest {
  private static final Origin ORIGIN = new Origin("a", 1);

  private final FreshEntries fresh = new FreshEntries(() -> 0, 1 << 20);
  private long size;

  private boolean commit(int count) {
    List<Entry> entries =
        LongStream.range(size, size + count)
            .mapToObj(
                i ->
                    new Entry(
                        new Stamp(ORIGIN, i + 1, i + 1), i, "a/b", new byte[0], new byte[500]))
            .toList();
    size += count;
    return fresh.committed(new Changes(ORIGIN, List.of(), entries, List.of(), List.of()));
  }

  private List<Long> versionsAfter(long version) {
    return fresh.entries(EntryFilter.ALL, ORIGIN, version, size, 100).stream()
        .map(Entry::version)
        .toList();
  }

  @Test
  void nothingIsKeptWhileAllViewsAreFarBehindAndTheGapIsLeftToTheLog() {
    commit(2);
    fresh.lag(100_000);
    commit(2);
    assertEquals(List.of(1L, 2L), versionsAfter(0));
    assertEquals(List.of(), versionsAfter(2));

    fresh.lag(4);
    commit(2);
    assertEquals(List.of(), versionsAfter(0));
    assertEquals(List.of(), versionsAfter(3));
    assertEquals(List.of(5L, 6L), versionsAfter(4));
  }

  @Test
  void viewsAreAskedAfterALargeCommitAndLessOftenWhileTheyAreBehind() {
    assertFalse(commit(1));
    assertTrue(commit(50));
    fresh.lag(100_000);
    assertFalse(commit(50));
    assertTrue(commit(300));
  }
}
