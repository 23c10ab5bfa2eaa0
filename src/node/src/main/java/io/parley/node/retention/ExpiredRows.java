package io.parley.node.retention;

import io.parley.node.state.WholeLog;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.WriteBatch;
import io.parley.retention.internal.RowQuery;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Erases expired entries whose rows are still in the tables of sinks. Thread-safe.
 *
 * <p>Suppose that a sale with the id 1 is written to a table on Monday, and then expires from the
 * log. On Friday the same sale is sent again, and that entry is erased. Monday's entry is an equal
 * copy and must go too, but the log has no body to show that. Its row still does, so the tables are
 * asked with a {@link RowQuery}.
 *
 * <p>This class deletes no row itself. It writes an ordinary erasure of each entry whose row was
 * found, and the sinks apply that like any other. An erasure stays for ever, so it also removes the
 * row from a table that is restored from a backup. The query's hash of the erased content can
 * therefore be forgotten.
 */
public final class ExpiredRows {
  private static final System.Logger LOG = System.getLogger(ExpiredRows.class.getName());

  /** Searches the tables of all sinks, and may block for that. */
  public interface Tables {
    /** Empty if a table cannot be asked now. */
    Optional<List<RowQuery.Found>> find(List<RowQuery> queries);
  }

  private final Writes writer;
  private final WholeLog whole;

  /** See {@link RetentionService#describeWith}. */
  private final Function<Entry, Consumer<WriteBatch>> describer;

  private volatile Tables tables = queries -> Optional.of(List.of());

  ExpiredRows(Writes writer, WholeLog whole, Function<Entry, Consumer<WriteBatch>> describer) {
    this.writer = writer;
    this.whole = whole;
    this.describer = describer;
  }

  /** Sets what searches the tables. Until then, no row is found. */
  public void findWith(Tables search) {
    tables = search;
  }

  /**
   * Erases the entries whose rows match the queries. It waits for the tables, and for its commit.
   *
   * @param time the time that the new erasures report: that of the erasure which asks for this, or
   *     0 for their own
   * @return false if a table could not be asked or the commit has failed, so that the caller must
   *     try again later
   */
  public boolean erase(List<RowQuery> queries, String reason, @Nullable String by, long time) {
    List<RowQuery.Found> rows = queries.isEmpty() ? List.of() : tables.find(queries).orElse(null);
    // Null means that a table could not be asked, so the caller must try again.
    if (rows == null || rows.isEmpty()) {
      return rows != null;
    }
    List<Consumer<WriteBatch>> erasures =
        rows.stream().map(row -> erasing(row, reason, by, time)).toList();
    Write<Boolean> write =
        RetentionService.writing(
            batch -> {
              erasures.forEach(one -> one.accept(batch));
              return true;
            });
    try {
      return writer.submit(write.operation(), write.bytes()).join();
    } catch (CompletionException e) {
      LOG.log(System.Logger.Level.DEBUG, "The rows of expired entries will be erased later", e);
      return false;
    }
  }

  /** Prepares the erasure of one row's entry. It may read the archive, so not on the writer. */
  private Consumer<WriteBatch> erasing(
      RowQuery.Found row, String reason, @Nullable String by, long time) {
    EntryRef ref = row.entry();
    // Site links need a description of the entry, which takes its header. The log may have cut
    // that, or have another entry under this ref, as the digest shows. The erasure itself needs
    // only the row, so it is written in any case.
    Optional<Consumer<WriteBatch>> description =
        whole
            .entry(ref, EntryFilter.ALL)
            .filter(header -> header.digest().equals(row.digest()))
            .map(describer);
    return batch -> {
      // Skip a stream that forbids erasure, and an entry that an earlier search has erased.
      if (CellKinds.locks(batch, row.stream()).lock(row.stream()) == null
          && batch.named(ErasureCell.KIND, ref.toString()).stream()
              .noneMatch(one -> one.target().equals(row.digest()))) {
        batch.write(
            stamp -> new ErasureCell(stamp, reason, by, row.digest(), null, List.of(), ref, time));
        description.ifPresent(one -> one.accept(batch));
      }
    };
  }
}
