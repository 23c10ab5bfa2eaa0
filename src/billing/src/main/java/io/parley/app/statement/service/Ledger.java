package io.parley.app.statement.service;

import io.parley.app.statement.Chain;
import io.parley.app.statement.History;
import io.parley.app.statement.RowsChangedException;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.statement.Unbilled;
import io.parley.app.statement.service.PeriodReviewer.Review;
import io.parley.app.view.ClosedBounds;
import io.parley.app.view.Fate;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows;
import io.parley.app.view.index.RemovalSet.Expiries;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.query.Slice;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.SiteReports.Shortfall;
import io.parley.app.view.service.View;
import io.parley.app.view.service.ViewBehindException;
import io.parley.app.view.service.Views;
import io.parley.crdt.VersionVector;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of one view so that they agree with the view's statements.
 *
 * <p>A <b>view</b> has a row for each log entry of some streams. A <b>statement</b> is a signed
 * total of those rows for one billing period, and a view's statements form its {@link Chain}. A
 * statement is <b>final</b> (in the code, sealed) once no concurrent statement can replace it.
 *
 * <p>Rows and statements can drift apart, because entries expire or are erased after they were
 * billed. For example, a duplicate of a billed entry would begin to count once the billed entry is
 * gone. So a read takes three steps:
 *
 * <ol>
 *   <li>{@link #keepBounds} gives the view the start and end of each closed period, which must not
 *       move even if the rules of its time zone change.
 *   <li>{@link #follow} has the {@link Reconciler} adjust the rows to what the final statements
 *       have billed.
 *   <li>{@link #read} runs the caller's query on the adjusted rows.
 * </ol>
 *
 * <p>The other methods give such a query its inputs: what was billed ({@link #history}), what is
 * still to be billed ({@link #unbilled}), and what is gone or has not arrived from a site ({@link
 * #unseen}). {@link PeriodReviewer} uses them to decide when a statement is due.
 *
 * <p>Thread-safe.
 */
final class Ledger {
  final Statements.Parts parts;
  final View view;
  final Views views;
  final SiteSummaries siteSummaries = new SiteSummaries();
  final PeriodReviewer reviewer = new PeriodReviewer(this);
  final StatementReader reader;
  private final Reconciler reconciler;
  private volatile long generation;

  /** The result of the last background review, which retention and metrics read without a query. */
  volatile Review reviewed = Review.NONE;

  /** When the pause after the last review ends. Only the background work uses it. */
  long nextReview;

  /** What keeps the earliest due period from closing by itself, as of that review. */
  volatile @Nullable String gaps;

  Ledger(Statements.Parts parts, View view, StatementReader reader) {
    this.parts = parts;
    this.view = view;
    this.views = parts.views();
    this.reader = reader;
    this.reconciler = new Reconciler(view, reader);
  }

  /**
   * The definition of the view, with the bounds of its closed periods as of the last call of {@link
   * #keepBounds}.
   */
  ViewDefinition definition() {
    return view.definition();
  }

  /**
   * Drops cached results if the store's generation has changed. A version may then belong to
   * another entry than before, as after a fork was resolved.
   */
  void reloaded(long current) {
    if (generation != current) {
      generation = current;
      reviewer.backlogs.clear();
      reviewed = Review.NONE;
    }
  }

  /**
   * Gives the view the bounds of the chain's periods, and returns the chain. Call it before reading
   * the view, which rebuilds its rows if the bounds differ from those that it has used.
   */
  Chain keepBounds(Chain chain) {
    view.keep(chain.fits(definition()) ? chain.bounds(definition()) : ClosedBounds.NONE);
    return chain;
  }

  /**
   * Adjusts the rows to the final statements, unless the definition no longer fits them; see {@link
   * Reconciler#follow}.
   */
  void follow(ViewReader rows, Chain chain, boolean background) {
    if (Catalog.obstacle(chain, definition()) == null) {
      VersionVector upTo = view.cursor();
      reconciler.follow(
          rows, history(chain.sealed()), chain, upTo, background, this::hasAllEntries);
    }
  }

  /**
   * Whether all entries that a statement has billed are certain to be neither expired nor erased.
   */
  private boolean hasAllEntries(Statement statement) {
    Summary summary = statement.summary();
    return (summary.figures().entries() == 0
            || summary.figures().earliest() > expiredUpTo(stream -> true))
        && views.removals().erasures().all().stream()
            .allMatch(one -> one.version() <= summary.cursor().get(one.origin()));
  }

  /** As {@link View#read}, with rows that follow the final statements. */
  <T> View.Result<T> read(
      Chain chain, boolean partial, Tolerance accepted, Function<ViewReader, T> query) {
    // A statement by a new definition must not be compared with rows of the old one.
    long closed =
        chain.all().stream().mapToLong(one -> one.period().end()).max().orElse(Long.MIN_VALUE);
    try {
      return view.read(
          partial,
          accepted.needing(closed),
          rows -> {
            if (rows.isRightBefore(closed)) {
              follow(rows, chain, false);
            }
            return query.apply(rows);
          });
    } catch (RowsChangedException e) {
      throw new ViewBehindException("view \"%s\": %s".formatted(view.name(), e.getMessage()));
    }
  }

  /**
   * What a chain has billed. It names the statements whose entries may have expired or been erased,
   * because the rows alone cannot tell what those have billed.
   */
  History history(Chain chain) {
    long gone = Math.max(expiredUpTo(stream -> true), views.removals().erasures().latest);
    // Nothing that was appended after "gone" has expired or been erased. A statement has the
    // earliest timestamp of its billed entries, but not that of its voided ones. So one with
    // voided entries is included as soon as anything is gone.
    List<Statement> lacking =
        chain.all().stream()
            .filter(
                one ->
                    (one.summary().figures().entries() > 0
                            && one.summary().figures().earliest() <= gone)
                        || (gone > 0 && one.summary().account().total().count(Fate.VOIDED) > 0))
            .toList();
    return new History(definition(), chain, lacking, reader);
  }

  /**
   * What the next statement of a period would bill and credit, if it read the log up to {@code
   * upTo}.
   */
  Unbilled unbilled(ViewReader rows, Chain chain, Period period, VersionVector upTo) {
    return new Unbilled(history(chain), new PeriodRows(rows), period, upTo, Slice.ALL);
  }

  /** The sites that feed the view. */
  List<SiteReports.Sent> sites() {
    return parts.sites().of(definition());
  }

  /** The entries of the view's sites that have not reached this cluster. */
  List<Shortfall> shortfalls() {
    return parts.sites().shortfalls(definition());
  }

  /**
   * The greatest timestamp of an expired entry in those of the view's streams that are selected.
   */
  long expiredUpTo(Predicate<String> streams) {
    return views.removals().expiries().latestOf(definition(), streams);
  }

  /** The entries that belong in the accounts of statements, but have no row in the view. */
  Unseen unseen(ViewReader rows, Chain chain) {
    return new Unseen(
        views, view, new PeriodRows(rows).traces(), shortfalls(), expiredBefore(chain), true);
  }

  /**
   * The latest timestamp of an entry that had expired before the view was defined or first billed;
   * or 0. It is derived from the expiry records, because earlier releases did not store it with the
   * view.
   */
  long expiredBefore(Chain chain) {
    long defined = view.stored().time();
    long since =
        chain.all().isEmpty()
            ? defined
            : Math.min(defined, chain.all().get(0).summary().place().opened());
    ViewDefinition definition = definition();
    return views
        .removals()
        .expiries()
        .latest(cell -> cell.timestamp() < since && Expiries.isOf(definition, cell));
  }
}
