package io.parley.app.view.service;

import io.parley.app.view.Omissions;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What views need to know of their statements. The statement service implements it, so that views
 * do not depend on that service. Each method may block for seconds, and throws a {@link
 * ViewBehindException} if the statements cannot be found in time.
 */
public interface BilledPeriods {
  /**
   * As {@link View#read}, for any view. One with periods first learns what its statements have
   * billed.
   */
  default <T> View.Result<T> read(View view, boolean partial, Function<ViewReader, T> query) {
    return read(view, partial, Tolerance.EXPIRED, query);
  }

  <T> View.Result<T> read(
      View view, boolean partial, Tolerance accepted, Function<ViewReader, T> query);

  /**
   * The corrections among these whose event stays in the totals, because it was billed and is gone
   * without its credit. Call it within {@link #read}, for a view with a period.
   *
   * @throws ViewBehindException while a statement that is not final may still bring such a credit
   */
  List<ViewRow> lackingCredit(View view, ViewReader rows, List<ViewRow> corrections);

  /** What the totals of a view without periods would lack, apart from what has expired here. */
  Omissions omissions(View view, ViewReader rows, Selection selection);

  /** Prepares a query for totals of a view with a period. */
  Totals totals(View view, TotalsQuery query);

  /** The definition that a view's statements were made with, if it has any. */
  Optional<ViewDefinition> billedDefinition(String name);

  /**
   * How many entries and credits of a view with a period wait for a statement, by the name of each
   * period that has any.
   */
  SortedMap<String, Long> unbilled(View view);

  /** Refuses a change from a period on if that or a later one is closed. */
  void requireOpenFrom(String name, String from);

  /** Refuses a definition that cannot have statements, or does not fit those that exist. */
  void requireDefinable(String name, ViewDefinition definition);

  /** The definition of a view with a period, with the bounds that its statements have fixed. */
  ViewDefinition boundedDefinition(View view);

  /** The totals of one request, in which statements stand in for expired entries. */
  interface Totals {
    /** As {@link View#read}, with rows that follow the statements. */
    <T> View.Result<T> read(boolean allowsPartial, Function<ViewReader, T> action);

    /** As {@link ViewReader#totals}. Call it within {@link #read}. */
    ResultPage<Total> page(ViewReader rows, @Nullable String after, int limit);

    /** What the pages so far lack. Call it within {@link #read}. */
    Omissions omissions(ViewReader rows);
  }
}
