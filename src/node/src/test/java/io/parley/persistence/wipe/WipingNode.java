package io.parley.persistence.wipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.crdt.Origin;
import io.parley.gossip.GossipStatus;
import io.parley.node.DataServices;
import io.parley.node.config.Settings;
import io.parley.node.state.Appended;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Writes;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.persistence.JpaStore;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.h2.EmbeddedDatabase;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.transaction.DatabaseHealth;
import io.parley.persistence.transaction.Transactions;
import io.parley.persistence.transaction.WipeMark;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import io.parley.retention.Erasures;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** A replica with its services and its wipe, without threads. */
final class WipingNode implements Writes, AutoCloseable {
  static final String[] SECRETS = {"secret-payload", "secret-key", "secret-id", "secret-writer"};

  final Database database;
  final Transactions transactions;
  final JpaStore store;
  final Replica replica;
  final DataServices data;
  final Wipe wipe;
  private final HikariDataSource pool;

  WipingNode(Address address) {
    this(address, 1);
  }

  WipingNode(Address address, long incarnation) {
    database = Database.at(address);
    pool = Database.pool(address);
    DatabaseHealth health = new DatabaseHealth();
    LocalTransactions local = new LocalTransactions(database.factory());
    transactions =
        EmbeddedDatabase.of(pool, health)
            .<Transactions>map(h2 -> new H2Transactions(local, h2, false))
            .orElse(local);
    store = new JpaStore(database.factory(), transactions, health);
    replica = Replica.open("a", store, incarnation, Replicas.MAX_AHEAD, new SplittableRandom(1));
    data =
        DataServices.of(
            Settings.read(name -> Optional.empty(), "a"),
            this,
            store,
            store.index(),
            store.answers(),
            () -> Replicas.NOW);
    wipe = new Wipe(store.reads(), store.origins(), transactions);
  }

  static NewEntry secret(int number, int repeats) {
    return new NewEntry(
        "s",
        "a/b",
        SECRETS[0].repeat(repeats).getBytes(UTF_8),
        new EntryAttributes(SECRETS[1], Identity.of(SECRETS[2] + number), SECRETS[3]));
  }

  static NewEntry kept() {
    return new NewEntry("a/b", "kept".repeat(100).getBytes(UTF_8));
  }

  List<Appended> append(String key, NewEntry... entries) {
    return data.log().append(List.of(entries), key).toCompletableFuture().join();
  }

  /** Leaves secrets in the file and in the redo log, among pages that stay live. */
  void fill() {
    for (int i = 0; i < 4; i++) {
      transactions.run(em -> {});
      append(null, secret(i, i == 1 ? 15_000 : 10));
      append(null, Collections.nCopies(40, kept()).toArray(NewEntry[]::new));
    }
  }

  void erase(String key) {
    Replicas.write(replica, batch -> Erasures.key(batch, store, key, null, "asked", "admin"));
  }

  boolean pending() {
    return WipeMark.pending(store.reads());
  }

  /** Takes the steps of one minute. */
  void minute() {
    for (int second = 0; second < 60; second++) {
      wipe.step();
    }
    assertEquals(List.of(), store.health().problems());
  }

  /** Reads every entry, which checks it against its hash. */
  long bodies() {
    Origin origin = state().current();
    return store.entries(origin, 0, state().version(origin), 1_000_000, Long.MAX_VALUE).stream()
        .filter(entry -> entry.absence() == null)
        .count();
  }

  @Override
  public ReplicaState state() {
    return replica.state();
  }

  @Override
  public GossipStatus status() {
    throw new UnsupportedOperationException();
  }

  @Override
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    return write(operation, bytes);
  }

  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    WriteBatch batch = replica.begin(Replicas.NOW);
    T result = operation.stage(batch);
    Replicas.commit(replica, batch);
    return CompletableFuture.completedFuture(result);
  }

  @Override
  public void close() {
    pool.close();
    database.close();
  }
}
