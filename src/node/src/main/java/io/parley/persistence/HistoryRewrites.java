package io.parley.persistence;

import io.parley.persistence.cell.CellBounds;
import io.parley.persistence.cell.TimestampWriter;
import io.parley.persistence.index.IndexWriter;
import io.parley.persistence.log.Origins;
import io.parley.persistence.log.RecentSummaries;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.lookup.LookupKeeper;
import io.parley.persistence.view.Rewrites;
import io.parley.replica.Cell;
import io.parley.replica.Reissue;
import io.parley.replica.Restamping;
import io.parley.replica.Store;
import io.parley.replica.Truncation;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.function.Consumer;

/**
 * Changes cells that are already stored, for {@link JpaStore}: it gives them other stamps, removes
 * the end of a log, or restores damaged rows.
 *
 * <p>Each method runs one transaction, and invalidates what the store remembers about the old rows.
 * Only the store's writer may call it.
 */
final class HistoryRewrites {
  private final Commits commits;
  private final LookupKeeper keeper;
  private final Origins origins;
  private final IndexWriter indexWriter;
  private final RecentSummaries summaries;
  private final CellBounds bounds;

  HistoryRewrites(
      Commits commits,
      LookupKeeper keeper,
      Origins origins,
      IndexWriter indexWriter,
      CellBounds bounds) {
    this.commits = commits;
    this.keeper = keeper;
    this.origins = origins;
    this.indexWriter = indexWriter;
    this.summaries = indexWriter.summaries();
    this.bounds = bounds;
  }

  /** Runs a transaction that restores the rows of these cells. */
  void repair(List<? extends Cell> cells, Consumer<EntityManager> work) {
    bounds.include(cells);
    keeper.rewrite(() -> commits.repair(work));
    summaries.clear();
  }

  /**
   * Implements {@link Store#restamp}. It changes only named cells, so the indexes of entries and
   * their summaries stay valid.
   */
  void restamp(Restamping restamping) {
    bounds.forgetTimestamps(restamping.state().origin());
    commits.rewrite(em -> new TimestampWriter(em, origins).write(restamping));
  }

  /** Implements {@link Store#reissue}. */
  void reissue(Reissue reissue) {
    bounds.forgetTimestamps(reissue.restamping().state().origin());
    rewrite(suffix -> suffix.reissue(reissue));
  }

  /** Implements {@link Store#truncate}. */
  void truncate(Truncation truncation) {
    rewrite(suffix -> suffix.truncate(truncation));
  }

  /**
   * Changes the end of a log, and counts that in {@link Rewrites}, which outdates the indexes of
   * views.
   */
  private void rewrite(Consumer<SuffixWriter> change) {
    // This lookup leaves out damaged entries instead of failing, so that damage elsewhere
    // cannot block the rewrite.
    EntryLookup lookup = EntryLookup.despiteDamage(keeper);
    keeper.rewrite(
        () ->
            commits.rewrite(
                em -> {
                  Rewrites.count(em);
                  change.accept(new SuffixWriter(em, origins, indexWriter, lookup));
                }));
    summaries.clear();
  }
}
