package io.parley.persistence;

import static io.parley.persistence.StoreContract.changes;
import static io.parley.persistence.StoreContract.entry;
import static io.parley.persistence.StoreContract.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.it.Tier;
import io.parley.merkle.SetHash;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogReader;
import io.parley.replica.Entry;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.Usage;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LogReaderTest {
  /**
   * Databases sort these names and incarnations differently. We sort names by char and incarnations
   * as unsigned.
   */
  private static final List<Origin> ORIGINS =
      List.of(
          new Origin("b", -1),
          new Origin("B", 3),
          new Origin("a_b", 2),
          new Origin("a-b", 2),
          new Origin("b", 5),
          new Origin("a.b", 2));

  private static final Origin LATER = new Origin("A", 1);

  @TempDir static Path folder;
  private Database database;
  private LogReader log;
  private ReplicaState state;

  /** All entries that {@link #state} shows, in log order. */
  private List<Entry> visible;

  /** A new, empty database. */
  Database create() throws SQLException {
    return Database.h2(folder);
  }

  @BeforeAll
  void write() throws SQLException {
    database = create();
    JpaStore store = database.store();
    // Over a store that knows no origin yet, as after a write that failed.
    log = new LogReader(database.store());
    Random random = new Random(11);
    List<Entry> entries = new ArrayList<>();
    List<Entry> hidden = new ArrayList<>();
    TreeMap<Origin, OriginState> origins = new TreeMap<>();
    List<OriginState> committed = new ArrayList<>();
    for (Origin origin : ORIGINS) {
      long stamp = 0;
      long lastVisible = 0;
      List<Entry> all = new ArrayList<>();
      for (int sequence = 0; sequence < 60; sequence++) {
        // Few stamps for many entries: most of them are ties.
        stamp += 1 + random.nextInt(3);
        var entry =
            new Entry(
                new Stamp(origin, 2 * sequence + 1, stamp),
                sequence,
                "x",
                new byte[Entry.SALT_BYTES],
                new byte[random.nextInt(100)]);
        all.add(entry);
        (sequence < 50 ? entries : hidden).add(entry);
        lastVisible = sequence < 50 ? stamp : lastVisible;
      }
      origins.put(origin, logOf(origin, all.subList(0, 50), lastVisible));
      committed.add(logOf(origin, all, stamp));
    }
    // An origin that the state does not know yet. Its stamps tie with all the others.
    for (int sequence = 0; sequence < 40; sequence++) {
      hidden.add(entry(LATER, sequence + 1, sequence, 5));
    }
    committed.add(state(LATER, 40));
    visible = entries.stream().sorted(Comparator.comparing(LogPosition::of)).toList();
    entries.addAll(hidden);
    entries.sort(Comparator.comparing((Entry e) -> e.origin()).thenComparingLong(Entry::version));
    store.write(changes(ORIGINS.get(0), committed, entries, List.of(), List.of()));
    state = new ReplicaState(ORIGINS.get(0), origins);
  }

  private static OriginState logOf(Origin origin, List<Entry> entries, long timestamp) {
    return new OriginState(
        origin,
        2L * entries.size(),
        timestamp,
        StoreContract.log(entries),
        SetHash.empty(),
        Usage.NONE);
  }

  @AfterAll
  void close() {
    database.close();
  }

  @Test
  void pagesOfAnySizeAreTheLogInItsOrder() {
    for (int max : new int[] {1, 2, 3, 7, 64, 65, 299, 300, 301, 1_000}) {
      List<Entry> read = new ArrayList<>();
      Optional<LogPosition> after = Optional.empty();
      LogPage page;
      do {
        page = log.page(state, after, max, Long.MAX_VALUE);
        assertTrue(page.entries().size() == max || !page.more(), "a full page or the last one");
        read.addAll(page.entries());
        after = Optional.of(LogPosition.of(read.get(read.size() - 1)));
      } while (page.more());
      assertEquals(visible, read);
      assertTrue(log.page(state, after, max, 1).entries().isEmpty());
    }
  }

  @Test
  void aPageStopsBehindTheEntryThatFillsItsBytes() {
    int expected = 0;
    int bytes = 0;
    while (bytes < 500) {
      bytes += visible.get(expected++).payload().length;
    }
    var page = log.page(state, Optional.empty(), 1_000, 500);
    assertEquals(visible.subList(0, expected), page.entries());
    assertTrue(page.more());
    assertEquals(1, log.page(state, Optional.empty(), 1_000, 0).entries().size());
  }

  @Test
  void theEndIsTheLatestEntriesBackwards() {
    List<Entry> backwards = new ArrayList<>(visible);
    Collections.reverse(backwards);
    for (int max : new int[] {1, 2, 64, 65, 299, 300, 1_000}) {
      assertEquals(
          backwards.subList(0, Math.min(max, backwards.size())),
          log.latest(state, max, Long.MAX_VALUE));
    }
    assertEquals(backwards.subList(0, 1), log.latest(state, 9, 0));
  }

  @Test
  @Tag(Tier.FULL)
  void pagingBackwardsVisitsEveryEntryOnce() {
    for (int max : new int[] {1, 7, visible.size(), 1_000}) {
      for (long bytes : new long[] {500, Long.MAX_VALUE}) {
        LogPage page = log.latest(state, Optional.empty(), max, bytes);
        List<Entry> read = new ArrayList<>(page.entries());
        while (page.more()) {
          page =
              log.latest(state, Optional.of(LogPosition.of(read.get(read.size() - 1))), max, bytes);
          assertTrue(read.addAll(page.entries()), "more promises an entry");
          assertTrue(read.size() <= visible.size(), "no entry is repeated");
        }
        Collections.reverse(read);
        assertEquals(visible, read);
      }
    }
  }

  @Test
  void oneOriginsPagesAreItsSequences() {
    for (Origin origin : ORIGINS) {
      List<Entry> expected = visible.stream().filter(e -> e.origin().equals(origin)).toList();
      var first = log.page(state, origin, 0, 30, Long.MAX_VALUE);
      assertTrue(first.more());
      assertEquals(expected.subList(0, 30), first.entries());
      var rest = log.page(state, origin, 30, 30, Long.MAX_VALUE);
      assertFalse(rest.more());
      assertEquals(expected.subList(30, 50), rest.entries());
      assertEquals(new LogPage(List.of(), false), log.page(state, origin, 50, 30, Long.MAX_VALUE));
    }
    assertEquals(new LogPage(List.of(), false), log.page(state, LATER, 0, 30, 1));
    assertEquals(new LogPage(List.of(), false), log.page(state, new Origin("none", 0), 0, 30, 1));
  }

  @Test
  void anEntryIsFoundByItsOriginAndSequenceOnceItIsInTheState() {
    for (Entry entry : visible) {
      assertEquals(Optional.of(entry), log.entry(state, entry.origin(), entry.sequence()));
    }
    assertEquals(Optional.empty(), log.entry(state, ORIGINS.get(0), 50));
    assertEquals(Optional.empty(), log.entry(state, ORIGINS.get(0), -1));
    assertEquals(Optional.empty(), log.entry(state, LATER, 0));
    assertEquals(Optional.empty(), log.entry(state, new Origin("none", 0), 0));
  }

  @Test
  void aBatchHasTheEntriesThatExist() {
    Origin origin = ORIGINS.get(0);
    assertEquals(
        List.of(log.entry(state, origin, 3).get(), log.entry(state, origin, 40).get()),
        log.smallEntries(origin, List.of(3L, 40L, 999L)));
  }
}
