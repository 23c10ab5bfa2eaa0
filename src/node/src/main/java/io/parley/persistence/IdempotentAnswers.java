package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Statements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Finds, counts and deletes the stored responses to writes that had an idempotency key. A retry
 * with the same key gets the stored response, and writes nothing.
 */
public final class IdempotentAnswers implements StoredKeys {
  static final String COLUMNS = "request_hash, origin, first_seq, entry_count, stamp, created";

  private static final long NOT_COUNTED = -1;

  private final Reads reads;
  private final Commits commits;
  private long count = NOT_COUNTED;

  IdempotentAnswers(Reads reads, Commits commits) {
    this.reads = reads;
    this.commits = commits;
  }

  /** {@inheritDoc} Deferred commits are flushed first only if one of them has this key. */
  @Override
  public Optional<IdempotentAnswer> find(String key) {
    return (reads.deferred().answers(key) ? reads : reads.withoutFlush())
        .read(
            "an answer",
            em ->
                Statements.query(
                        em,
                        "select " + COLUMNS + " from parley_idempotent_answer where name = ?",
                        row -> answer(key, row),
                        key)
                    .stream()
                    .findFirst());
  }

  static IdempotentAnswer answer(String key, ResultSet row) throws SQLException {
    return IdempotentAnswer.stored(
        key,
        row.getBytes(1),
        Origin.parse(row.getString(2)),
        row.getLong(3),
        row.getLong(4),
        row.getLong(5),
        row.getLong(6));
  }

  /** {@inheritDoc} The rows are counted once after a start or a failure. */
  @Override
  public long count() {
    if (count == NOT_COUNTED) {
      String query = "select count(a) from IdempotentAnswerRow a";
      count =
          reads.read(
              "the number of answers", em -> em.createQuery(query, Long.class).getSingleResult());
    }
    return count;
  }

  void resetCount() {
    count = NOT_COUNTED;
  }

  void addToCount(int rows) {
    if (count != NOT_COUNTED) {
      count += rows;
    }
  }

  /**
   * Deletes answers older than {@code createdMicros}, the oldest first. Only the writer may call
   * it.
   *
   * @param max the maximum count, to bound the transaction
   * @return how many; {@code max} means that there may be more
   */
  public int forget(long createdMicros, int max) {
    List<String> old =
        reads.read(
            "old answers",
            em ->
                em.createQuery(
                        "select a.name from IdempotentAnswerRow a where a.created < :created"
                            + " order by a.created",
                        String.class)
                    .setParameter("created", createdMicros)
                    .setMaxResults(max)
                    .getResultList());
    if (!old.isEmpty()) {
      commits.run(
          em ->
              em.createQuery("delete from IdempotentAnswerRow a where a.name in :names")
                  .setParameter("names", old)
                  .executeUpdate());
    }
    addToCount(-old.size());
    return old.size();
  }
}
