package io.parley.persistence.transaction;

import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Counts the writer's commits, both in the database and in memory. A database with a lower count
 * has gone back: H2 was reopened without its last commits, or a lagging standby took over. Reads
 * and writes then fail until the writer has recovered. Any thread may read and check.
 */
public final class CommitCounter {
  /**
   * The position stored in the database.
   *
   * @param secret in hexadecimal digits; generated once, so that no other database's commits are
   *     replayed here
   * @param number how many commits it has had
   */
  public record Position(String secret, long number) {
    private static final int SECRET_BYTES = 32;

    static Position first() {
      byte[] secret = new byte[SECRET_BYTES];
      new SecureRandom().nextBytes(secret);
      return new Position(HexFormat.of().formatHex(secret), 0);
    }

    static Position parse(String text) {
      String[] parts = text.split(":", 2);
      return new Position(parts[0], Long.parseLong(parts[1]));
    }

    public Position next() {
      return plus(1);
    }

    public Position plus(int commits) {
      return new Position(secret, number + commits);
    }

    /** The secret's bytes, by which the redo log recognises the records of this database. */
    public byte[] key() {
      return HexFormat.of().parseHex(secret);
    }

    /** The stored form. */
    String text() {
      return secret + ":" + number;
    }

    @Override
    public String toString() {
      return "commit " + number;
    }
  }

  private final DatabaseHealth health;

  final SideCommits side = new SideCommits();

  /** How many recoveries have begun and ended: odd while one is under way. */
  private final AtomicInteger recoveries = new AtomicInteger();

  /** The number of the last commit that was durable, whether or not the tables have it yet. */
  private volatile long acknowledged;

  /** The number that the tables must have. It is lower while appends are {@link Deferred}. */
  private volatile long expected;

  private volatile boolean wentBack;

  /** Reports lost commits to {@code health}. */
  public CommitCounter(DatabaseHealth health) {
    this.health = health;
  }

  /** Returns transactions for other threads than the writer, whose loss is noticed too. */
  public Transactions counting(Transactions transactions) {
    return side.counting(transactions);
  }

  /** Reads the database's position, after waiting for any commit that is still under way. */
  public static Position find(EntityManager em) {
    SettingRow row = em.find(SettingRow.class, SettingRow.COMMIT, LockModeType.PESSIMISTIC_WRITE);
    if (row == null) {
      row = new SettingRow(SettingRow.COMMIT, Position.first().text());
      em.persist(row);
    }
    return Position.parse(row.content);
  }

  /** Counts a commit, which fails unless the database is where the writer left it. */
  public static void advance(EntityManager em, Position from) {
    advance(em, from, from.next());
  }

  /** Counts several commits. */
  public static void advance(EntityManager em, Position from, Position to) {
    int updated =
        Statements.update(
            em,
            "update parley_setting set content = ? where name = ? and content = ?",
            to.text(),
            SettingRow.COMMIT,
            from.text());
    if (updated != 1) {
      throw new StoreException(
          "The database is no longer at "
              + from
              + ": it has closed itself, was replaced, or has another writer. Make sure that no other node uses it, and try again",
          null);
    }
  }

  /** A commit is durable, and in the tables. */
  public void acknowledge(Position position) {
    acknowledgeDeferred(position);
    expect(position);
  }

  /** A commit is durable, and the tables get it later. */
  public void acknowledgeDeferred(Position position) {
    acknowledged = position.number();
  }

  /** From now on, tables without this commit have gone back. */
  public void expect(Position position) {
    expected = position.number();
  }

  /** Keeps readers out during a recovery, and continues from the position that it returns. */
  public Position recover(Supplier<Position> recovery) {
    recoveries.incrementAndGet();
    try {
      Position found = recovery.get();
      wentBack |= found.number() < acknowledged;
      acknowledge(found);
      return found;
    } finally {
      recoveries.incrementAndGet();
    }
  }

  /** How many acknowledged commits a database at this position lacks. */
  public long missingAt(Position position) {
    return Math.max(0, acknowledged - position.number());
  }

  /** Whether the database has lost commits for good while this process was using it. */
  public boolean wentBack() {
    return wentBack;
  }

  /** Reports a loss, and ends the incarnation so that no version or sequence is issued twice. */
  public void lost(EntityManager em, String cause) {
    SettingRow.delete(em, SettingRow.CURRENT_ORIGIN);
    health.lost(
        cause
            + ". Acknowledged writes may be lost. The node writes as a new incarnation, and peers"
            + " return what they had received");
  }

  /**
   * Reads from a database that has all commits.
   *
   * @throws StoreException if it lacked commits at any time during the read
   */
  <T> T read(EntityManager em, Function<EntityManager, T> read) {
    int before = recoveries.get();
    T found = read.apply(em);
    check(em);
    // An odd count means that a recovery was under way when the read began, and a changed
    // count that one has begun or ended since. The read may then have missed commits that were
    // replayed before the check above.
    if (before % 2 != 0 || before != recoveries.get()) {
      throw new StoreException("The database is recovering; try again", null);
    }
    return found;
  }

  /** Throws a {@link StoreException} unless the database has all expected commits. */
  public void check(EntityManager em) {
    // Read this before the query, because more commits may arrive meanwhile.
    long last = expected;
    long number =
        SettingRow.content(em, SettingRow.COMMIT)
            .map(Position::parse)
            .map(Position::number)
            .orElse(0L);
    if (number < last) {
      throw new StoreException(
          "The database has closed itself or was replaced, and lacks commits up to "
              + last
              + "; try again when the node has recovered",
          null);
    }
  }
}
