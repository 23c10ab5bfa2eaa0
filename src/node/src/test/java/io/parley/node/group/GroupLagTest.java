package io.parley.node.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.VersionVector;
import io.parley.group.Groups;
import io.parley.node.group.GroupLag.Lag;
import io.parley.node.state.WholeLog;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.Partitions;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupLagTest {
  private static final List<VersionVector> START =
      Collections.nCopies(PolledNode.PARTITIONS, VersionVector.EMPTY);

  private final PolledNode node = new PolledNode();
  private final GroupLag lag =
      new GroupLag(node, new WholeLog(node, node.replica.store(), node.index, null));
  private final Backlog backlog = new Backlog(node.index, node.group().definition());
  private final Random random = new Random(1);

  private List<Entry> fill(Replica replica, String stream, int count) {
    return Replicas.write(
            replica,
            batch ->
                random
                    .ints(count, 0, 3)
                    .forEach(
                        partition -> batch.append(PolledNode.entry(stream, partition, null, 0))))
        .changes()
        .entries();
  }

  @Test
  void lagFollowsAppendsTimeAcknowledgementsAndRewinds() {
    node.now += 1_000_000;
    node.append(0);
    node.now += 2_000_000;
    Entry second = node.append(1);
    node.append(1);
    node.append(PolledNode.entry("other", 2, null, 1));
    node.now += 500_000;
    Lag none = new Lag(0, 0, true);
    assertEquals(
        new GroupLag.Report(
            new Lag(3, 2.5, true),
            List.of(new Lag(1, 2.5, true), new Lag(2, 0.5, true), none, none)),
        lag.of(node.group()));

    node.indexReads = 0;
    node.now += 1_000_000;
    node.renew("m");
    assertEquals(new Lag(3, 3.5, true), lag.of(node.group()).total());
    assertEquals(0, node.indexReads);

    VersionVector end = node.state().version();
    node.progress(progress -> progress.acknowledge(Map.of(0, end, 1, end), Set.of()));
    assertEquals(none, lag.of(node.group()).total());

    node.commit(batch -> Groups.rewind(batch, "g", second.timestamp(), false));
    assertEquals(new Lag(2, 1.5, true), lag.of(node.group()).total());
  }

  @Test
  void countsAgreeWithTheLogWhileCursorsMoveEitherWay() {
    Replica peer = Replicas.open("b");
    List<Entry> log = new ArrayList<>();
    List<VersionVector> past = new ArrayList<>(START);
    for (int round = 0; round < 60; round++) {
      log.addAll(
          fill(
              random.nextBoolean() ? peer : node.replica, "orders", 256 * (1 + random.nextInt(2))));
      fill(peer, "other", 5);
      Replicas.merge(node.replica, peer, 1 << 19);
      past.add(node.state().version());
      List<VersionVector> cursors =
          random.ints(PolledNode.PARTITIONS, 0, past.size()).mapToObj(past::get).toList();
      for (int blocks : List.of(0, 2, 100)) {
        Backlog.Result result = backlog.count(node.state(), cursors, new Backlog.Budget(blocks));
        assertTrue(result.exact() || blocks < 100);
        IntStream.range(0, cursors.size())
            .forEach(partition -> check(result, log, partition, cursors.get(partition)));
      }
    }
  }

  private static void check(
      Backlog.Result result, List<Entry> log, int partition, VersionVector cursor) {
    var unread =
        log.stream()
            .filter(
                entry ->
                    Partitions.of(entry, PolledNode.PARTITIONS) == partition
                        && !EntryRef.of(entry).isCoveredBy(cursor))
            .mapToLong(Entry::timestamp)
            .summaryStatistics();
    long entries = result.counts().entries()[partition];
    long oldest = result.counts().oldest()[partition];
    assertTrue(entries <= unread.getCount() && oldest >= unread.getMin());
    if (result.exact()) {
      assertEquals(List.of(unread.getCount(), unread.getMin()), List.of(entries, oldest));
    }
  }

  @Test
  void aLargeBacklogIsCountedInStepsAndOnlyOnce() {
    fill(node.replica, "orders", 10 * Backlog.BLOCK_ENTRIES);
    for (boolean exact : List.of(false, false, true)) {
      node.indexReads = 0;
      assertEquals(exact, backlog.count(node.state(), START, new Backlog.Budget(3)).exact());
      assertTrue(node.indexReads <= 4);
    }
    node.append(0);
    node.indexReads = 0;

    Backlog.Result result = backlog.count(node.state(), START, new Backlog.Budget(3));

    assertEquals(10 * Backlog.BLOCK_ENTRIES + 1, Arrays.stream(result.counts().entries()).sum());
    assertEquals(1, node.indexReads);
  }

  @Test
  void aDamagedEntryMakesTheLagInexactUntilItsRepair() {
    node.indexFailure = new DamagedException(Damage.entry(node.append(0).origin(), 0));
    assertFalse(lag.of(node.group()).total().exact());
    node.indexFailure = null;
    assertEquals(new Lag(1, 0, true), lag.of(node.group()).total());
  }
}
