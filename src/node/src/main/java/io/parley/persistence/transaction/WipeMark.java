package io.parley.persistence.transaction;

import io.parley.replica.Absence;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import jakarta.persistence.EntityManager;
import java.util.Optional;
import java.util.UUID;

/**
 * A row that says that erased data may still have a copy on this node. It commits with the erasure,
 * so the wipe resumes after a crash. Each erasure gives it a new token, so a wipe that began
 * earlier cannot clear it.
 */
public enum WipeMark {
  /** The hashes of requests that are stored under idempotency keys. */
  REQUESTS(SettingRow.WIPE_REQUESTS),
  /** The database's files. */
  FILES(SettingRow.WIPE_FILES);

  private final String row;

  WipeMark(String row) {
    this.row = row;
  }

  /** Sets the marks if the commit erases anything. */
  public static void write(EntityManager em, Changes changes) {
    // An entry that arrives without its erased body counts too. A fork's resolution may have
    // deleted this node's copy with the body, whose bytes can still be in the files.
    if (changes.put().stream().anyMatch(ErasureCell.class::isInstance)
        || changes.entries().stream().anyMatch(WipeMark::isErased)
        || changes.attached(BodyChange.class).stream().anyMatch(c -> isErased(c.entry()))) {
      REQUESTS.set(em);
      FILES.set(em);
    }
  }

  private static boolean isErased(Entry entry) {
    Absence absence = entry.absence();
    return absence != null && absence.cause() == Absence.Cause.ERASED;
  }

  /** Whether this node has yet to wipe a copy of erased data. */
  public static boolean pending(Reads reads) {
    // REQUESTS must be read first, because wiping the requests may set FILES. In the other
    // order, that wipe could end between the two reads, and both marks would seem clear.
    return REQUESTS.token(reads).isPresent() || FILES.token(reads).isPresent();
  }

  /**
   * Sets the mark with a new token. Two transactions must not call it at once, because both could
   * find no row and insert one.
   */
  public void set(EntityManager em) {
    String token = UUID.randomUUID().toString();
    if (Statements.update(em, "update parley_setting set content = ? where name = ?", token, row)
        == 0) {
      Statements.update(em, "insert into parley_setting (content, name) values (?, ?)", token, row);
    }
  }

  /** Empty if no wipe is due. */
  public Optional<String> token(Reads reads) {
    // A commit that sets a mark is never deferred.
    return reads.withoutFlush().read("whether a wipe is due", em -> SettingRow.content(em, row));
  }

  /** Clears the mark, unless it was set again since it had this token. */
  public void clear(Transactions transactions, String token) {
    transactions.write(
        "end a wipe",
        em ->
            Statements.update(
                em, "delete from parley_setting where name = ? and content = ?", row, token));
  }
}
