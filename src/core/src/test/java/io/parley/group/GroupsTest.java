package io.parley.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.VersionVector;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.it.Tier;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.merkle.Hash;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.MemberCell;
import io.parley.replica.Move;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.StateRef;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupsTest {
  private final LocalNetwork network = new LocalNetwork(1_700_000_000_000_000L, 1);
  private final Site a = new Site("a");
  private final Site b = new Site("b");

  private final class Site {
    final MemoryStore store = new MemoryStore();
    final LocalNode node;

    Site(String id) {
      node = network.join(id, store);
    }

    <T> T get(Function<WriteBatch, T> write) {
      T result = node.write(write);
      network.settle();
      return result;
    }

    void run(Consumer<WriteBatch> write) {
      get(
          batch -> {
            write.accept(batch);
            return true;
          });
    }

    Group group() {
      return Group.get(store::named, "g", network.time());
    }

    void create(int partitions) {
      run(
          batch ->
              Groups.put(
                  batch,
                  "g",
                  new Groups.Options(null, partitions, 0, Duration.ofMinutes(10), 2, 2)));
    }

    Members.Lease renew(String member, Integer... holding) {
      return get(batch -> Members.renew(batch, "g", member, Set.of(holding)));
    }

    EntryRef append() {
      return EntryRef.of(get(batch -> batch.append("text/plain", new byte[1])));
    }

    Progress progress(WriteBatch batch) {
      return new Progress(batch, store.index(), "g", group().epoch().toString(), node.id());
    }

    void acknowledge(EntryRef... replayed) {
      run(
          batch ->
              progress(batch).acknowledge(Map.of(0, node.state().version()), Set.of(replayed)));
    }

    FailedEntry fail(EntryRef ref) {
      return get(batch -> progress(batch).fail(ref, "first\nsecond"));
    }

    EntryRef park() {
      EntryRef ref = append();
      assertFalse(fail(ref).parked());
      assertTrue(fail(ref).parked());
      acknowledge();
      return ref;
    }

    PartitionCheckpoint checkpoint(int size) {
      append();
      List<StateRef> states = List.of(new StateRef("s", 1, size, Hash.sha256()));
      return get(
          batch -> progress(batch).checkpoint(0, node.state().version(), states, List.of(), size));
    }

    /** Stores a state at the end of the log, with these entries parked. */
    PartitionCheckpoint checkpointParking(EntryRef... refs) {
      List<StateRef> states = List.of(new StateRef("s", 1, 1, Hash.sha256()));
      List<FailedEntry> parked =
          Stream.of(refs).map(ref -> FailedEntry.of(ref, 1, "no", 0, true)).toList();
      return get(batch -> progress(batch).checkpoint(0, node.state().version(), states, parked, 1));
    }

    void rewind(long from) {
      run(batch -> Groups.rewind(batch, "g", from, true));
    }

    /** Lets some time pass first, so that "now" is after all earlier writes of both sites. */
    void rewindToNow() {
      network.round();
      rewind(now());
    }

    long now() {
      return get(WriteBatch::nextTimestamp);
    }

    void request(EntryRef ref, boolean discard) {
      run(batch -> Groups.requestReplay(batch, "g", Set.of(ref), discard));
    }

    List<EntryRef> parked() {
      return group().partition(0).parked().stream().map(FailedEntry::ref).toList();
    }
  }

  @BeforeEach
  void heal() {
    network.reconnect("b");
    for (int i = 0; i < 10; i++) {
      network.round();
    }
    assertEquals(a.node.state().version(), b.node.state().version());
  }

  private void splitWithTwoOwners() {
    network.cutOff("b");
    for (Site site : List.of(a, b)) {
      site.create(1);
      site.renew(site.node.id());
    }
  }

  private static void assertRefused(Reason reason, Executable request) {
    assertEquals(reason, assertThrows(GroupRefusedException.class, request).reason());
  }

  @Test
  void aPartitionMovesOnlyOnceItsOwnerReleasesIt() {
    a.create(2);
    assertEquals(List.of(0, 1), a.renew("a").partitions());
    assertEquals(
        List.of(1),
        Moves.preview(a.group(), Set.of("b"), Set.of(), Map.of()).stream()
            .map(Move::partition)
            .toList());
    assertEquals(List.of(1), b.renew("b").pending());
    assertEquals(List.of(1), a.renew("a", 0, 1).revoked());
    assertEquals(List.of(), b.renew("b").partitions());
    a.renew("a", 0);
    assertEquals(List.of(1), b.renew("b").partitions());
    Move move = a.group().moves().get(0);
    assertEquals(new Move(move.time(), 1, "a", "b", 0, Move.Reason.JOINED), move);
    assertEquals(3, a.group().statistics().moves());
  }

  @Test
  void anExpiredMemberLosesItsPartitionsAndCannotCheckpoint() {
    a.create(1);
    network.advanceTo(a.renew("a").expires() + 10);
    assertEquals(List.of(0), b.renew("b").partitions());
    assertEquals(Move.Reason.EXPIRED, a.group().moves().get(0).reason());
    assertRefused(Reason.NOT_OWNER, () -> a.checkpoint(1));
    assertEquals(List.of(), a.renew("a", 0).held());
  }

  @Test
  @Tag(Tier.FULL)
  void formerMembersDisappear() {
    a.create(1);
    for (int i = 0; i < MemberCell.WINDOW; i++) {
      String member = "m" + i;
      a.renew(member);
      a.run(batch -> Members.leave(batch, "g", member));
    }
    assertEquals(MemberCell.WINDOW / 2, b.store.all(MemberCell.KIND).size());
  }

  @Test
  void anIdleMemberWritesNothing() {
    a.create(1);
    a.renew("a");
    a.park();
    VersionVector before = a.node.state().version();
    a.create(1);
    a.renew("a");
    a.acknowledge();
    assertEquals(before, a.node.state().version());
  }

  @Test
  void withoutStateBothSidesCursorsAndParkedEntriesSurviveASplit() {
    splitWithTwoOwners();
    List<EntryRef> parked = List.of(a.park(), b.park());
    heal();
    assertTrue(
        parked.stream().allMatch(ref -> ref.isCoveredBy(b.group().partition(0).latest().cursor())));
    a.append();
    a.acknowledge();
    assertEquals(parked, b.parked());
    assertEquals(1, b.store.named(PartitionCell.KIND, "g/0").size());
  }

  @Test
  void withStateOneSideWinsWholeAndTheOtherIsItsFallback() {
    splitWithTwoOwners();
    PartitionCheckpoint first = a.checkpoint(1);
    network.round();
    PartitionCheckpoint second = b.checkpoint(2);
    heal();
    assertEquals(List.of(second, first), a.group().partition(0).checkpoints());
    assertRefused(Reason.CONFLICT, a::acknowledge);
  }

  @Test
  void creatingAGroupAtACutOffNodeDoesNotReplaceTheOlderOne() {
    network.cutOff("b");
    a.create(1);
    a.renew("a");
    PartitionCheckpoint kept = a.checkpoint(1);
    network.round();
    b.create(2);
    b.renew("b");
    b.checkpoint(2);
    heal();
    assertEquals(List.of(kept), b.group().partition(0).checkpoints());
    assertRefused(Reason.CONFLICT, () -> b.create(2));
  }

  @Test
  void aReplayThatFailsStaysParked() {
    a.create(1);
    a.renew("a");
    EntryRef fixed = a.park();
    EntryRef broken = a.park();
    b.run(batch -> Groups.requestReplay(batch, "g", null, false));
    assertEquals("first second", a.fail(broken).error());
    a.acknowledge(fixed, broken);
    assertEquals(List.of(broken), b.parked());
    assertEquals(List.of(), b.group().partition(0).toReplay());
    b.run(batch -> Groups.requestReplay(batch, "g", Set.of(broken), true));
    a.acknowledge();
    assertEquals(List.of(), b.group().partition(0).latest().failed());
  }

  @Test
  void onlyCheckpointsWithOtherStatesPushOlderOnesOut() {
    a.create(1);
    a.renew("a");
    Stream.of(1, 2, 3, 3).forEach(a::checkpoint);
    assertEquals(
        List.of(3L, 2L),
        b.group().partition(0).checkpoints().stream().map(PartitionCheckpoint::bytes).toList());
    assertEquals(new Group.Statistics(1, 1, 3, 2.0, 3, 0), b.group().statistics());
  }

  @Test
  void aRewindNeedsConsentToDiscardStateAndFencesOldCursors() {
    a.create(1);
    a.renew("a");
    a.checkpoint(1);
    String epoch = a.group().epoch().toString();
    assertRefused(Reason.CONFLICT, () -> a.run(batch -> Groups.rewind(batch, "g", 0, false)));
    a.run(batch -> Groups.rewind(batch, "g", 0, true));
    assertEquals(List.of(), b.group().partition(0).checkpoints());
    assertRefused(Reason.STALE_EPOCH, () -> b.group().requireEpoch(epoch));
  }

  @Test
  void aRewindKeepsTheParkedEntriesThatItDoesNotDeliver() {
    a.create(1);
    a.renew("a");
    EntryRef waiting = a.park();
    EntryRef discarded = a.park();
    EntryRef plain = a.park();
    long between = a.now();
    EntryRef later = a.park();
    a.request(waiting, false);
    a.request(discarded, true);
    List<FailedEntry> before = a.group().partition(0).parked();

    b.rewind(between);
    assertEquals(before.subList(0, 2), a.group().partition(0).parked());
    assertEquals(before.subList(0, 1), a.group().partition(0).toReplay());
    assertFalse(later.isCoveredBy(a.group().partition(0).latest().cursor()));

    // This one overtakes the delivery that the first has promised.
    b.rewindToNow();
    assertEquals(List.of(waiting, plain, later), a.parked());
    a.acknowledge(waiting);
    assertEquals(3, a.fail(plain).tries());
    assertEquals(List.of(plain, later), b.parked());

    b.rewind(0);
    assertEquals(List.of(), a.group().partition(0).checkpoints());
    a.acknowledge();
    b.rewindToNow();
    assertEquals(List.of(), a.parked());
  }

  @Test
  void aCheckpointThatDoesNotKnowALeftOverEntryKeepsIt() {
    a.create(1);
    a.renew("a");
    EntryRef ref = a.append();
    a.checkpointParking(ref);
    a.rewindToNow();
    assertFalse(a.group().partition(0).hasState());
    for (int i = 0; i < 2; i++) {
      assertNotEquals(a.checkpointParking().id(), b.group().partition(0).latest().id());
      assertEquals("no", b.group().partition(0).leftOver().get(0).error());
    }
    a.request(ref, false);
    a.checkpointParking();
    assertEquals(List.of(), b.parked());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEntryThatIsParkedDuringARewindStaysParkedAndIsReplayedOnce(boolean withState) {
    b.create(1);
    b.renew("b");
    EntryRef first = b.append();
    b.checkpointParking(first);
    network.cutOff("b");
    EntryRef second = b.append();
    b.checkpointParking(first, second);
    a.rewindToNow();
    a.run(batch -> Members.leave(batch, "g", "b"));
    a.renew("a");
    Consumer<EntryRef> replay =
        ref -> {
          a.request(ref, false);
          if (withState) {
            a.checkpointParking();
          } else {
            a.acknowledge(ref);
          }
        };
    replay.accept(first);
    heal();
    assertEquals(List.of(second), a.parked());
    assertEquals(List.of(second), b.parked());
    replay.accept(second);
    assertEquals(List.of(), b.parked());
    b.rewindToNow();
    assertEquals(List.of(), a.parked());
  }

  @Test
  void anEntryThatIsParkedDuringARewindToBeforeItIsOnlyDelivered() {
    splitWithTwoOwners();
    long start = a.now();
    heal();
    a.run(batch -> Members.leave(batch, "g", "a"));
    b.renew("b");
    network.cutOff("b");
    EntryRef ref = b.park();
    a.rewind(start);
    heal();
    assertEquals(List.of(), a.group().partition(0).checkpoints());
    a.rewindToNow();
    assertEquals(List.of(ref), b.parked());
  }

  @Test
  void ofTwoConcurrentRewindsNeitherLosesAParkedEntry() {
    splitWithTwoOwners();
    Set<EntryRef> refs = Set.of(a.park(), b.park());
    a.rewindToNow();
    b.rewindToNow();
    heal();
    assertEquals(refs, Set.copyOf(a.parked()));
    assertEquals(refs, Set.copyOf(b.parked()));
  }

  @Test
  void aDeletionAlsoRemovesWhatTheOtherSideWrote() {
    splitWithTwoOwners();
    a.run(batch -> Groups.delete(batch, "g"));
    b.run(batch -> Groups.rewind(batch, "g", 0, false));
    b.checkpointParking(b.append());
    heal();
    assertRefused(Reason.UNKNOWN, b::group);
    assertEquals(0, b.node.state().usage().names());
    b.create(4);
    assertEquals(new Group.Statistics(0, 0, 0, 0, 0, 0), a.group().statistics());
  }
}
