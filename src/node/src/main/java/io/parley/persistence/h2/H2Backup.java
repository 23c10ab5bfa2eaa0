package io.parley.persistence.h2;

import io.parley.persistence.transaction.Reads;
import io.parley.replica.StoreException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Copies a running H2 database to one file. Writes wait only while H2 stores once. */
public final class H2Backup {
  /** A backup gives up well before a full disk would stop the node's writes. */
  static final long RESERVED_BYTES = 4 * H2Transactions.RESERVED_BYTES;

  private final H2Transactions transactions;
  private final Reads reads;
  private volatile @Nullable StoreSnapshot current;

  public H2Backup(H2Transactions transactions, Reads reads) {
    this.transactions = transactions;
    this.reads = reads;
  }

  /**
   * Writes all commits so far to an empty file, and checks it. Do not interrupt the thread, because
   * that closes the database's file.
   *
   * @param progress takes a percentage, and may throw to cancel
   * @throws StoreException with the cause
   */
  public void write(Path file, Instant taken, IntConsumer progress) {
    try {
      StoreCopy copy;
      try (StoreSnapshot snapshot = snapshot()) {
        current = snapshot;
        copy =
            new StoreCopy(
                snapshot,
                file,
                percent -> {
                  // H2 reuses no space while the snapshot is open.
                  transactions.requireRoom(RESERVED_BYTES);
                  progress.accept(percent);
                });
        try {
          copy.write(taken);
        } finally {
          // If the snapshot was abandoned, the copy may have failed on a page that H2 has reused.
          // Report the abandonment in place of that failure.
          snapshot.requireOpen();
        }

      } finally {
        current = null;
      }
      copy.check();
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  /**
   * Lets H2 reuse and wipe its space although {@link #write} hangs in the copy, which then fails.
   */
  public void abandon() {
    StoreSnapshot snapshot = current;
    try {
      if (snapshot != null) {
        snapshot.close();
      }
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
  }

  private StoreSnapshot snapshot() {
    StoreSnapshot[] snapshot = new StoreSnapshot[1];
    transactions.exclusively(
        () -> {
          try {
            H2Internals h2;
            try (Connection connection = transactions.database().source().getConnection()) {
              h2 = H2Internals.of(connection);
            }
            // The result is not needed. Every read fails while H2 has been reopened and still lacks
            // commits, and such a database must not be copied.
            reads.read("the last commit", em -> true);
            // The last commit may not be in the redo log yet. After a kill, the node would issue
            // its numbers again, and contradict the backup.
            transactions.store(em -> {}, true);
            snapshot[0] = new StoreSnapshot(h2);
          } catch (SQLException | ReflectiveOperationException e) {
            throw failure(e);
          }
        });
    return snapshot[0];
  }

  private static StoreException failure(Exception e) {
    if (e instanceof InvocationTargetException || e instanceof SQLException) {
      Throwable root = e;
      while (root.getCause() != null) {
        root = root.getCause();
      }
      return new StoreException("H2 cannot copy the database: " + root, e);
    }
    return new StoreException("This release of H2 cannot be copied. Use 2.2.224. Cause: " + e, e);
  }
}
