package io.parley.persistence.log;

import io.parley.persistence.transaction.Statements;
import io.parley.replica.LogStart;
import jakarta.persistence.EntityManager;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Caches where each stored log begins, which is its <b>cut</b>: the entries before it have been
 * deleted. The database shows a new cut before the writer learns of its commit. So while a cut is
 * being written, readers of that log bypass the cache. Only the writer changes it; any thread may
 * read.
 */
public final class LogStarts {
  /** The cuts that the current transaction has written, by the origin's number. */
  private final Map<Integer, LogStart> writing = new ConcurrentHashMap<>();

  /** By the origin's number; null while it is not known what was committed. */
  private volatile @Nullable Map<Integer, LogStart> committed;

  /** Null for a log that is not cut. */
  @Nullable LogStart of(EntityManager em, int originNo) {
    Map<Integer, LogStart> known = cache(originNo);
    if (known != null) {
      return known.get(originNo);
    }
    return Statements.query(
            em,
            "select content from parley_log_start where origin_no = ?",
            row -> LogStart.decode(row.getBytes(1)),
            originNo)
        .stream()
        .findFirst()
        .orElse(null);
  }

  /** The starts, if they are up to date for this log. */
  @Nullable Map<Integer, LogStart> cache(int originNo) {
    return writing.containsKey(originNo) ? null : committed;
  }

  void write(EntityManager em, int originNo, LogStart start) {
    writing.put(originNo, start);
    Object[] columns = {start.size(), start.encode(), originNo};
    if (Statements.update(
            em,
            "update parley_log_start set first_sequence = ?, content = ? where origin_no = ?",
            columns)
        == 0) {
      Statements.update(
          em,
          "insert into parley_log_start (first_sequence, content, origin_no) values (?, ?, ?)",
          columns);
    }
  }

  void delete(EntityManager em, int originNo) {
    forget();
    Statements.update(em, "delete from parley_log_start where origin_no = ?", originNo);
  }

  /** Reads all starts. No write may be in progress. */
  void load(EntityManager em) {
    committed =
        em.createQuery("select s from LogStartRow s", LogStartRow.class).getResultList().stream()
            .collect(
                Collectors.toConcurrentMap(
                    row -> row.originNo, row -> LogStart.decode(row.content)));
    writing.clear();
  }

  /** Call it after each commit. */
  public void committed() {
    Map<Integer, LogStart> known = committed;
    if (known != null) {
      known.putAll(writing);
    }
    writing.clear();
  }

  /** Makes all readers query the database until the next {@link #load}. */
  void forget() {
    committed = null;
  }
}
