package io.parley.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.merkle.Hash;
import io.parley.replica.Deduplicator.Result;
import io.parley.replica.Deduplicator.Status;
import io.parley.replica.internal.feed.FeedReader;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeduplicationTest {
  private final Replica a = Replicas.open("a");
  private final Replica b = Replicas.open("b");
  private int lookups;
  private final LogIndex index =
      (LogIndex)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {LogIndex.class},
              (proxy, method, arguments) -> {
                lookups += method.getName().equals("locate") ? 1 : 0;
                return method.invoke(((MemoryStore) a.store()).index(), arguments);
              });
  private final Deduplicator deduplicator = new Deduplicator(index);

  private static NewEntry order(Identity identity, int size) {
    return new NewEntry("orders", "a/b", new byte[size], new EntryAttributes("k", identity, null));
  }

  private static NewEntry order(int id) {
    return order(Identity.of("id" + id), 1);
  }

  private static Entry append(Replica replica, NewEntry entry) {
    return Replicas.write(replica, batch -> batch.append(entry)).changes().entries().get(0);
  }

  private Feed read(ReplicaState state, VersionVector after, EntryFilter filter, int max) {
    return Feed.read(a.store(), index, state, after, filter, LostWrites.NONE, max, 1 << 20);
  }

  @Test
  void anAppendSeesStoredStagedAndReceivedEntriesWithOneLookup() throws RefusedException {
    Entry stored = append(a, order(0));
    Entry received = append(b, order(1));
    WriteBatch batch = a.begin(Replicas.NOW);
    batch.apply(Replicas.page(b, a).deltas(), Set.of(), origin -> Long.MAX_VALUE);
    Deduplicator.expect(batch, List.of(order(0).identity(), order(1).identity()));
    List<Entry> first = List.of(stored, received, deduplicator.append(batch, order(2)).entry());

    for (int i = 0; i < 3; i++) {
      assertEquals(
          new Result(Status.DUPLICATE, first.get(i)), deduplicator.append(batch, order(i)));
      assertEquals(
          new Result(Status.CONFLICT, first.get(i)),
          deduplicator.append(batch, order(Identity.of("id" + i), 2)));
    }
    assertEquals(3, batch.result().entries());
    assertEquals(1, lookups);
  }

  @Test
  void aRollbackFreesOnlyItsOwnIdentities() {
    WriteBatch batch = a.begin(Replicas.NOW);
    deduplicator.append(batch, order(0));
    assertThrows(
        IllegalStateException.class,
        () ->
            batch.together(
                () -> {
                  deduplicator.append(batch, order(1));
                  deduplicator.append(batch, order(2));
                  throw new IllegalStateException();
                }));

    assertEquals(Status.DUPLICATE, deduplicator.append(batch, order(0)).status());
    assertEquals(Status.NEW, deduplicator.append(batch, order(1)).status());
  }

  @Test
  void i15ANodeThatIsBehindEndsThePageBeforeAnIdentityAndSkipsItLater() {
    Entry plain = append(a, order(null, 1));
    append(a, order(0));
    append(b, order(0));
    Feed during = read(a.state(), b.state().version(), EntryFilter.ALL, 10);
    Replicas.merge(a, b, 1 << 20);

    assertEquals(List.of(plain), during.entries());
    assertTrue(during.behind());
    assertEquals(
        new Feed(List.of(), a.state().version(), false),
        read(a.state(), during.next(), EntryFilter.ALL, 10));
  }

  @Test
  void aCopyOutsideTheFilterHidesNothing() {
    append(a, order(0));
    VersionVector after = a.state().version();
    Entry later = append(a, order(0));
    EntryFilter since = new EntryFilter(List.of(), null, later.timestamp(), Long.MAX_VALUE);

    assertEquals(List.of(later), read(a.state(), after, since, 10).entries());
  }

  @Test
  void aConflictShowsOnceTheStateHasBothEntries() {
    Entry one = append(a, order(0));
    ReplicaState published = a.state();
    Entry other = append(a, order(Identity.of("id0"), 2));

    assertEquals(
        new Feed(List.of(one), published.version(), false),
        read(published, VersionVector.EMPTY, EntryFilter.ALL, 10));
    assertEquals(
        Set.of(one.stamp(), other.stamp()),
        read(a.state(), VersionVector.EMPTY, EntryFilter.ALL, 10).conflicts());
  }

  @Test
  void i8APageSkipsALimitedNumberOfDuplicatesWithFewLookups() {
    for (int i = 0; i <= FeedReader.MAX_SKIPPED; i++) {
      append(a, order(i));
      append(b, order(i));
    }
    Replicas.merge(a, b, 1 << 20);
    Feed page = read(a.state(), b.state().version(), EntryFilter.ALL, 1);

    assertEquals(
        new Feed(
            List.of(), b.state().version().with(a.state().current(), FeedReader.MAX_SKIPPED), true),
        page);
    assertTrue(lookups < 16, "lookups: " + lookups);
  }

  @Test
  void onlyOldStableIdsWithOneCopyExpire() {
    List<NewEntry> all = List.of(order(0), order(1), order(1), order(Identity.of("s", 1), 1));
    all.forEach(entry -> append(a, entry));
    Set<Hash> identities = new HashSet<>(all.stream().map(NewEntry::identity).toList());

    index.expire(VersionVector.EMPTY, Long.MAX_VALUE, 10);
    index.expire(a.state().version(), Replicas.NOW, 10);
    assertEquals(identities, index.locate(identities).keySet());
    index.expire(a.state().version(), Long.MAX_VALUE, 10);
    assertEquals(
        Set.of(all.get(1).identity(), all.get(3).identity()), index.locate(identities).keySet());
  }

  @Test
  void aSourcesSequencesFormRangesInAnyOrderOfArrival() {
    IntStream.of(5, 2, 9, 1, 6).forEach(n -> append(a, order(Identity.of("s", n), 1)));

    assertEquals(
        List.of(new LogIndex.SequenceRange(1, 2), new LogIndex.SequenceRange(5, 6)),
        index.sequences("s", 2));
  }

  @Test
  void restampingKeepsTheFieldsAndTheIdentity() {
    Replicas.write(a, 2 * Replicas.NOW, batch -> batch.append(order(0)));
    a.store().restamp(a.restamping(Replicas.NOW, Replicas.NOW));
    a.reload();
    Entry moved = deduplicator.find(a.begin(Replicas.NOW), order(0)).orElseThrow().entry();
    Replicas.merge(b, a, 1 << 20);

    assertEquals(order(0).attributes(), moved.attributes());
    assertEquals(
        new LogIndex.StreamSummary(1, 1, Replicas.NOW + 1, Replicas.NOW + 1),
        index.streams().get("orders"));
    assertEquals(a.digest(), b.digest());
  }
}
