package io.parley.persistence.transaction;

import io.parley.persistence.transaction.CommitCounter.Position;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Commits to a database that is durable by itself, such as PostgreSQL. Each commit advances the
 * {@link CommitCounter}, which reveals if the database is later replaced by an older copy.
 */
public final class DirectCommits implements Durability {
  private final EntityManagerFactory factory;
  private final Transactions transactions;
  private final Transactions recovery;
  private final Runnable prepare;
  private final CommitCounter counter;

  /** Null before the first recovery. */
  private @Nullable Position position;

  /**
   * Creates the instance without querying the database.
   *
   * @param recovery transactions that also run on a full disk
   * @param prepare what the database needs whenever it may have been reopened
   */
  public DirectCommits(
      EntityManagerFactory factory,
      Transactions transactions,
      Transactions recovery,
      Runnable prepare,
      CommitCounter counter) {
    this.factory = factory;
    this.transactions = transactions;
    this.recovery = recovery;
    this.prepare = prepare;
    this.counter = counter;
  }

  @Override
  public void recover() {
    prepare.run();
    position =
        counter.recover(
            () -> {
              Position[] found = new Position[1];
              recovery.run(em -> found[0] = inspect(em));
              return found[0];
            });
  }

  private Position inspect(EntityManager em) {
    Position found = CommitCounter.find(em);
    long missing = counter.missingAt(found);
    boolean sideLost = counter.side.recover(em);
    if (missing > 0 || sideLost) {
      String how =
          missing > 0
              ? " from commit %d to %d".formatted(found.number() + missing, found.number())
              : "";
      String advice =
          sideLost ? ". Repeat recent changes to its own users, its peers and its settings" : "";
      counter.lost(
          em, "it went back" + how + ", as after a failover to a lagging standby" + advice);
    }
    // The last run had a redo log and did not end cleanly. This run has none to replay.
    if (SettingRow.delete(em, SettingRow.REDO_OPEN)) {
      counter.lost(em, "the redo log is missing, although the node did not stop cleanly");
    }
    return found;
  }

  @Override
  public void commit(Consumer<EntityManager> work, Supplier<byte[]> record) {
    commit(Transactions.TIMEOUT, work);
  }

  @Override
  public void commit(Duration timeout, Consumer<EntityManager> work) {
    if (position == null) {
      recover();
    }
    counter.side.requireNoLoss();
    Position before = Objects.requireNonNull(position);
    transactions.run(
        timeout,
        em -> {
          CommitCounter.advance(em, before);
          work.accept(em);
        });
    position = before.next();
    counter.acknowledge(position);
  }

  @Override
  public void relieve() {
    prepare.run();
    try (EntityManager em = factory.createEntityManager()) {
      counter.check(em);
      counter.side.check(em);
    }
  }

  @Override
  public void end() {}
}
