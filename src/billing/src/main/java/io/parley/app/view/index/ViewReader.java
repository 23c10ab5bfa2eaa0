package io.parley.app.view.index;

import io.parley.app.view.EventTime;
import io.parley.app.view.Omissions;
import io.parley.app.view.Period;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.columns.ViewIndex;
import io.parley.app.view.query.EntryOrder;
import io.parley.app.view.query.Filter;
import io.parley.app.view.query.Label;
import io.parley.app.view.query.Match;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.rows.Key;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Answers queries for totals and rows from one {@link Build} of a view. Each query sees the index
 * as it is at that moment. To get the next page, pass {@link ResultPage#next} as {@code after}.
 */
public final class ViewReader {
  /**
   * Periods whose rows are no longer complete, and what stands in for them.
   *
   * @param periods the end of each by its start. A query must not divide any of them
   */
  public record ClosedPeriods(NavigableMap<Long, Long> periods, Source source) {
    static final ClosedPeriods NONE =
        new ClosedPeriods(Collections.emptyNavigableMap(), (start, cells, rows) -> {});

    /**
     * Gives the sums of a period's statements, and the rows that are in none of them. A credit has
     * negative sums.
     */
    public interface Source {
      void read(long start, Consumer<Cell> cells, Consumer<ViewRow> rows);
    }
  }

  final Build build;
  final ViewDefinition view;
  final ViewIndex index;
  final List<ErasureCell> masked;

  ViewReader(Build build) {
    this.build = build;
    this.view = build.view;
    this.index = build.index;
    this.masked = build.masked;
  }

  /** Whether a row is among those of {@link Backlog#MASKED}. */
  public boolean isErased(ViewRow row) {
    return !masked.isEmpty() && masked.stream().anyMatch(row::isErasedBy);
  }

  /**
   * Whether the build is still the view's current one. Check it after a query: if the build was
   * closed or replaced meanwhile, the result may be wrong.
   */
  public boolean isCurrent() {
    return index.isOpen() && !build.superseded;
  }

  /** Whether no row before this time waits for a {@link Rereading}. */
  public boolean isRightBefore(long time) {
    return build.rereading.allows(time);
  }

  /**
   * Whether a voided event from this time on may be counted, because a version of it was gone
   * before any node had read it. A view with periods says that in its accounts.
   */
  public boolean mayCountVoided(long from) {
    // The time is 0 if nothing was unread, which must not match a range that begins at or before 0.
    long since = Math.max(1, from);
    return view.period() == null
        && (build.traces().unreadExpired() >= since
            || (build.traces().unreadErased() >= since && countsCorrectedIdentity()));
  }

  /**
   * Whether an entry counts although a correction names its identity. Only the corrected entry can
   * tell whether that is a rival, or a later event that has reused the id.
   */
  private boolean countsCorrectedIdentity() {
    String after = null;
    do {
      ResultPage<ViewRow> page = revised(after, ViewLimits.GROUPS);
      if (events(page.items().stream().map(ViewRow::event).collect(Collectors.toSet()))
          .values()
          .stream()
          .flatMap(List::stream)
          .anyMatch(row -> row.status() == ViewRow.Status.COUNTED && row.identity() != null)) {
        return true;
      }
      after = page.next();
    } while (after != null);
    return false;
  }

  /**
   * Whether some rows have words that were split in another way, so that a search may miss them.
   */
  public boolean hasOldWords() {
    return build.rereading.hasOldWords();
  }

  /** A page of totals, in the query's order. */
  public ResultPage<Total> totals(TotalsQuery query, @Nullable String after, int limit) {
    return totals(query, ClosedPeriods.NONE, after, limit);
  }

  /** A page of totals, with the figures of closed periods taken from their statements. */
  public ResultPage<Total> totals(
      TotalsQuery query, ClosedPeriods closed, @Nullable String after, int limit) {
    if (limit < 1 || limit > ViewLimits.GROUPS) {
      throw new InvalidInputException("limit: got " + limit + ", want 1 to " + ViewLimits.GROUPS);
    }
    return new Totals(this, query, closed).page(after, limit);
  }

  /** The counted entries, newest first by their own times. */
  public ResultPage<ViewRow> search(Selection selection, @Nullable String after, int limit) {
    return search(selection, EntryOrder.NEWEST, after, limit);
  }

  public ResultPage<ViewRow> search(
      Selection selection, EntryOrder order, @Nullable String after, int limit) {
    return new RowSearch(this)
        .page(
            selection,
            RowSearch.match(selection),
            true,
            order,
            row -> counts(selection, row),
            after,
            limit);
  }

  /** The rejected entries and the conflicts, newest first. Only streams and times select them. */
  public ResultPage<ViewRow> rejected(Selection selection, @Nullable String after, int limit) {
    return new RowSearch(this).page(selection, Match.of(List.of(Keys.LISTED)), false, after, limit);
  }

  /**
   * The rows of any status with a selection's fields, and with its key as the view's or their own.
   */
  public ResultPage<ViewRow> mentioning(Selection selection, @Nullable String after, int limit) {
    return new RowSearch(this).page(selection, RowSearch.match(selection), false, after, limit);
  }

  /** The rows of these entries, as far as the view has any. */
  public List<ViewRow> rowsAt(Collection<EntryRef> entries) {
    return build.rowsAt(entries);
  }

  /** The rows of corrections and those that they have voided, newest first. */
  public ResultPage<ViewRow> revised(@Nullable String after, int limit) {
    return new RowSearch(this)
        .page(Selection.ALL, Match.of(List.of(Keys.REVISED)), false, after, limit);
  }

  /**
   * Counts the rejected entries and conflicts that totals may lack. Only the slice, streams, key,
   * site and times select them. A rejected entry without a readable time or key may have any.
   */
  public Counts omitted(Selection selection) {
    return new OmittedEntries(this).count(selection);
  }

  /**
   * As {@link #omitted}. A slice of keys also learns whether entries of unknown keys are left out.
   */
  public Omissions omissions(Selection selection) {
    Counts counts = omitted(selection);
    return new Omissions(counts.rejected(), counts.conflicts(), Set.of())
        .with(Omissions.Doubt.UNKNOWN_KEY, new OmittedEntries(this).hasUnknownKey(selection));
  }

  /** Passes over the rejected entries and the conflicts. Only the slice and streams select them. */
  public void forEachListed(Selection selection, Consumer<ViewRow> action) {
    index.read(
        snapshot -> {
          snapshot.forEachRow(
              RowSearch.match(selection.slice(), Keys.LISTED),
              EventTime.MIN,
              EventTime.MAX,
              chunk ->
                  build.rows(chunk).stream()
                      .filter(row -> selection.streams().test(row.stream()))
                      .filter(row -> isVisible(selection.slice(), row))
                      .forEach(action));
          return true;
        });
  }

  /** Whether a row is in a slice and not erased. */
  boolean isVisible(Slice slice, ViewRow row) {
    return slice.has(keyOf(row), row.site()) && !isErased(row);
  }

  /** The view's key of a row. A rejected reading lacks it if its period takes the entry's own. */
  @Nullable String keyOf(ViewRow row) {
    Reading reading = row.reading();
    return reading.rejection() != null && view.at(reading.time()).key() == null
        ? row.entryKey()
        : reading.key();
  }

  /**
   * The number of counted entries by the start of their period. A view without periods has one
   * number.
   */
  public Map<Long, Long> countByPeriod(Selection selection) {
    TotalsQuery query = new TotalsQuery(selection, view.period(), List.of(), List.of(), List.of());
    return new Totals(this, query, ClosedPeriods.NONE).countByWindow();
  }

  /** Whether a correction concerns this period. */
  public boolean hasRevisedRows(Period period) {
    return build.corrected.containsKey(period.start()) || has(Keys.REVISED, during(period), false);
  }

  private static Selection during(Period period) {
    return new Selection(stream -> true, period.start(), period.end(), null, Map.of(), Set.of());
  }

  /**
   * Whether a counted entry of the selected streams and times has a shortened text in this field.
   */
  public boolean hasShortened(Selection selection, int field) {
    return has(Keys.shortened(field), selection, true);
  }

  private boolean has(Key term, Selection selection, boolean counted) {
    return !new RowSearch(this)
        .page(selection, RowSearch.match(selection.slice(), term), counted, null, 1)
        .items()
        .isEmpty();
  }

  /** As {@link PeriodRows#withEvents}. */
  public Map<Key, List<ViewRow>> events(Set<Key> events) {
    return new PeriodRows(this).withEvents(events);
  }

  /** The rows of these entries. Each comes with an event time, which its row must have too. */
  public List<ViewRow> rowsOf(List<Map.Entry<Stamp, Long>> entries) {
    Set<Map.Entry<Stamp, Long>> wanted = Set.copyOf(entries);
    List<Key> names = wanted.stream().map(one -> Keys.row(one.getKey())).toList();
    return build.rows(index.read(snapshot -> snapshot.named(names))).stream()
        .filter(row -> wanted.contains(Map.entry(row.stamp(), row.reading().time())))
        .toList();
  }

  private boolean counts(Selection selection, ViewRow row) {
    return row.status() == ViewRow.Status.COUNTED
        && selects(selection, row.label(Label.ALWAYS), row.reading().values());
  }

  /** Tests all but the time and the words; see {@link Filter#passes}. */
  boolean selects(Selection selection, Label label, List<List<String>> values) {
    Filter filter = selection.filter();
    return selection.matches(label.stream(), label.site(), label.key(), label.fields())
        && (filter == null || filter.passes(label, values));
  }

  /** The token that continues a search after this row. */
  public static String after(EntryOrder order, ViewRow row) {
    return order.after(row.reading().values(), row.position());
  }
}
