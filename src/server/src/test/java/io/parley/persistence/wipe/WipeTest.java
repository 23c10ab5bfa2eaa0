package io.parley.persistence.wipe;

import static io.parley.persistence.wipe.WipingNode.SECRETS;
import static io.parley.persistence.wipe.WipingNode.kept;
import static io.parley.persistence.wipe.WipingNode.secret;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.log.Appends;
import io.parley.api.response.DataWrite;
import io.parley.concurrent.Passes;
import io.parley.it.Tier;
import io.parley.merkle.Hash;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.StaleStateException;
import io.parley.node.state.LaneRequest;
import io.parley.persistence.Address;
import io.parley.persistence.h2.FileWipe;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.lookup.LookupKeeper;
import io.parley.persistence.transaction.WipeMark;
import io.parley.replica.ErasureCell;
import io.parley.replica.NewEntry;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WipeTest {
  @TempDir private Path folder;

  private void assertWiped(WipingNode node) throws IOException {
    node.minute();
    assertFalse(node.pending());
    assertEquals(List.of(), FileSearch.find(folder, SECRETS));
  }

  @Test
  void erasedBytesLeaveEveryFile() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(folder))) {
      node.fill();
      assertFalse(node.pending());
      node.transactions.run(em -> {});
      // As a migration and a failed statement would.
      node.database.execute("create table old_entries as select * from parley_entry; checkpoint");
      node.database.execute("drop table old_entries");
      assertThrows(
          IllegalStateException.class,
          () -> node.database.execute("select cast('secret-key' as int)"));
      assertTrue(FileSearch.find(folder, SECRETS).contains(folder.resolve("parley.trace.db")));
      // The redo log is encrypted, so search for its records as they are.
      String redo = Files.readString(folder.resolve("parley.redo"), ISO_8859_1).substring(100, 150);

      node.erase(SECRETS[1]);
      node.transactions.run(em -> {});
      assertTrue(node.pending());
      for (String secret : SECRETS) {
        assertTrue(
            FileSearch.find(folder, secret).contains(folder.resolve("parley.mv.db")), secret);
      }
      assertWiped(node);
      assertEquals(List.of(), FileSearch.find(folder, redo));

      node.append(null, kept());
      node.transactions.run(em -> {});
      assertWiped(node);
      assertEquals(161, node.bodies());
    }
  }

  @Test
  void theHashOfAnErasedKeyLeavesTheSegmentsAndThenTheFile() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(folder))) {
      LookupKeeper keeper = node.store.lookupKeeper();
      keeper.batch(1);
      node.fill();
      keeper.step();
      // The erasure's record has the whole hash, and the index its first half.
      String hash = new String(ErasureCell.hashOf(SECRETS[1]).bytes(), ISO_8859_1);
      Path file = folder.resolve("parley.mv.db");
      Pattern half =
          Pattern.compile(
              Pattern.quote(hash.substring(4, 16))
                  + "(?!"
                  + Pattern.quote(hash.substring(16))
                  + ")");
      node.erase(SECRETS[1]);
      assertWiped(node);
      assertTrue(half.matcher(Files.readString(file, ISO_8859_1)).find());

      keeper.step();
      assertTrue(node.pending());
      assertWiped(node);
      assertFalse(half.matcher(Files.readString(file, ISO_8859_1)).find());
    }
  }

  @Test
  void noPlaceKeepsItsMarker() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(folder))) {
      Hideouts places = new Hideouts(node);
      places.fill();
      places.assertAllIn(folder);
      places.remove();
      node.minute();
      places.assertNoneIn(folder);
    }
  }

  @Test
  void aPassThatIsAskedForCoversWhatWasDeletedUntilThen() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(folder))) {
      node.erase("another key");
      node.wipe.step();
      node.write(batch -> batch.put("r", "a/b", SECRETS[0].getBytes(ISO_8859_1)), 0).join();
      node.transactions.run(em -> {});
      node.write(batch -> batch.delete("r"), 0).join();
      BooleanSupplier wiped = node.wipe.files();
      assertFalse(FileSearch.find(folder, SECRETS).isEmpty());
      for (int second = 0; second < 60 && !wiped.getAsBoolean(); second++) {
        node.wipe.step();
      }
      assertTrue(wiped.getAsBoolean());
      assertEquals(List.of(), FileSearch.find(folder, SECRETS));
    }
  }

  /** Lets a test act in the middle of a query. */
  public static final class Query {
    private static final Queue<Runnable> MEANWHILE = new ArrayDeque<>();

    private Query() {}

    public static void pause() {
      Optional.ofNullable(MEANWHILE.poll())
          .ifPresent(work -> CompletableFuture.runAsync(work).join());
    }
  }

  @Test
  void itWaitsForQueriesLaterErasuresAndDamagedRedoLogs() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(folder))) {
      node.fill();
      node.database.execute("create alias pause for '" + Query.class.getName() + ".pause'");
      Query.MEANWHILE.add(
          () -> {
            node.erase("another key");
            node.minute();
            assertTrue(node.pending());
            node.erase(SECRETS[1]);
          });
      node.database.execute("select pause(), payload from parley_entry");
      assertWiped(node);

      Path damaged = Files.writeString(folder.resolve("parley.redo.old.damaged-1"), "commits");
      node.erase("a third key");
      node.minute();
      assertTrue(node.pending());
      assertTrue(node.store.health().warnings().toString().contains(damaged.toString()));
      Files.delete(damaged);
      assertWiped(node);
    }
  }

  @Test
  void anIdempotencyKeyForgetsTheHashButNotTheResponse() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(folder))) {
      for (int i = 0; i < 70; i++) {
        node.append("a" + i, kept());
      }
      node.database.execute("update parley_idempotent_answer set origin = '?' where name = 'a1'");
      List<?> responses = requests(node);
      node.transactions.run(em -> {});
      String[] hashes =
          Stream.of("range", "lines", "batch")
              .map(key -> node.store.answers().find(key).orElseThrow().request().bytes())
              .map(hash -> new String(hash, 0, 8, ISO_8859_1))
              .toArray(String[]::new);
      for (String hash : hashes) {
        assertFalse(FileSearch.find(folder, hash).isEmpty());
      }
      node.erase(SECRETS[1]);
      assertWiped(node);
      assertEquals(List.of(), FileSearch.find(folder, hashes));

      assertEquals(responses, requests(node));
      assertEquals(71, node.bodies());
      assertThrows(MergeConflictException.class, () -> node.append("range", kept(), secret(0, 2)));
      assertThrows(MergeConflictException.class, () -> node.append("batch", secret(1, 1)));
      assertThrows(MergeConflictException.class, () -> batch(node, "other rights"));
      assertThrows(
          MergeConflictException.class,
          () -> node.append("a0", new NewEntry("a/b", new byte[400])));
    }
  }

  @Test
  void aLaneForgetsTheHashButKeepsItsNumberAndResponse() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(folder))) {
      node.append(lane(1), kept());
      List<?> response = node.append(lane(2), secret(0, 1));
      String hash = hashInLane(node);
      node.erase(SECRETS[1]);
      assertWiped(node);
      assertEquals(List.of(), FileSearch.find(folder, hash));

      node.store.load();
      assertEquals(response, node.append(lane(2), secret(0, 1)));
      assertThrows(StaleStateException.class, () -> node.append(lane(1), kept()));
      node.append(lane(3), kept());
      assertEquals(2, node.bodies());
    }
  }

  @Test
  void aHashThatALaneReplacesBetweenTheTwoWipesLeavesTheFiles() throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(folder))) {
      node.append(lane(1), secret(0, 1));
      String hash = hashInLane(node);
      node.erase(SECRETS[1]);
      FileWipe files =
          new FileWipe((H2Transactions) node.transactions, node.store.reads(), new Passes());
      IntStream.range(0, 60).forEach(_ -> files.step());
      assertEquals(Optional.empty(), WipeMark.FILES.token(node.store.reads()));
      assertFalse(FileSearch.find(folder, hash).isEmpty());

      node.append(lane(2), kept());
      assertWiped(node);
      assertEquals(List.of(), FileSearch.find(folder, hash));
    }
  }

  private static String lane(long number) {
    return LaneRequest.of("id", number, "ann").key();
  }

  private static String hashInLane(WipingNode node) {
    String name = LaneRequest.of("id", 1, "ann").lane();
    byte[] hash = node.store.answers().find(name).orElseThrow().request().bytes();
    return new String(hash, 0, 8, ISO_8859_1);
  }

  private static List<?> requests(WipingNode node) {
    return List.of(
        node.append("range", kept(), secret(0, 1)),
        node.append("lines", secret(0, 1)),
        batch(node, "rights"));
  }

  private static JsonObject batch(WipingNode node, String rights) {
    return new DataWrite<>(
            node.data.log().appending(List.of(secret(1, 1)), null),
            all -> Appends.one("s", all.get(0)),
            List.of("batch", secret(1, 1).payload(), rights))
        .commit("batch", node.data)
        .toCompletableFuture()
        .join()
        .get()
        .build();
  }

  @Test
  void theHashOfAnEarlierReleaseIsWipedWhole() {
    Hash wiped = RequestHash.wiped(Hash.sha256());
    assertEquals(Hash.of(new byte[Hash.SIZE]), wiped);
    assertFalse(RequestHash.matches(wiped, RequestHash.of(Hash.sha256(), "")));
  }

  @Tag(Tier.FULL)
  @ParameterizedTest
  @CsvSource({"0, 2147483647", "1, 2147483647", "1, 0"})
  void itResumesAfterAKill(int steps, int delay) throws Exception {
    try (WipingNode node = new WipingNode(Address.h2(folder, delay))) {
      node.fill();
      node.erase(SECRETS[1]);
      IntStream.range(0, steps).forEach(step -> node.wipe.step());
      node.database.kill();
    }
    try (WipingNode node = new WipingNode(Address.h2(folder, delay))) {
      assertTrue(node.pending());
      assertWiped(node);
      assertEquals(160, node.bodies());
    }
  }

  @Tag(Tier.FULL)
  @Test
  void anEncryptedFileIsWipedBeneathItsCipher() throws Exception {
    Address address = new Address(Address.h2(folder).url() + ";CIPHER=AES", "sa", "file user");
    try (WipingNode node = new WipingNode(address)) {
      node.fill();
      node.erase(SECRETS[1]);
      assertTrue(decrypted(node).contains(SECRETS[0]));
      assertWiped(node);
      assertFalse(decrypted(node).contains("secret-"));
    }
    try (WipingNode node = new WipingNode(address)) {
      assertEquals(160, node.bodies());
    }
  }

  private static String decrypted(WipingNode node) throws SQLException {
    try (Connection connection = node.database.connection()) {
      var session = (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
      var file = session.getDatabase().getStore().getMvStore().getFileStore();
      return ISO_8859_1.decode(file.readFully(null, 0, (int) file.size())).toString();
    }
  }

  @Tag(Tier.FULL)
  @Test
  void readsAndWritesGoOnDuringPasses() throws Exception {
    int rounds = 300;
    ExecutorService threads = Executors.newCachedThreadPool();
    try (WipingNode node = new WipingNode(Address.h2(folder))) {
      node.database.execute("set cache_size 1024");
      Future<?> writes =
          threads.submit(
              () -> {
                for (int i = 0; i < rounds; i++) {
                  node.append(
                      "key" + i,
                      kept(),
                      secret(i, 1 + i * 7919 % 15_000),
                      new NewEntry("a/b", new byte[40_000]));
                  if (i % 10 == 9) {
                    node.erase(SECRETS[1]);
                  }
                }
              });
      Future<?> reads =
          threads.submit(
              () -> {
                while (!writes.isDone()) {
                  node.database.execute("select sum(octet_length(payload)) from parley_entry");
                  node.database.execute("select sum(octet_length(bodies)) from parley_entry_block");
                }
              });
      while (!reads.isDone()) {
        node.store.relieve();
        node.wipe.step();
      }
      writes.get();
      reads.get();
      assertWiped(node);
      node.database.kill();
    } finally {
      threads.shutdown();
    }
    try (WipingNode node = new WipingNode(Address.h2(folder))) {
      assertEquals(2L * rounds, node.bodies());
    }
  }
}
