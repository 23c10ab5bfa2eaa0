package io.parley.persistence.transaction;

import io.parley.replica.StoreException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises the failures that a full disk causes. Clients are told of this cause, because no retry
 * helps until the disk has room.
 */
@NullMarked
public final class FullDisk {
  /** How the message begins when an embedded database's disk is below its reserve. */
  public static final String BELOW_RESERVE = "The database's disk is full";

  private FullDisk() {}

  /** What to tell a caller, or empty if the failure has another cause. */
  public static Optional<String> explain(Throwable failure) {
    Throwable root = StoreFailure.innermost(failure);
    String message = String.valueOf(root.getMessage());
    if (root instanceof StoreException && message.startsWith(BELOW_RESERVE)) {
      return Optional.of(message);
    }
    // 53100 is PostgreSQL's SQLSTATE disk_full.
    if (root instanceof SQLException sql && "53100".equals(sql.getSQLState())) {
      return Optional.of("PostgreSQL's disk is full");
    }
    return root instanceof IOException
            && message.matches(".*(No space left on device|Disk quota exceeded)\\)?")
        ? Optional.of("This node's disk is full, so it cannot write its data or temporary files")
        : Optional.empty();
  }
}
