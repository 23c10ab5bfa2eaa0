package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.persistence.query.LogReader;
import io.parley.released.Folders;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.NewEntry;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
}
