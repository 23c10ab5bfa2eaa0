package io.parley.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.replica.internal.feed.FeedReader;
import io.parley.replica.internal.scan.CellMerge;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class PartitionFeedTest {
  private static final int COUNT = 4;
  private static final EntryFilter ORDERS =
      EntryFilter.ALL.inStreams(List.of(new StreamPattern("orders")));

  private static NewEntry entry(String stream, String key, String id, int size) {
    return new NewEntry(
        stream,
        "a/b",
        new byte[size],
        new EntryAttributes(key, id == null ? null : Identity.of(id), null));
  }

  private static Entry append(Replica replica, NewEntry entry) {
    return Replicas.write(replica, batch -> batch.append(entry)).changes().entries().get(0);
  }

  private static PartitionFeed read(
      Replica at, Map<Integer, VersionVector> cursors, int max, long bytes) {
    return PartitionFeed.read(
        at.store(),
        ((MemoryStore) at.store()).index(),
        at.state(),
        cursors,
        COUNT,
        ORDERS,
        LostWrites.NONE,
        max,
        bytes);
  }

  /** Equal for the copies of an entry. */
  private static Object content(Entry entry) {
    return entry.header().identity() == null
        ? entry.stamp()
        : List.of(entry.attributes(), entry.payload().length);
  }

  /** What one partition has yet to get, computed from the whole log. */
  private static List<Entry> model(List<Entry> log, int partition, VersionVector cursor) {
    List<Entry> own =
        log.stream()
            .filter(ORDERS::matches)
            .filter(entry -> Partitions.of(entry, COUNT) == partition)
            .toList();
    Set<Object> seen = new HashSet<>();
    own.stream()
        .filter(entry -> EntryRef.of(entry).isCoveredBy(cursor))
        .forEach(entry -> seen.add(content(entry)));
    return own.stream().filter(entry -> seen.add(content(entry))).toList();
  }

  @Property(tries = 300)
  void i15EachPartitionGetsWhatItsOwnCursorLacksInLogOrder(@ForAll long seed) {
    Random random = new Random(seed);
    List<Replica> nodes = Stream.of("a", "b", "c").map(Replicas::open).toList();
    List<VersionVector> past = new ArrayList<>(List.of(VersionVector.EMPTY));
    for (int step = 0; step < 60; step++) {
      Replica node = nodes.get(random.nextInt(3));
      if (random.nextInt(8) == 0) {
        Replicas.merge(node, nodes.get(random.nextInt(3)), 1 << 20);
      }
      append(
          node,
          entry(
              random.nextInt(6) == 0 ? "other" : "orders",
              random.nextBoolean() ? null : "k" + random.nextInt(3),
              random.nextInt(4) == 0 ? null : "id" + random.nextInt(5),
              random.nextInt(2)));
      past.add(node.state().version());
    }
    nodes.forEach(into -> nodes.forEach(from -> Replicas.merge(into, from, 1 << 20)));
    Replica any = nodes.get(0);
    List<Entry> log =
        Feed.read(any.store(), any.state(), VersionVector.EMPTY, 1000, 1 << 20).entries();
    Map<Integer, VersionVector> start = new TreeMap<>();
    random
        .ints(random.nextInt(6), 0, COUNT)
        .forEach(partition -> start.put(partition, past.get(random.nextInt(past.size()))));
    List<Entry> expected = new ArrayList<>();
    start.forEach((partition, cursor) -> expected.addAll(model(log, partition, cursor)));
    expected.sort(CellMerge.ORDER);

    List<Entry> got = new ArrayList<>();
    Map<Integer, VersionVector> cursors = start;
    boolean more = true;
    for (int pages = 0; more; pages++) {
      int max = 1 + random.nextInt(8);
      PartitionFeed page =
          read(nodes.get(random.nextInt(3)), cursors, max, 1 + random.nextInt(4000));
      assertTrue(page.entries().size() <= max && pages <= log.size());
      cursors.forEach(
          (partition, before) -> assertTrue(page.cursors().get(partition).covers(before)));
      for (Entry entry : page.entries()) {
        assertEquals(
            log.stream().anyMatch(other -> conflict(entry, other)), page.isConflict(entry));
      }
      got.addAll(page.entries());
      cursors = page.cursors();
      more = page.more();
    }

    assertEquals(expected, got);
    assertEquals(start.keySet(), cursors.keySet());
    cursors.values().forEach(cursor -> assertEquals(any.state().version(), cursor));
  }

  private static boolean conflict(Entry entry, Entry other) {
    return entry.header().identity() != null
        && entry.header().identity().equals(other.header().identity())
        && ORDERS.matches(other)
        && !content(entry).equals(content(other));
  }

  @Test
  void i15OnlyTheCursorOfTheEntrysPartitionMakesItWaitOrADuplicate() {
    Replica a = Replicas.open("a");
    Replica b = Replicas.open("b");
    Entry first = append(a, entry("orders", "k", "id", 1));
    append(b, entry("orders", "k", "id", 1));
    int own = Partitions.of(first, COUNT);
    int other = (own + 1) % COUNT;
    var ownAhead = Map.of(own, b.state().version(), other, VersionVector.EMPTY);
    var otherAhead = Map.of(other, b.state().version(), own, VersionVector.EMPTY);

    assertTrue(read(a, ownAhead, 10, 1 << 20).behind());
    assertEquals(ownAhead, read(a, ownAhead, 10, 1 << 20).cursors());
    assertEquals(List.of(first), read(a, otherAhead, 10, 1 << 20).entries());

    Replicas.merge(a, b, 1 << 20);
    assertEquals(List.of(), read(a, ownAhead, 10, 1 << 20).entries());
    assertEquals(List.of(first), read(a, otherAhead, 10, 1 << 20).entries());
  }

  @Test
  void i8APageEndsAmongTheEntriesOfOtherPartitions() {
    Replica a = Replicas.open("a");
    NewEntry foreign = entry("orders", "k", null, 0);
    int own = (Partitions.of(append(a, foreign), COUNT) + 1) % COUNT;
    Replicas.write(
        a, batch -> Collections.nCopies(FeedReader.MAX_IGNORED, foreign).forEach(batch::append));

    PartitionFeed page = read(a, Map.of(own, VersionVector.EMPTY), 1, Long.MAX_VALUE);

    assertEquals(List.of(), page.entries());
    assertTrue(page.more());
    assertFalse(read(a, page.cursors(), 1, Long.MAX_VALUE).more());
  }

  @Test
  void refusesAPartitionThatTheGroupLacks() {
    assertThrows(
        InvalidInputException.class,
        () -> read(Replicas.open("a"), Map.of(COUNT, VersionVector.EMPTY), 1, 1));
  }
}
