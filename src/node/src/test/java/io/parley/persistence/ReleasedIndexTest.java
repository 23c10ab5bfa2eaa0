package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.persistence.query.LogReader;
import io.parley.released.Folders;
import io.parley.released.Released;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex.Location;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.NewEntry;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.segment.SegmentIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.lucene.index.DirectoryReader;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the H2 folders of killed released nodes. One has its last entries only in the redo log. */
class ReleasedIndexTest {
  @ParameterizedTest
  @ValueSource(strings = {"c6806ba", "71668e5"})
  void everyEntryIsInTheDefaultStream(String release, @TempDir Path folder) throws IOException {
    Folders.unpack(Path.of("src/test/resources/released", release, "h2.zip"), folder);
    try (Database database =
        Database.at(new Address(Address.h2(folder.resolve("data")).url(), "sa", "sa"))) {
      JpaStore store = database.store();
      Replica replica = Replica.open("n1", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
      LogReader log = new LogReader(store);
      List<Entry> all =
          log.page(replica.state(), Optional.empty(), 100_000, Long.MAX_VALUE).entries();
      StreamSummary totals =
          new StreamSummary(
              replica.state().entries(),
              all.stream().mapToLong(e -> e.payload().length).sum(),
              all.get(0).timestamp(),
              all.get(all.size() - 1).timestamp());
      assertEquals(Map.of("default", totals), store.index().streams());

      WriteBatch batch = replica.begin(totals.last());
      batch.append(new NewEntry("orders", "a/b", new byte[1], EntryAttributes.NONE));
      store.write(batch.changes());
      replica.install(batch);
      EntryFilter plain = EntryFilter.ALL.inStreams(List.of(new StreamPattern("default")));
      assertEquals(
          all,
          log.page(replica.state(), plain, Optional.empty(), 100_000, Long.MAX_VALUE).entries());
    }
  }

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withCommandLine")
  void everyIdAndKeyIsFound(Released release, @TempDir Path folder) throws IOException {
    Folders.unpack(release.file("h2.zip"), folder);
    try (Database database =
        Database.at(new Address(Address.h2(folder.resolve("data")).url(), "sa", "sa"))) {
      JpaStore store = database.store();
      ReplicaState state =
          Replica.open("n1", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1)).state();
      LogReader log = new LogReader(store);
      Map<Hash, List<Location>> ids = new HashMap<>();
      Map<String, Long> keys = new HashMap<>();
      for (Entry entry : log.page(state, Optional.empty(), 100_000, Long.MAX_VALUE).entries()) {
        ids.computeIfAbsent(entry.header().identity(), first -> new ArrayList<>())
            .add(new Location(entry.origin(), entry.sequence(), entry.version()));
        keys.merge(entry.attributes().key(), 1L, Long::sum);
      }
      ids.remove(null);
      keys.remove(null);
      assertFalse(ids.isEmpty() || keys.isEmpty());
      assertEquals(ids, store.index().locate(ids.keySet()));
      keys.forEach(
          (key, count) ->
              assertEquals(
                  count,
                  log.countAfter(
                      state,
                      new EntryFilter(List.of(), key, 0, Long.MAX_VALUE),
                      VersionVector.EMPTY)));
      if (Released.withCorrections().contains(release)) {
        assertSegmentsAreKept(store);
      }
    }
  }

  /** An index that the store had built again would have so few entries only in memory. */
  private static void assertSegmentsAreKept(JpaStore store) throws IOException {
    for (String name : List.of("log.identities", "log.keys", "view.bill", "view.trips")) {
      try (SegmentIndex index = store.segments().open(name, options -> {})) {
        assertTrue(index.read(DirectoryReader::numDocs) > 0, name + " has no released document");
      }
    }
  }
}
