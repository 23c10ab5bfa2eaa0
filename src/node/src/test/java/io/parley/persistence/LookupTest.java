package io.parley.persistence;

import static io.parley.persistence.ModelledStore.ERASED;
import static io.parley.persistence.ModelledStore.EXPIRED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.persistence.lookup.LookupKeeper;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.transaction.Statements;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ErasureCell;
import io.parley.replica.LogStart;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import io.parley.segment.Pages;
import io.parley.segment.SegmentIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.Terms;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.Version;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The index of ids and keys agrees with the one in memory, whatever happens to its segments. */
class LookupTest {
  private static final Origin A = new Origin("a", 1);
  private static final Origin B = new Origin("b", 1);
  private static final String KEYS = "log.keys";
  private static final String IDENTITIES = "log.identities";
  private static final int ROUNDS = Integer.getInteger("rounds", 16);

  @TempDir Path folder;
  private final ModelledStore both = new ModelledStore();

  /** How many transactions succeed before all fail, as after a kill; negative for no limit. */
  private final AtomicInteger lifetime = new AtomicInteger(-1);

  private Database database;

  /** A new, empty database. */
  Address address() throws SQLException {
    return Address.h2(folder);
  }

  @BeforeEach
  void open() throws SQLException {
    database = Database.at(address());
    restart();
    both.append(A, 300).append(B, 300).commit();
  }

  @AfterEach
  void close() {
    database.close();
  }

  private JpaStore mortalStore() {
    Transactions local = new LocalTransactions(database.factory());
    JpaStore store =
        new JpaStore(
            database.factory(),
            work -> {
              if (lifetime.getAndUpdate(left -> left > 0 ? left - 1 : left) == 0) {
                throw new StoreException("killed", null);
              }
              local.run(work);
            });
    store.lookupKeeper().batch(40);
    return store;
  }

  private void restart() {
    lifetime.set(-1);
    both.store = mortalStore();
    both.store.load();
  }

  private LookupKeeper keeper() {
    return both.store.lookupKeeper();
  }

  private void steps(int count) {
    IntStream.range(0, count).forEach(i -> keeper().step());
  }

  @Test
  void aKillAtAnyTransactionOfACommitOrPurgeLosesNothing() {
    int killed = 0;
    for (int round = 0; round < ROUNDS; round++) {
      both.anything(A).anything(B).commit();
      lifetime.set(round % 16);
      try {
        keeper().step();
      } catch (StoreException e) {
        killed++;
      }
      restart();
      both.checkLookup();
    }
    assertTrue(killed > 0 && killed < ROUNDS, killed + " kills");
    both.check();
    steps(60);
    assertEquals(0, both.rows("changed_entry"));
  }

  @Test
  void aBuildThatIsKilledAgainAndAgainEnds() {
    both.append(A, 3000).commit();
    both.anything(A).anything(B).commit();
    database.execute("delete from parley_segment_page");
    int starts = 0;
    do {
      assertTrue(++starts < 20, "It begins again each time");
      both.store = mortalStore();
      // Two for the load, and enough for one commit of the indexes.
      lifetime.set(2 + 5);
      both.store.load();
    } while (lifetime.get() == 0);
    assertTrue(starts > 1);
    restart();
    both.check();
  }

  @Test
  void aFailedCommitOfTheIndexIsMadeUpForWithoutALoad() {
    lifetime.set(1);
    assertThrows(StoreException.class, keeper()::step);
    lifetime.set(-1);
    both.anything(A).commit();
    both.check();
  }

  @Test
  void aFlippedBitOrAMissingPageGivesNoWrongAnswer() {
    Pages pages = database.pages();
    for (int round = 0; round < ROUNDS; round++) {
      steps(60);
      String index = round % 2 == 0 ? KEYS : IDENTITIES;
      long file = both.any(List.copyOf(pages.files(index).keySet()));
      List<Pages.Page> its = new ArrayList<>(pages.read(index, file, 0, Integer.MAX_VALUE));
      Pages.Page page = its.remove(both.random.nextInt(its.size()));
      if (round % 3 > 0) {
        byte[] content = page.content().clone();
        content[both.random.nextInt(content.length)] ^= (byte) (1 << both.random.nextInt(8));
        its.add(new Pages.Page(file, page.number(), content));
      }
      pages.write(index, Set.of(file), its, Pages.Mode.LAZY);
      restart();
      both.checkLookup();
    }
  }

  @Test
  void damageThatOnlyALookupMeetsIsRepairedByIt() {
    both.append(A, 12_000).commit();
    steps(1);
    restart();
    database.execute(
        "update parley_segment_page set content = substring(content from 2) where page_no = 2");
    both.checkLookup();
    assertEquals(
        0, both.rows("segment_page where octet_length(content) = " + (Pages.FULL_PAGE - 1)));
  }

  @Test
  void aDamagedListOfChangesIsNotTrusted() {
    steps(1);
    erase("k0");
    database.execute("update parley_changed_entry set content = substring(content from 17)");
    restart();
    both.check();
  }

  @Test
  void anIndexOfAnotherHistoryIsBuiltAgain() {
    steps(1);
    Pages pages = database.pages();
    for (int entries : List.of(200, 300, 400)) {
      try (Database other = Database.h2(folder.resolve("other" + entries))) {
        ModelledStore fork = new ModelledStore();
        fork.random.setSeed(entries);
        fork.store = other.store();
        fork.append(A, entries).append(B, entries).commit();
        for (String index : List.of(KEYS, IDENTITIES)) {
          for (long file : pages.files(index).keySet()) {
            other.pages().write(index, Set.of(), pages.read(index, file, 0, 999), Pages.Mode.LAZY);
          }
        }
        fork.store.load();
        fork.checkLookup();
      }
    }
  }

  @Test
  void onlyAnIndexOfAnotherLuceneIsBuiltAgain() throws IOException {
    steps(1);
    assertTrue(survivesWithMark(Version.LATEST.toString()));
    assertFalse(survivesWithMark("9.11.1"));
    // Parley 1.0.0 wrote no mark.
    assertEquals(Version.LATEST.toString().equals("9.12.3"), survivesWithMark(null));
  }

  private boolean survivesWithMark(String lucene) throws IOException {
    SegmentIndex keys = both.store.segments().open(KEYS, config -> {});
    Map<String, String> data = new HashMap<>(keys.committed());
    assertEquals(Version.LATEST.toString(), data.get("lucene"));
    data.compute("lucene", (name, written) -> lucene);
    keys.commit(data);
    restart();
    steps(1);
    both.checkLookup();
    return data.get("build")
        .equals(both.store.segments().open(KEYS, config -> {}).committed().get("build"));
  }

  @Test
  void aRestartReadsOnlyWhatFollowsTheLastCommit() {
    both.append(A, 3000).commit();
    steps(1);
    long before = statementsOfARestart();
    both.append(A, 9000).commit();
    steps(1);
    assertTrue(statementsOfARestart() <= before);
    both.checkLookup();
  }

  /** Each read has a session. Those that read pages of the indexes are left out. */
  private long statementsOfARestart() {
    database.statistics().clear();
    restart();
    long sessions = database.statistics().getSessionOpenCount();
    return sessions - both.rows("segment_page");
  }

  @Test
  void anErasedKeyLeavesTheSegmentsAlsoIfARestartComesBetween() throws IOException {
    makeRare("k0");
    assertTrue(isStored("k0"));
    erase("k0");
    assertTrue(keeper().holdsErased());
    // This commit only deletes the documents, and is the last to know why.
    assertFalse(both.store.index().expire(both.state().version(), 0, 1));
    assertTrue(isStored("k0"));
    assertTrue(keeper().holdsErased());
    steps(1);
    assertFalse(keeper().holdsErased() || isStored("k0"));
    assertTrue(isStored("k1"));
    both.check();
  }

  @Test
  void aPurgeAlsoRemovesAKeyThatExpiredBeforeItsErasure() throws IOException {
    makeRare("k0");
    withKey("k0").forEach(one -> both.change(one.without(EXPIRED)));
    both.commit();
    steps(60);
    assertTrue(isStored("k0"));
    assertTrue(keeper().purge().getAsBoolean());
    assertFalse(isStored("k0"));
  }

  @Test
  void theWriterCommitsBesideAPurge() throws IOException {
    makeRare("k0");
    keeper().batch(10);
    erase("k0");
    CompletableFuture<?> purge = CompletableFuture.runAsync(keeper()::purge);
    IntStream.range(0, 5).forEach(i -> both.append(B, 40, one -> one.without(EXPIRED)).commit());
    purge.join();
    steps(1);
    assertFalse(keeper().holdsErased() || isStored("k0"));
    both.checkLookup();
  }

  @Test
  void cutEntriesLeaveTheSegmentsOfAnIdleNode() throws IOException {
    both.append(A, 3000).commit();
    steps(1);
    both.cut(A, LogStart.BLOCK).commit();
    steps(3600);
    assertEquals(
        both.store.index().locate(both.identities()).size(),
        both.store.segments().open(IDENTITIES, config -> {}).read(DirectoryReader::maxDoc));
  }

  /** Lucene rewrites a segment by itself once a fifth of it is deleted. */
  private void makeRare(String key) {
    keeper().batch(LookupKeeper.BATCH);
    both.append(A, 3000, one -> key.equals(one.attributes().key()) ? one.without(EXPIRED) : one)
        .commit();
    steps(60);
  }

  private List<Entry> withKey(String key) {
    return List.of(A, B).stream()
        .flatMap(origin -> both.stored(origin).stream())
        .filter(one -> key.equals(one.attributes().key()))
        .toList();
  }

  private void erase(String key) {
    withKey(key).forEach(one -> both.change(one.without(ERASED)));
    both.commit();
  }

  /** Looks at the decoded terms and at the bytes of all pages. It restarts the store. */
  private boolean isStored(String key) throws IOException {
    byte[] hash = ErasureCell.hashOf(key).bytes();
    boolean inTerms =
        both.store
            .segments()
            .open(KEYS, config -> {})
            .read(
                reader -> {
                  Terms terms = MultiTerms.getTerms(reader, "hash");
                  return terms != null && terms.iterator().seekExact(new BytesRef(hash, 0, 16));
                });
    restart();
    List<String> pages =
        both.store
            .reads()
            .read(
                "pages",
                em ->
                    Statements.query(
                        em,
                        "select content from parley_segment_page",
                        row -> new String(row.getBytes(1), ISO_8859_1)));
    String part = new String(hash, 4, 12, ISO_8859_1);
    assertEquals(inTerms, pages.stream().anyMatch(page -> page.contains(part)));
    return inTerms;
  }

  @Test
  void readersMissNothingWhileBodiesChangeAndSegmentsAreWritten() {
    ReplicaState state = both.state();
    Set<Hash> identities = both.identities();
    var locations = both.model.index().locate(identities);
    List<Entry> kept = withKey("k1");
    List<Entry> changing = withKey("k0");
    List<Changes> commits = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      boolean back = round % 2 == 1;
      changing.forEach(one -> both.change(back ? one : one.without(ERASED)));
      commits.add(both.append(B, 30).take());
    }
    var writing =
        CompletableFuture.runAsync(() -> commits.forEach(both.store::write), LookupTest::start);
    var committing =
        CompletableFuture.runAsync(
            () -> {
              while (!writing.isDone()) {
                keeper().step();
              }
            },
            LookupTest::start);
    do {
      assertEquals(locations, both.store.index().locate(identities));
      assertEquals(kept, page(state, "k1"));
      assertTrue(changing.containsAll(page(state, "k0")));
    } while (!committing.isDone());
    writing.join();
    committing.join();
    both.check();
  }

  private static void start(Runnable work) {
    new Thread(work).start();
  }

  private List<Entry> page(ReplicaState state, String key) {
    EntryFilter filter = new EntryFilter(List.of(), key, 0, Long.MAX_VALUE);
    return new LogReader(both.store)
        .page(state, filter, Optional.empty(), 999, Long.MAX_VALUE)
        .entries();
  }
}
