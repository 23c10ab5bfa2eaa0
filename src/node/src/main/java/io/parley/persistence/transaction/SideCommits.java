package io.parley.persistence.transaction;

import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the commits that do not go through the writer, such as those of a node's own users, its
 * peers and the bytes of states. The writer's count would not show that a failover has lost only
 * such commits. They have a row of their own, so that the writer never waits for them.
 *
 * <p>Once a loss is noticed, the writer's next commit fails, and its recovery reports the loss like
 * any other. Thread-safe.
 */
final class SideCommits {
  /** The highest count of a commit that has succeeded. It never falls. */
  private final AtomicLong acknowledged = new AtomicLong();

  /** Whether a loss was noticed, and the writer has not recovered since. */
  private volatile boolean behind;

  /** Returns transactions that are counted. */
  Transactions counting(Transactions transactions) {
    transactions.write(
        "count commits",
        em -> {
          if (SettingRow.content(em, SettingRow.SIDE_COMMITS).isEmpty()) {
            em.persist(new SettingRow(SettingRow.SIDE_COMMITS, "0"));
          }
        });
    return work -> {
      long[] number = new long[1];
      transactions.run(
          em -> {
            work.accept(em);
            // The count comes last, so that its row is locked only while the transaction commits.
            em.flush();
            number[0] = advance(em);
          });
      acknowledged.accumulateAndGet(number[0], Math::max);
    };
  }

  private long advance(EntityManager em) {
    long last = acknowledged.get();
    Statements.update(
        em,
        "update parley_setting set content = cast(cast(content as bigint) + 1 as varchar(20))"
            + " where name = ?",
        SettingRow.SIDE_COMMITS);
    long number = stored(em);
    // Otherwise later commits would make up for the lost ones, and hide them.
    if (number <= last) {
      throw noticeLoss();
    }
    return number;
  }

  /** Throws a {@link StoreException} unless the database has all these commits. */
  void check(EntityManager em) {
    if (areMissing(em)) {
      throw noticeLoss();
    }
  }

  /** Throws a {@link StoreException} if a loss was noticed. It does not query the database. */
  void requireNoLoss() {
    if (behind) {
      throw failure();
    }
  }

  /** Returns whether commits were lost, and lets the count go on from the last of them. */
  boolean recover(EntityManager em) {
    boolean noticed = behind;
    // If this transaction fails, the next check notices the loss again.
    behind = false;
    boolean lost = areMissing(em);
    // The row itself may be lost before it has counted anything.
    if (lost || (noticed && SettingRow.content(em, SettingRow.SIDE_COMMITS).isEmpty())) {
      em.merge(new SettingRow(SettingRow.SIDE_COMMITS, Long.toString(acknowledged.get())));
    }
    return lost;
  }

  private boolean areMissing(EntityManager em) {
    // Read this before the query, because more commits may arrive meanwhile.
    long last = acknowledged.get();
    return last > 0 && stored(em) < last;
  }

  private static long stored(EntityManager em) {
    return SettingRow.content(em, SettingRow.SIDE_COMMITS).map(Long::parseLong).orElse(0L);
  }

  private StoreException noticeLoss() {
    behind = true;
    return failure();
  }

  private static StoreException failure() {
    return new StoreException(
        "The database was replaced, and lacks commits; try again when the node has recovered",
        null);
  }
}
