package io.parley.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.StaleStateException;
import io.parley.node.error.UnknownLaneException;
import io.parley.node.state.EventLog;
import io.parley.node.state.LaneRequest;
import io.parley.node.state.Staging;
import io.parley.node.writer.Write;
import io.parley.replica.NewEntry;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Numbered requests take effect once, and leave one row for each lane. All rows are counted. */
class LanesTest {
  private final Map<String, String> settings = new HashMap<>();

  @TempDir private Path folder;
  private Database database;
  private JpaStore store;
  private Replica replica;
  private EventLog log;
  private long now = Replicas.NOW;

  Database create() throws SQLException {
    return Database.h2(folder);
  }

  /** Makes the database lose what it has only in memory. */
  void crash(Database running) {
    running.crash();
  }

  @BeforeEach
  void open() throws SQLException {
    database = create();
    store = database.store();
    start();
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void start() {
    replica = Replica.open("a", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
    Settings all = Settings.read(name -> Optional.ofNullable(settings.get(name)), "a");
    log =
        DataServices.of(all, Staging.NO_WRITER, store, store.index(), store.answers(), () -> now)
            .log();
  }

  private static String lane(String id, long number) {
    return LaneRequest.of(id, number, "ann").key();
  }

  /** Adds to a counter, and responds with its value. */
  private String add(WriteBatch batch, String key, long by) {
    Write<String> write = new Write<>(staged -> "" + staged.increment("c", by).value(), 0);
    Hash request = Hash.sha256(Long.toString(by).getBytes(UTF_8));
    return log.keys().once(key, request, write).operation().stage(batch);
  }

  private String add(String key, long by) {
    WriteBatch batch = replica.begin(++now);
    String response = add(batch, key, by);
    Replicas.commit(replica, batch);
    return response;
  }

  /** The refusal must leave its commit empty. */
  private void assertRefused(Class<? extends RuntimeException> type, String key, long by) {
    WriteBatch batch = replica.begin(++now);
    assertThrows(type, () -> add(batch, key, by));
    assertTrue(batch.isEmpty());
  }

  /** The number of rows, and their size as the node counts it. */
  private List<Long> rows() throws SQLException {
    store.reads().deferred().flush();
    try (Connection connection = database.connection();
        Statement statement = connection.createStatement();
        ResultSet sum =
            statement.executeQuery(
                "select count(*), sum(octet_length(request_hash)) from parley_idempotent_answer")) {
      sum.next();
      return List.of(sum.getLong(1), sum.getLong(2) + sum.getLong(1) * IdempotentAnswer.ROW_BYTES);
    }
  }

  private List<Long> counted() {
    AnswerUsage usage = store.answers().usage();
    return List.of(usage.keys() + usage.lanes(), usage.bytes());
  }

  @Test
  void onlyTheLastNumberIsRepeatedAndOnlyAHigherOneIsApplied() {
    assertRefused(UnknownLaneException.class, lane("x", 2), 1);
    assertEquals("1", add(lane("x", 1), 1));
    assertEquals("1", add(lane("x", 1), 1));
    assertEquals("2", add(lane("x", 3), 1));

    assertRefused(MergeConflictException.class, lane("x", 3), 5);
    assertRefused(StaleStateException.class, lane("x", 2), 1);
    assertRefused(StaleStateException.class, lane("x", 1), 1);
    assertRefused(UnknownLaneException.class, LaneRequest.of("x", 3, "bob").key(), 1);
    assertEquals("2", add(lane("x", 3), 1));
  }

  @Test
  void theRequestsOfOneCommitSeeEachOther() {
    Replicas.write(
        replica,
        batch -> {
          assertEquals("1", add(batch, lane("x", 1), 1));
          assertEquals("1", add(batch, lane("x", 1), 1));
          assertEquals("2", add(batch, lane("x", 2), 1));
          assertThrows(StaleStateException.class, () -> add(batch, lane("x", 1), 1));
          assertTrue(log.keys().isUsed(batch, lane("x", 2)));
          assertFalse(log.keys().isUsed(batch, lane("x", 3)));
          assertThrows(UnknownLaneException.class, () -> log.keys().isUsed(batch, lane("y", 2)));
        });
    assertEquals("2", add(lane("x", 2), 1));
  }

  @Test
  void aCommitThatIsAbandonedDoesNotUseItsNumber() {
    add(lane("x", 1), 1);
    add(replica.begin(++now), lane("x", 2), 10);
    assertEquals("2", add(lane("x", 2), 1));
  }

  @Test
  void aRetryAfterACrashBetweenCommitAndResponseWritesNothing() {
    for (int number = 1; number <= 5; number++) {
      add(lane("x", number), 1);
    }
    Write<?> append = log.appending(List.of(new NewEntry("a/b", new byte[1])), lane("y", 1));
    WriteBatch first = replica.begin(++now);
    Object appended = append.operation().stage(first);
    Replicas.commit(replica, first);
    crash(database);
    start();

    WriteBatch retry = replica.begin(++now);
    assertEquals(appended, append.operation().stage(retry));
    assertEquals("5", add(retry, lane("x", 5), 1));
    assertTrue(retry.isEmpty());
    assertRefused(StaleStateException.class, lane("x", 4), 1);
    assertEquals("6", add(lane("x", 6), 1));
  }

  @Test
  void whatIsStoredDependsOnTheLanesAndNotOnTheRequests() throws SQLException {
    // All values have seven digits, so all responses have one size.
    add(lane("x", 1), 1_000_000);
    add(lane("y", 1), 1);
    List<Long> before = rows();
    for (int number = 2; number <= 100; number++) {
      for (String id : List.of("x", "y")) {
        long connections = database.statistics().getConnectCount();
        WriteBatch batch = replica.begin(++now);
        add(batch, lane(id, number), 1);
        assertEquals(connections, database.statistics().getConnectCount(), "queries");
        Replicas.commit(replica, batch);
      }
    }
    assertEquals(2, before.getFirst());
    assertEquals(before, rows());
    assertEquals(before, counted());
  }

  @Test
  void onlyAnIdleLaneExpires() throws SQLException {
    add(lane("busy", 1), 1);
    add(lane("idle", 1), 1);
    add(lane("busy", 2), 1);
    assertEquals(1, store.answers().forget(now, 10));

    assertRefused(UnknownLaneException.class, lane("idle", 2), 1);
    assertEquals("4", add(lane("busy", 3), 1));
    assertEquals(rows(), counted());
  }

  @Test
  void aNewIncarnationRepeatsTheLastResponseButCannotKnowOfLaterRequests() {
    add(lane("x", 1), 1);
    Replicas.write(replica, batch -> batch.startIncarnation(2));

    assertEquals("1", add(lane("x", 1), 1));
    assertRefused(UnknownLaneException.class, lane("x", 2), 1);
    assertEquals("2", add(lane("y", 1), 1));
  }

  @Test
  void keysAndLanesEachHaveTheLimitAndWarnBeforeIt() {
    settings.put("parley.max-keys", "5");
    start();
    add(lane("known", 1), 1);
    for (int i = 1; i <= 5; i++) {
      add("key" + i, 1);
      assertEquals(i < 4 ? 0 : 1, log.keys().warnings().size());
    }
    assertRefused(LimitReachedException.class, "key6", 1);
    add(lane("known", 2), 1);
    append(1);

    Replicas.write(
        replica,
        batch -> {
          add(batch, lane("known", 3), 1);
          for (int i = 2; i <= 5; i++) {
            add(batch, lane("new" + i, 1), 1);
          }
          assertThrows(LimitReachedException.class, () -> add(batch, lane("new6", 1), 1));
        });
    assertRefused(LimitReachedException.class, lane("new6", 1), 1);
    assertEquals("13", add(lane("known", 4), 1));
    assertEquals(2, log.keys().warnings().size());
  }

  private void append(int bytes) {
    Write<?> append = log.appending(List.of(new NewEntry("a/b", new byte[bytes])), null);
    Replicas.write(replica, append.operation()::stage);
  }

  @Test
  void responsesCountTowardsTheBytesUntilTheyExpire() {
    settings.put("parley.max-bytes", Integer.toString(1 << 20));
    start();
    Write<String> large = new Write<>(_ -> "x".repeat(600_000), 0);
    Replicas.write(replica, log.keys().once("a", Hash.sha256(), large).operation()::stage);
    assertThrows(LimitReachedException.class, () -> append(500_000));
    Replicas.write(replica, log.keys().once("b", Hash.sha256(), large).operation()::stage);

    assertRefused(LimitReachedException.class, "c", 1);
    add(lane("x", 1), 1);
    add(lane("x", 2), 1);

    assertEquals(2, store.answers().forget(Replicas.NOW + 1, 10));
    append(500_000);
    add("c", 1);
  }

  @Test
  void aNodeThatOtherDataHasFilledStillTakesKeys() {
    append(600_000);
    append(600_000);
    settings.put("parley.max-bytes", Integer.toString(1 << 20));
    start();
    assertThrows(LimitReachedException.class, () -> append(1));
    assertEquals("1", add("key", 1));
  }

  @Test
  void theCountAfterAStartIsExactAlthoughRowsChangeBetweenItsSteps() throws SQLException {
    add(lane("early", 1), 1);
    add(lane("idle", 1), 1);
    for (String prefix : List.of("a", "b")) {
      Replicas.write(
          replica,
          ++now,
          batch -> {
            for (int i = 0; i < IdempotentAnswers.COUNT_AT_ONCE; i++) {
              add(batch, prefix + i, 1);
            }
          });
    }
    add(lane("late", 1), 1);
    start();

    store.answers().countMore();
    assertFalse(store.answers().isCounted());
    add(lane("early", 2), 1);
    add(lane("late", 2), 1);
    add("c", 1);
    assertEquals(3, store.answers().forget(now, 3));
    while (!store.answers().isCounted()) {
      store.answers().countMore();
    }
    assertEquals(rows(), counted());
    assertEquals(2, store.answers().usage().lanes());
  }
}
