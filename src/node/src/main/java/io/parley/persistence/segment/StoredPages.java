package io.parley.persistence.segment;

import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.transaction.CommitCounter;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Statements;
import io.parley.persistence.transaction.Transactions;
import io.parley.persistence.transaction.WipeMark;
import io.parley.segment.Pages;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Stores the files of all Lucene indexes as fixed-size pages, in the table {@code
 * parley_segment_page}. The writes bypass H2's redo log, because after a crash an index can catch
 * up from the entries since its last commit.
 */
public final class StoredPages implements Pages {
  private static final String OF_FILE =
      " from parley_segment_page where index_name = ? and file_no = ?";

  private final Reads reads;
  private final Transactions transactions;

  public StoredPages(Reads reads, Transactions transactions) {
    this.reads = reads.withoutFlush();
    this.transactions = transactions;
  }

  @Override
  public List<Page> read(String index, long file, int first, int count) {
    return reads.read(
        "an index",
        em ->
            Statements.query(
                em,
                "select page_no, content"
                    + OF_FILE
                    + " and page_no >= ? and page_no < ? order by index_name, file_no, page_no",
                row -> new Page(file, row.getInt(1), row.getBytes(2)),
                index,
                file,
                first,
                first + count));
  }

  @Override
  public Map<Long, Integer> files(String index) {
    return toMap(
        reads.read(
            "the files of an index",
            em ->
                Statements.query(
                    em,
                    "select file_no, count(*) from parley_segment_page where index_name = ? group by file_no",
                    row -> Map.entry(row.getLong(1), row.getInt(2)),
                    index)));
  }

  /** Reads only the last page of each file, because H2 loads a row to tell its size. */
  @Override
  public Map<String, Long> sizes() {
    return toMap(
        reads.read(
            "the sizes of indexes",
            em ->
                Statements.query(
                    em,
                    "select p.index_name, sum(cast(p.page_no as bigint) * "
                        + FULL_PAGE
                        + " + octet_length(p.content))"
                        + " from (select index_name, file_no, max(page_no) as last_no from parley_segment_page group by index_name, file_no) f"
                        + " join parley_segment_page p on p.index_name = f.index_name and p.file_no = f.file_no and p.page_no = f.last_no"
                        + " group by p.index_name",
                    row -> Map.entry(row.getString(1), row.getLong(2)))));
  }

  private static <K, V> Map<K, V> toMap(List<Map.Entry<K, V>> entries) {
    return entries.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  @Override
  public void write(String index, Set<Long> deleted, List<Page> added, Mode mode) {
    run(
        mode,
        em -> {
          int removed = 0;
          for (long file : deleted) {
            removed += Statements.update(em, "delete" + OF_FILE, index, file);
          }
          Statements.updateEach(
              em,
              "insert into parley_segment_page (index_name, file_no, page_no, content) values (?, ?, ?, ?)",
              added,
              page -> new Object[] {index, page.file(), page.number(), page.content()});
          // On PostgreSQL, an administrator's script wipes the files after all steps of an erasure.
          if (mode == Mode.ERASING && transactions instanceof H2Transactions) {
            WipeMark.FILES.set(em);
          }
          changed(
              (long) removed * FULL_PAGE
                  + added.stream().mapToLong(page -> page.content().length).sum());
        });
  }

  @Override
  public void truncate(String index, long file, int from) {
    run(
        Mode.LAZY,
        em ->
            changed(
                (long) FULL_PAGE
                    * Statements.update(
                        em, "delete" + OF_FILE + " and page_no >= ?", index, file, from)));
  }

  private void run(Mode mode, Consumer<EntityManager> work) {
    Transactions used =
        transactions instanceof H2Transactions h2
            ? changes -> h2.runUnlogged(changes, mode != Mode.LAZY)
            : transactions;
    CommitCounter counter = reads.counter();
    used.write(
        "write an index",
        em -> {
          // A database that went back must not get an index of the commits that it has lost.
          if (counter != null) {
            counter.check(em);
          }
          work.accept(em);
        });
  }

  /**
   * Reports bytes that were written or deleted without the redo log, so that H2's compaction keeps
   * up with them.
   */
  private void changed(long bytes) {
    if (transactions instanceof H2Transactions h2) {
      h2.countUnlogged(bytes);
    }
  }
}
