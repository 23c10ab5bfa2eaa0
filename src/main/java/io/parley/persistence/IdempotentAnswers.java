package io.parley.persistence;

import io.parley.persistence.transaction.Reads;
import java.util.List;
import java.util.Optional;

/** The answers that are stored under idempotency keys. Any thread may read. */
public final class IdempotentAnswers {
  private final Reads reads;
  private final Commits commits;

  IdempotentAnswers(Reads reads, Commits commits) {
    this.reads = reads;
    this.commits = commits;
  }

  /** The answer that was given under an idempotency key, however old. */
  public Optional<IdempotentAnswer> find(String key) {
    return reads.read(
        "an answer",
        em ->
            Optional.ofNullable(em.find(IdempotentAnswerRow.class, key))
                .map(IdempotentAnswerRow::answer));
  }

  /** How many answers are stored. */
  public long count() {
    return reads.read(
        "the number of answers",
        em ->
            em.createQuery("select count(a) from IdempotentAnswerRow a", Long.class)
                .getSingleResult());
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
    return old.size();
  }
}
