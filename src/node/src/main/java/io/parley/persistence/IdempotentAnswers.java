package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Statements;
import io.parley.persistence.wipe.StoredResponses;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds, counts and deletes the stored responses to writes that had an idempotency key or a lane. A
 * retry gets the stored response, and writes nothing.
 *
 * <p>Adding up the sizes of millions of rows would hold up the writer. So after a start, the rows
 * are counted in steps, the oldest first. A commit changes the totals only for rows that the count
 * has passed, because a later step finds the others.
 */
public final class IdempotentAnswers implements StoredKeys {
  static final String COLUMNS = "request_hash, origin, first_seq, entry_count, stamp, created";

  /** The rows in one step of the count. It also takes all that are as old as the last of them. */
  static final int COUNT_AT_ONCE = 1000;

  /** About 4 MB of heap. A lane that has dropped out costs one query. */
  private static final int MAX_CACHED_LANES = 16_384;

  private static final long NOT_BEGUN = Long.MIN_VALUE;
  private static final long FINISHED = Long.MAX_VALUE;

  private static final String SIZES =
      "select name, octet_length(request_hash), created from parley_idempotent_answer where ";

  private record Size(String name, long bytes, long createdMicros) {}

  private final Reads reads;
  private final Commits commits;

  /**
   * The recently used lanes, the least recent first, also those that have no row. It holds neither
   * hashes nor responses, so an erasure does not concern it. Only the writer uses it.
   */
  private final LinkedHashMap<String, Optional<LanePosition>> lanes =
      new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

  /** The totals of the rows that were created up to {@link #countedUpTo}. */
  private volatile AnswerUsage usage = AnswerUsage.NONE;

  private volatile long countedUpTo = NOT_BEGUN;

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

  /** {@inheritDoc} A lane that is in use needs no query. */
  @Override
  public Optional<LanePosition> lane(String name) {
    Optional<LanePosition> last = lanes.computeIfAbsent(name, StoredKeys.super::lane);
    if (lanes.size() > MAX_CACHED_LANES) {
      lanes.pollFirstEntry();
    }
    return last;
  }

  @Override
  public AnswerUsage usage() {
    return usage;
  }

  @Override
  public AnswerUsage count() {
    if (countedUpTo == NOT_BEGUN) {
      countMore();
    }
    return usage;
  }

  /** Whether {@link #usage} covers all rows. Any thread may ask. */
  public boolean isCounted() {
    return countedUpTo == FINISHED;
  }

  /** Takes one step of the count, unless it has finished. Only the writer may call it. */
  public void countMore() {
    if (isCounted()) {
      return;
    }
    long from = countedUpTo;
    List<Long> last =
        reads.read(
            "the times of answers",
            em ->
                Statements.query(
                    em,
                    "select created from parley_idempotent_answer where created > ?"
                        + " order by created offset ? rows fetch first 1 rows only",
                    row -> row.getLong(1),
                    from,
                    COUNT_AT_ONCE));
    long to = last.isEmpty() ? FINISHED : last.getFirst();
    List<Size> rows = sizes("created > ? and created <= ?", from, to);
    countedUpTo = to;
    rows.forEach(row -> add(row.name(), 1, row.bytes(), row.createdMicros()));
  }

  private List<Size> sizes(String condition, Object... parameters) {
    return reads.read(
        "the sizes of answers",
        em ->
            Statements.query(
                em,
                SIZES + condition,
                row ->
                    new Size(
                        row.getString(1),
                        IdempotentAnswer.ROW_BYTES + row.getLong(2),
                        row.getLong(3)),
                parameters));
  }

  /** Adds a row to the totals if the sign is 1, and subtracts it if the sign is -1. */
  private void add(String name, int sign, long bytes, long createdMicros) {
    if (createdMicros <= countedUpTo) {
      // Only the writer assigns the field, so no update can be lost.
      AnswerUsage before = usage;
      usage = before.plus(name, sign, sign * bytes);
    }
  }

  /** Forgets the totals and the lanes, because the rows may have changed unseen. */
  void reset() {
    countedUpTo = NOT_BEGUN;
    usage = AnswerUsage.NONE;
    lanes.clear();
  }

  /** Runs the commit that stores these answers, and then takes note of them. */
  void write(List<IdempotentAnswer> answers, Runnable commit) {
    Map<String, LanePosition> replaced = new HashMap<>();
    for (IdempotentAnswer answer : answers) {
      if (StoredResponses.isLane(answer.key())) {
        lane(answer.key()).ifPresent(last -> replaced.put(answer.key(), last));
      }
    }
    commit.run();
    replaced.forEach((name, last) -> add(name, -1, last.bytes(), last.createdMicros()));
    for (IdempotentAnswer answer : answers) {
      add(answer.key(), 1, answer.storedBytes(), answer.createdMicros());
      lanes.computeIfPresent(answer.key(), (_, _) -> Optional.of(LanePosition.of(answer)));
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
    List<Size> old =
        sizes("created < ? order by created fetch first ? rows only", createdMicros, max);
    List<String> names = old.stream().map(Size::name).toList();
    names.forEach(lanes::remove);
    if (!old.isEmpty()) {
      commits.run(
          em ->
              em.createQuery("delete from IdempotentAnswerRow a where a.name in :names")
                  .setParameter("names", names)
                  .executeUpdate());
    }
    old.forEach(row -> add(row.name(), -1, row.bytes(), row.createdMicros()));
    return old.size();
  }
}
