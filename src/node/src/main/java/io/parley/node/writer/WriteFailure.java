package io.parley.node.writer;

import io.parley.replica.Cell;
import io.parley.replica.Changes;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the store accepts writes. After a failed write, the store counts as failing until
 * an equally large write succeeds. A smaller write proves nothing, because it may reuse space on a
 * full disk. Thread-safe.
 */
public final class WriteFailure {
  private static final System.Logger LOG = System.getLogger(WriteFailure.class.getName());

  /** Too large to fit by chance into free space inside the database files on a full disk. */
  static final int MIN_BYTES = 256 * 1024;

  /** The size of the largest usual transaction, which holds chunks or a full batch. */
  static final int MAX_BYTES = 4 * 1024 * 1024;

  /**
   * The longest pause between retries, in calls of {@link #due}, which come about once a second.
   * Retries are spaced out because one that meets a full disk makes H2 close its database, and
   * reads then fail too.
   */
  private static final int LONGEST_PAUSE = 8;

  /** Why the store fails; null while it works. The other fields count only during a failure. */
  private volatile @Nullable String what;

  /** The size of the write that must succeed to end the failure. */
  private long bytes;

  /** The number of calls of {@link #due} from one retry to the next. It doubles each time. */
  private int pause;

  /** The calls of {@link #due} since the last retry. */
  private int callsSinceRetry;

  /**
   * Records a failed write. Logs only the first failure, not each retry.
   *
   * @param size the size of the write in bytes
   */
  synchronized void failed(String reason, long size, Throwable cause) {
    if (what == null) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The writer cannot commit and will try again: " + reason,
          cause);
      bytes = MIN_BYTES;
      pause = 1;
      callsSinceRetry = 0;
    }
    what = reason;
    bytes = Math.max(bytes, Math.min(size, MAX_BYTES));
  }

  /** Records a failed write outside the writer. It counts like a failure of the writer. */
  public void failedBeside(RuntimeException e) {
    failed("the store: " + e.getMessage(), MAX_BYTES, e);
  }

  /** Records that these changes were written. */
  void written(Changes changes) {
    if (what != null) {
      written(
          Stream.concat(changes.entries().stream(), changes.put().stream())
              .mapToLong(Cell::weight)
              .sum());
    }
  }

  /** Records a successful write of {@code size} bytes. */
  synchronized void written(long size) {
    if (what != null && size >= bytes) {
      what = null;
      LOG.log(System.Logger.Level.INFO, "The writer commits again");
    }
  }

  /** Counts a call, and returns how many bytes to try writing now; 0 if no retry is due. */
  synchronized int due() {
    if (what == null || ++callsSinceRetry < pause) {
      return 0;
    }
    callsSinceRetry = 0;
    pause = Math.min(2 * pause, LONGEST_PAUSE);
    return (int) bytes;
  }

  /** Why nothing can be written; null if nothing is known to be wrong. */
  @Nullable String what() {
    return what;
  }
}
