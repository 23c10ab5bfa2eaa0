package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Deduplicator;
import io.parley.replica.Deduplicator.Status;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntrySummary;
import io.parley.replica.Feed;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.LogIndex.SequenceRange;
import io.parley.replica.LogStart;
import io.parley.replica.LostWrites;
import io.parley.replica.NewEntry;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Producer;
import io.parley.replica.internal.identity.IdentityRecords;
import io.parley.replica.internal.identity.SourceNumbers;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The records of identities in a database, which joins a peer in memory. */
@NullMarked
class CutIdentitiesTest {
  private static final long MINUTE = 60_000_000;
  private static final long LATER = Replicas.NOW + 3 * MINUTE;

  @TempDir Path folder;
  private final Replica peer = Replicas.open("a");
  private final LogIndex peerIndex = ((MemoryStore) peer.store()).index();
  private Database database;
  private JpaStore store;
  private Replica node;

  /** A new, empty database. */
  Address address() throws SQLException {
    return Address.h2(folder);
  }

  @BeforeEach
  void open() throws SQLException {
    database = Database.at(address());
    store = database.store();
    node = Replica.open("b", store, 1, Replicas.MAX_AHEAD, new Random(1));
    for (LogIndex index : List.of(peerIndex, store.index())) {
      index
          .identities()
          .policy()
          .retain(Duration.ofMinutes(1), VersionVector.EMPTY, VersionVector.EMPTY);
    }
  }

  @AfterEach
  void close() {
    database.close();
  }

  private static NewEntry sale(Identity identity, int size) {
    return new NewEntry("sales", "a/b", new byte[size], new EntryAttributes("k", identity, null));
  }

  private Deduplicator.Result append(long now, NewEntry entry) {
    WriteBatch batch = node.begin(now);
    Deduplicator.Result result = new Deduplicator(store.index()).append(batch, entry);
    Replicas.commit(node, batch);
    return result;
  }

  private IdentityRecords<EntrySummary> records(WriteBatch batch) {
    return new Deduplicator(store.index()).records(batch, any -> true);
  }

  /** Ids alternate with the numbers 1 to 128. */
  private void joinAfterACut() {
    Deduplicator deduplicator = new Deduplicator(peerIndex);
    Replicas.write(
        peer,
        batch -> {
          for (int i = 1; i <= LogStart.BLOCK / 2; i++) {
            deduplicator.append(batch, sale(Identity.of("id" + i), 1));
            deduplicator.append(batch, sale(Identity.of("till", i), 1));
          }
        });
    Origin origin = peer.state().current();
    List<EntrySummary> block =
        peer.store().summaries(origin, null, 0, peer.state().version(origin), LogStart.BLOCK);
    Replicas.write(
        peer,
        batch -> {
          IdentityRecords<EntrySummary> records = deduplicator.records(batch, any -> true);
          records.remember(block, peer.state().version(), Replicas.NOW);
          records.share(SourceNumbers.hashOf("till"), 1);
          batch.pruner().cut(block);
        });
    Replicas.merge(node, peer, 1 << 20);
    assertEquals(LogStart.BLOCK, store.firstSequence(origin));
  }

  private long rows() {
    return store
        .reads()
        .read(
            "rows",
            em ->
                Statements.query(
                    em, "select count(*) from parley_cut_identity", row -> row.getLong(1)))
        .get(0);
  }

  @Test
  void aNodeThatJoinsAfterTheCutKnowsItsIdentities() {
    joinAfterACut();
    for (Identity identity : List.of(Identity.of("id7"), Identity.of("till", 7))) {
      Deduplicator.Result repeat = append(Replicas.NOW, sale(identity, 1));
      assertEquals(Status.DUPLICATE, repeat.status());
      assertEquals(peer.state().current(), repeat.entry().origin());
      assertEquals(identity.id() == null ? 13 : 12, repeat.entry().sequence());
      assertEquals(Status.CONFLICT, append(Replicas.NOW, sale(identity, 2)).status());
    }
    assertEquals(List.of(new SequenceRange(1, 128)), store.index().sequences("till", 9));
    assertEquals(Status.NEW, append(LATER, sale(Identity.of("id7"), 1)).status());
  }

  @Test
  void aListGoesOnceItIsOldAndStableAndTheNumbersStay() {
    joinAfterACut();
    VersionVector stable = node.state().version();
    WriteBatch batch = node.begin(LATER);
    assertEquals(List.of(), records(batch).due("", Replicas.NOW + MINUTE, 9));
    String block = records(batch).due("", LATER, 9).get(0);
    assertFalse(records(batch).forget(block, VersionVector.EMPTY, LATER));
    assertEquals(LogStart.BLOCK, rows());
    assertTrue(records(batch).forget(block, stable, LATER));
    Replicas.commit(node, batch);

    assertEquals(0, rows());
    assertEquals(List.of(), records(node.begin(LATER)).due("", LATER, 9));
    assertEquals(Status.DUPLICATE, append(LATER, sale(Identity.of("till", 128), 1)).status());
    assertEquals(Status.NEW, append(LATER, sale(Identity.of("till", 129), 1)).status());
  }

  @Test
  void afterACutAnotherWritersNumberIsNoDuplicate() {
    joinAfterACut();
    for (String tenant : List.of("a", "b")) {
      NewEntry entry = numbered(tenant + ".sales", tenant, 1);
      assertEquals(Status.NEW, append(Replicas.NOW, entry).status(), tenant);
      assertEquals(Status.DUPLICATE, append(Replicas.NOW, entry).status(), tenant);
    }
  }

  private static NewEntry numbered(String stream, String writer, long number) {
    var attributes = new EntryAttributes(null, Identity.of("shared", number), writer);
    return new NewEntry(stream, "a/b", new byte[1], attributes);
  }

  @Test
  void aNumberThatAnOlderReleaseIndexedIsNoDuplicateOfAnotherWritersEither() {
    joinAfterACut();
    append(Replicas.NOW, numbered("a.sales", "a", 1));
    database.execute("delete from parley_source_producer");
    database.execute(
        "delete from parley_source_range where source_hash <> '%s'"
            .formatted(SourceNumbers.hashOf("shared")));
    assertEquals(Status.NEW, append(Replicas.NOW, numbered("b.sales", "b", 1)).status());
  }

  @Test
  void aNewLoginOfAProducerFindsItsStreamsNumbersAtANodeThatNeverHadTheEntries() {
    joinAfterACut();
    append(Replicas.NOW, numbered("sales", "old login", 1));
    // What such a node lacks.
    Replicas.write(
        node,
        batch -> IntStream.range(1, LogStart.BLOCK).forEach(i -> batch.append("a/b", new byte[1])));
    Origin own = node.state().current();
    List<EntrySummary> block = store.summaries(own, null, 0, node.state().version(own), 999);
    Replicas.write(node, batch -> batch.pruner().cut(block));
    database.execute("delete from parley_source_producer");
    assertEquals(Status.DUPLICATE, append(LATER, numbered("sales", "new login", 1)).status());
    assertEquals(Status.NEW, append(LATER, numbered("other", "tenant", 1)).status());
  }

  @Test
  void aSourceWithManyGapsIsSharedPageByPage() {
    Replicas.write(
        node,
        batch ->
            IntStream.range(0, 1030).forEach(i -> batch.append(numbered("s", "a", 2L * i + 1))));
    UUID source = SourceNumbers.hashOf("shared");
    WriteBatch batch = node.begin(Replicas.NOW);
    assertEquals(2048, records(batch).share(source, 1));
    assertEquals(1, batch.changes().put().size());
    assertEquals(0, records(batch).share(source, 2048));
    assertEquals(2, batch.changes().put().size());
  }

  @Test
  void anIdThatIsUsedAgainAndAgainIsDeliveredEachTime() {
    for (int i = 0; i < 12; i++) {
      long now = Replicas.NOW + 2L * i * MINUTE;
      assertEquals(Status.NEW, append(now, sale(Identity.of("monday"), 1)).status());
      assertEquals(Status.DUPLICATE, append(now + MINUTE, sale(Identity.of("monday"), 1)).status());
    }
    Feed feed =
        Feed.read(
            store,
            store.index(),
            node.state(),
            VersionVector.EMPTY,
            EntryFilter.ALL,
            LostWrites.NONE,
            99,
            1 << 20);
    assertEquals(12, feed.entries().size());
    assertEquals(Set.of(), feed.conflicts());
  }

  @Test
  void sourcesAreListedInPagesAndSharedOnce() {
    IntStream.range(0, 5).forEach(i -> append(Replicas.NOW, sale(Identity.of("s" + i, 2), 1)));
    append(Replicas.NOW, sale(Identity.of("s0", 4), 1));
    List<UUID> first = store.index().identities().sources(null, 3);
    Set<UUID> all = new HashSet<>(first);
    all.addAll(store.index().identities().sources(first.get(2), 99));
    assertEquals(
        IntStream.range(0, 5)
            .boxed()
            .flatMap(
                i ->
                    Stream.of(
                        "s" + i,
                        Producer.marker("s" + i),
                        Producer.source(Producer.id("s" + i, null)),
                        Producer.source(Producer.ofStream("s" + i, "sales"))))
            .map(SourceNumbers::hashOf)
            .collect(Collectors.toSet()),
        all);

    assertEquals(
        all.size(),
        Replicas.write(node, batch -> all.forEach(one -> records(batch).share(one, 1)))
            .changes()
            .put()
            .size());
    assertTrue(
        Replicas.write(node, batch -> all.forEach(one -> records(batch).share(one, 1))).isEmpty());
  }
}
