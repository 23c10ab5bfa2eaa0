package io.parley.node.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.log.LogEvents;
import io.parley.api.stream.EventSource;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.group.GroupRefusedException;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.group.Groups;
import io.parley.node.group.PollService.Item;
import io.parley.node.group.PollService.Request;
import io.parley.node.group.PollService.Result;
import io.parley.node.state.FeedService;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.Identity;
import io.parley.replica.MemberCell;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class PollTest {
  private static final long SECOND = 1_000_000;

  private final PolledNode node = new PolledNode();
  private final PollService service = new PollService(node, node.replica.store(), node.index);
  private int groupReads;

  @BeforeEach
  void join() {
    node.renew("m");
  }

  private Poll open(
      String epoch, Map<Integer, VersionVector> cursors, int max, EntryRef... replay) {
    return service.open(
        () -> {
          groupReads++;
          return node.group();
        },
        new Request(
            "m",
            epoch,
            cursors == null ? null : new TreeMap<>(cursors),
            List.of(replay),
            max,
            Duration.ofMinutes(1)),
        () -> node.now);
  }

  private Result stored(int max) {
    return open(null, null, max).read();
  }

  private Poll waiting() {
    Poll poll = open(null, null, 10);
    poll.read();
    assertTrue(poll.shouldWait());
    return poll;
  }

  private static List<Entry> entries(Result page) {
    return page.items().stream().map(Item::entry).toList();
  }

  private void acknowledge(Result page) {
    Set<EntryRef> replayed =
        page.items().stream()
            .filter(Item::replay)
            .map(item -> EntryRef.of(item.entry()))
            .collect(Collectors.toSet());
    node.progress(progress -> progress.acknowledge(page.cursors(), replayed));
  }

  private Entry park(Entry entry) {
    node.progress(progress -> progress.fail(EntryRef.of(entry), "failed"));
    return entry;
  }

  private void requestReplay() {
    node.commit(batch -> Groups.requestReplay(batch, "g", null, false));
  }

  /** Returns a partition of the second member. */
  private int addMember() {
    List.of("other", "m", "other").forEach(node::renew);
    return node.group().ownedBy("other").get(0);
  }

  private static void assertRefused(Reason reason, Executable call) {
    assertEquals(reason, assertThrows(GroupRefusedException.class, call).reason());
  }

  @Test
  void aMemberGetsOnlyItsPartitionsUntilItAcknowledges() {
    int foreign = addMember();
    node.append(foreign);
    Entry own = node.append(node.group().ownedBy("m").get(0));

    assertEquals(List.of(own), entries(stored(10)));
    assertEquals(List.of(own), entries(stored(10)));
    acknowledge(stored(10));
    assertEquals(List.of(), entries(stored(10)));
    assertRefused(Reason.NOT_OWNER, () -> open(null, Map.of(foreign, VersionVector.EMPTY), 1));
  }

  @Test
  void aParkedEntryIsSkippedAndItsReplayEndsAWait() {
    Entry parked = park(node.append(0));
    Entry next = node.append(0);
    assertEquals(List.of(next), entries(stored(10)));
    acknowledge(stored(10));
    Poll poll = waiting();

    requestReplay();

    assertTrue(poll.isReassigned());
    Result page = poll.read();
    assertEquals(List.of(new Item(parked, 0, false, true)), page.items());
    acknowledge(page);
    assertEquals(List.of(), entries(stored(10)));
  }

  @Test
  void theReplayOfARestampedEntryDeliversItsCopy() {
    Entry parked = park(node.append(0));
    acknowledge(stored(10));
    node.replica.reissue(node.replica.restamping(node.now, parked.timestamp() - 1), 99);
    node.replica.reload();
    requestReplay();

    Result page = stored(10);

    assertEquals(List.of(EntryRef.of(entries(page).get(0))), page.replayed());
    assertEquals(List.of(new Origin("a", 99)), entries(page).stream().map(Entry::origin).toList());
    node.progress(progress -> progress.acknowledge(page.cursors(), Set.copyOf(page.replayed())));
    assertEquals(List.of(), node.group().partition(0).parked());
  }

  @Test
  void aReplayThatTheCursorHasNotPassedComesOnce() {
    Entry parked = park(node.append(0));
    Poll poll = waiting();
    requestReplay();

    assertEquals(List.of(new Item(parked, 0, false, true)), poll.read().items());
    acknowledge(stored(1));
    assertEquals(List.of(), entries(stored(10)));
  }

  @Test
  void namedReplaysObeyThePageLimitsAndKeepTheirConflicts() {
    EntryRef[] large =
        IntStream.range(0, 3)
            .mapToObj(
                i ->
                    EntryRef.of(
                        node.append(PolledNode.entry("orders", 0, Identity.of("id"), 600_000 + i))))
            .toArray(EntryRef[]::new);
    var cursors = Map.of(0, node.state().version());
    node.append(0);

    Result page = open(null, cursors, 10, large).read();

    assertEquals(List.of(true, true), page.items().stream().map(Item::conflict).toList());
    assertEquals(cursors, page.cursors());
    assertTrue(page.more());
    assertEquals(1, open(null, cursors, 1, large).read().items().size());
    assertEquals(
        List.of(true, false),
        open(null, cursors, 10, large[2]).read().items().stream().map(Item::replay).toList());
  }

  @Test
  void aReplayShowsNoOtherStreamOrPartitionAndWaitsForAMissingEntry() {
    var cursors = Map.of(0, VersionVector.EMPTY);
    for (Entry other :
        List.of(node.append(1), node.append(PolledNode.entry("secret", 0, null, 1)))) {
      assertThrows(
          InvalidInputException.class, () -> open(null, cursors, 1, EntryRef.of(other)).read());
    }
    EntryRef missing = new EntryRef(new Origin("b", 1), 7);
    Poll poll = open(null, cursors, 1, missing);
    assertTrue(poll.read().behind());
    assertTrue(missing.isCoveredBy(poll.needed()));
  }

  @Test
  void renewalsNeitherEndAWaitNorReadTheLog() {
    addMember();
    Poll poll = waiting();
    node.indexReads = 0;
    groupReads = 0;

    for (int round = 0; round < 5; round++) {
      node.now += 6 * SECOND;
      List.of("m", "other").forEach(node::renew);
      for (int tick = 0; tick < 3; tick++) {
        assertFalse(poll.hasEntries() || poll.isReassigned());
      }
    }

    assertEquals(0, node.indexReads);
    assertEquals(5, groupReads);
    assertEquals(Duration.ofSeconds(5), poll.timeout());
  }

  @Test
  void aWaitReadsEachForeignEntryOnceAndEndsAtItsOwn() {
    int foreign = addMember();
    Poll poll = waiting();
    node.indexReads = 0;
    groupReads = 0;
    for (int i = 0; i < 50; i++) {
      node.append(foreign);
      assertFalse(poll.hasEntries() || poll.isReassigned());
    }
    assertEquals(List.of(50, 0), List.of(node.indexReads, groupReads));

    Entry own = node.append(node.group().ownedBy("m").get(0));

    assertTrue(poll.hasEntries());
    assertEquals(List.of(own), entries(poll.read()));
  }

  @Test
  void aJoinAnExpiryAndAReleaseEachEndAWait() {
    Poll beforeJoin = waiting();
    node.renew("other");
    assertTrue(beforeJoin.isReassigned());

    node.now += 10 * SECOND;
    node.renew("m");
    Poll beforeExpiry = waiting();
    node.now += 6 * SECOND;
    assertTrue(beforeExpiry.isReassigned());

    int foreign = addMember();
    node.commit(batch -> Groups.assign(batch, "g", foreign, "m"));
    Poll beforeRelease = waiting();
    node.renew("other");
    assertTrue(beforeRelease.isReassigned());
  }

  @Test
  void aRewindDuringAWaitStartsOverOrIsRefused() {
    Entry entry = node.append(0);
    acknowledge(stored(10));
    Poll unfenced = waiting();
    Poll fenced = open(node.group().epoch().toString(), null, 10);
    fenced.read();

    node.commit(batch -> Groups.rewind(batch, "g", 0, false));

    assertTrue(unfenced.isReassigned());
    assertEquals(List.of(entry), entries(unfenced.read()));
    assertRefused(Reason.STALE_EPOCH, fenced::read);
  }

  @Test
  void leasesAreNoEventsAndNoLagOfTheLog() {
    FeedService feed = new FeedService(node, node.replica.store(), node.index);
    LogEvents events = new LogEvents(feed, VersionVector.EMPTY, EntryFilter.ALL);
    for (int i = 0; i < 600; i++) {
      node.now += 6 * SECOND;
      node.renew("m");
      assertEquals(new EventSource.EventPage(List.of(), false), events.next());
    }
    assertEquals(Optional.empty(), feed.oldest(VersionVector.EMPTY, EntryFilter.ALL));
    assertEquals(1, node.replica.store().all(MemberCell.KIND).size());
  }
}
