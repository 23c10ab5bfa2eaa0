package io.parley.persistence.transaction;

import io.parley.replica.InDoubtException;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the writer's commits until an H2 database has them in its file, and replays them after a
 * crash.
 *
 * <p>H2 writes some 20 KB for a commit that has to be in its file at once. So H2 delays its writes,
 * and this log holds the commits meanwhile, at little more than their own size. The database holds
 * the number of its last commit. That number shows which commits it lacks after a crash, or after
 * it closed itself and was reopened.
 *
 * <p>Only the writer may call it, except {@link #relieve} and {@link #read}.
 */
public final class RedoLog {
  /** The maximum age of the log's records. */
  private static final long SHORTEN_NANOS = Duration.ofSeconds(10).toNanos();

  /** About one second of replay. */
  private static final long STORE_BYTES = 1 << 20;

  /** Beyond this size H2 is not keeping up, so commits wait for it. */
  private static final long MAX_BYTES = 256L << 20;

  /**
   * The position stored in the database.
   *
   * @param secret in hexadecimal digits; generated once, so that no other database's commits are
   *     replayed here
   * @param number how many commits it has had
   */
  record Position(String secret, long number) {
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

    Position next() {
      return new Position(secret, number + 1);
    }

    byte[] key() {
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

  private final H2Transactions database;
  private final RedoFiles files;
  private final BiConsumer<EntityManager, byte[]> redo;

  /** Null after a failure, when the position is unknown. */
  private @Nullable Position position;

  /** How many recoveries have begun and ended: odd while one is under way. */
  private final AtomicInteger recoveries = new AtomicInteger();

  private volatile long shortened;

  /** The size of the current log file when the database last wrote its own file. */
  private volatile long stored;

  /**
   * @param redo replays a commit from its record
   */
  public RedoLog(H2Transactions database, BiConsumer<EntityManager, byte[]> redo) {
    this.database = database;
    this.files = database.redo();
    this.redo = redo;
    this.shortened = database.nanoTime();
  }

  /**
   * Replays the commits that the database lacks. Call it before any read and after each failure.
   */
  public void recover() {
    position = null;
    files.close();
    database.prepare();
    recoveries.incrementAndGet();
    try {
      Position[] at = new Position[1];
      database.runInMemory(em -> at[0] = find(em));
      files.read(
          at[0].key(),
          at[0].number(),
          record -> {
            database.runInMemory(
                em -> {
                  redo.accept(em, record);
                  advance(em, at[0]);
                });
            at[0] = at[0].next();
          });
      position = at[0];
    } catch (IOException e) {
      throw failure(e);
    } finally {
      recoveries.incrementAndGet();
    }
    // On a full disk, the database at least stays readable.
    if (database.hasRoom()) {
      begin();
    }
  }

  /** Waits for a commit that is still under way. */
  private static Position find(EntityManager em) {
    SettingRow row = em.find(SettingRow.class, SettingRow.COMMIT, LockModeType.PESSIMISTIC_WRITE);
    if (row == null) {
      row = new SettingRow(SettingRow.COMMIT, Position.first().text());
      em.persist(row);
    }
    return Position.parse(row.content);
  }

  private static void advance(EntityManager em, Position from) {
    int updated =
        Statements.update(
            em,
            "update parley_setting set content = ? where name = ? and content = ?",
            from.next().text(),
            SettingRow.COMMIT,
            from.text());
    if (updated != 1) {
      throw lacking(from.number());
    }
  }

  private static StoreException lacking(long number) {
    return new StoreException(
        "The database has closed itself, and lacks commits up to " + number, null);
  }

  /**
   * Commits in one transaction, and returns when no crash can undo it.
   *
   * @param record passed to {@code redo} if the commit is lost
   */
  public void commit(Consumer<EntityManager> work, byte[] record) {
    Position before = begin();
    Position after = before.next();
    position = null;
    database.runInMemory(
        em -> {
          work.accept(em);
          advance(em, before);
        });
    try {
      files.append(after.number(), record);
      if (database.forced()) {
        files.force();
      }
    } catch (IOException e) {
      throw failure(e);
    }
    position = after;
  }

  /** Prepares the files for another commit. A failure here commits nothing. */
  private Position begin() {
    database.requireRoom();
    if (position == null) {
      recover();
    }
    Position at = Objects.requireNonNull(position);
    if (!files.isOpen()) {
      database.store(this::check, true);
      try {
        files.begin(at.key(), at.number());
        stored = 0;
      } catch (IOException e) {
        throw new StoreException("The redo log cannot be created: " + e.getMessage(), e);
      }
    } else if (files.bytes() > MAX_BYTES) {
      shorten();
    }
    return at;
  }

  private static InDoubtException failure(IOException e) {
    return new InDoubtException("The redo log beside the database: " + e.getMessage(), e);
  }

  /**
   * Forces the log to disk and periodically makes the database write its file. This keeps the log
   * and crash recovery short. Call it every second, from any thread.
   *
   * @throws StoreException if something could not be written, or if the database lacks commits
   */
  public void relieve() {
    database.prepare();
    boolean open = files.isOpen();
    if (open && files.isEmpty()) {
      return;
    }
    if (open) {
      try {
        files.force();
      } catch (IOException e) {
        throw failure(e);
      }
    }
    long bytes = files.bytes();
    if (open && database.nanoTime() - shortened > SHORTEN_NANOS) {
      shorten();
    } else if (bytes - stored > STORE_BYTES) {
      database.store(this::check, false);
      stored = bytes;
    } else {
      database.runInMemory(this::check);
    }
  }

  private synchronized void shorten() {
    try {
      files.turn();
      database.storeCompacted(this::check);
      files.dropOlder();
      stored = 0;
      shortened = database.nanoTime();
    } catch (IOException e) {
      throw new StoreException("The redo log cannot be shortened: " + e.getMessage(), e);
    }
  }

  /**
   * Reads from a database that has all commits.
   *
   * @throws StoreException if it lacked commits at any time during the read
   */
  public <T> T read(EntityManager em, Function<EntityManager, T> read) {
    int before = recoveries.get();
    T found = read.apply(em);
    check(em);
    if (before % 2 != 0 || before != recoveries.get()) {
      throw new StoreException("The database is replaying its redo log; try again", null);
    }
    return found;
  }

  /**
   * Checks that the database has all commits.
   *
   * @throws StoreException if it has closed itself, and was opened again without the last ones
   */
  public void check(EntityManager em) {
    // Read this before the query, because more commits may arrive meanwhile.
    long last = files.last();
    long number =
        SettingRow.content(em, SettingRow.COMMIT)
            .map(Position::parse)
            .map(Position::number)
            .orElse(0L);
    if (number < last) {
      throw lacking(last);
    }
  }

  /**
   * Makes the database write its file and deletes the log. Keeps the log if commits are missing.
   */
  public void end() {
    position = null;
    try {
      database.store(this::check, true);
      files.delete();
    } catch (IOException e) {
      throw new StoreException("The redo log cannot be deleted: " + e.getMessage(), e);
    } finally {
      files.close();
    }
  }
}
