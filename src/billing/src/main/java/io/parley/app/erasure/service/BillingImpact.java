package io.parley.app.erasure.service;

import io.parley.app.erasure.service.Impact.ViewPeriod;
import io.parley.app.statement.Line;
import io.parley.app.statement.Statement;
import io.parley.app.statement.Summary;
import io.parley.app.statement.Tally;
import io.parley.app.statement.service.Books;
import io.parley.app.statement.service.StatementReader.StoredLine;
import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.app.view.index.Cell;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.rows.Position;
import io.parley.app.view.service.View;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Works out what an erasure does to the money of one view, from the rows that it takes.
 *
 * <p>A counted row that no statement has read is never billed. A billed row that was voided since
 * is never credited. Any other billed row leaves the totals at once, but returns if they are later
 * taken from its statement: a line has only the sums of each <b>group</b> of rows with one stream,
 * site and fields, so totals can leave out only whole groups.
 */
final class BillingImpact {
  private static final int PAGE = 1000;

  /** A line of a statement, and those of its rows that are erased. */
  record BilledLine(Statement statement, StoredLine stored, List<ViewRow> erased) {
    /** Whether one of the erased rows has given a group the text of a {@code latest} value. */
    boolean quotes(int value) {
      Set<String> positions =
          erased.stream()
              .map(row -> Position.of(row.reading().time(), row.stamp()).toString())
              .collect(Collectors.toSet());
      return stored.line().groups().stream()
          .anyMatch(group -> positions.contains(group.sums().parts(value)));
    }
  }

  private record Group(String stream, @Nullable String site, List<List<String>> fields) {}

  private final View view;
  final Books books;
  private final Impact impact;
  private final Predicate<ViewRow> hasErasedKey;

  /** The erased rows that were added, so that none counts twice. */
  private final Set<EntryRef> seen = new HashSet<>();

  /**
   * The erased rows by the first statement that has read them, and then by the key of their line.
   */
  private final Map<Statement, Map<String, List<ViewRow>>> billed = new LinkedHashMap<>();

  /**
   * @param hasErasedKey selects the rows whose view key is being erased. They never return, because
   *     totals leave out all groups of an erased key
   */
  BillingImpact(View view, Books books, Impact impact, Predicate<ViewRow> hasErasedKey) {
    this.view = view;
    this.books = books;
    this.impact = impact;
    this.hasErasedKey = hasErasedKey;
  }

  /** Adds the rows of any status whose entries have a key, and are in these streams. */
  void addKey(String key, Predicate<String> streams) {
    Selection selection =
        new Selection(any -> true, EventTime.MIN, EventTime.MAX, key, Map.of(), Set.of());
    String next = null;
    do {
      String after = next;
      ResultPage<ViewRow> page =
          view.read(false, reader -> reader.mentioning(selection, after, PAGE)).value();
      page.items().stream()
          .filter(row -> key.equals(row.entryKey()) && streams.test(row.stream()))
          .forEach(this::add);
      next = page.next();
    } while (next != null);
  }

  /** Adds the rows that the view has of these erased entries. */
  void addAll(List<Entry> entries) {
    List<EntryRef> places =
        entries.stream()
            .filter(one -> view.definition().reads(one.stream()))
            .map(EntryRef::of)
            .toList();
    if (!places.isEmpty()) {
      view.read(false, reader -> reader.rowsAt(places)).value().forEach(this::add);
    }
  }

  private void add(ViewRow row) {
    Period period = view.definition().periodAt(row.reading().time());
    if (row.reading().rejection() != null
        || view.definition().excludes(period)
        || !seen.add(row.ref())) {
      return;
    }
    // The cursor tells which entries the period's statements have read so far.
    VersionVector cursor = books.chain().cursor(period);
    boolean read = row.ref().isCoveredBy(cursor);
    // A row that was billed and then voided awaits a credit, which the erasure makes impossible. No
    // statement has billed that change, so it counts as unbilled too.
    if (row.status() == ViewRow.Status.VOIDED && read && !row.isVoidedAt(cursor)) {
      count(impact.unbilled(), period, 1);
      count(impact.uncredited(), period, 1);
    } else if (row.status() == ViewRow.Status.COUNTED && !read) {
      count(impact.unbilled(), period, 1);
    }
    if (read && !hasErasedKey.test(row)) {
      books.chain().of(period).stream()
          .filter(one -> row.ref().isCoveredBy(one.summary().cursor()))
          .findFirst()
          .ifPresent(
              statement ->
                  billed
                      .computeIfAbsent(statement, first -> new TreeMap<>())
                      .computeIfAbsent(Tally.keyOf(row), first -> new ArrayList<>())
                      .add(row));
    }
  }

  private void count(Map<ViewPeriod, Long> counts, Period period, long entries) {
    counts.merge(new ViewPeriod(view.name(), period.name()), entries, Long::sum);
  }

  /** Reads the lines of the rows that were added. */
  void forEachLine(Consumer<BilledLine> action) {
    billed.forEach(
        (statement, byKey) ->
            byKey.forEach(
                (key, rows) ->
                    books
                        .reader()
                        .line(statement, key)
                        .ifPresent(line -> action.accept(new BilledLine(statement, line, rows)))));
  }

  /**
   * Counts the erased rows of a line that would return to the totals when the period's entries
   * expire, and its totals are taken from the statement.
   *
   * <p>For example, January's line for cy has one group with two sales, of 2 and 3. If only the
   * first is erased, the totals show 3 for now. The line has nothing but the sum, so they later
   * show 5 again, and this counts one row. If both are erased, the group is left out, and none
   * returns.
   */
  void countReturning(BilledLine line, RemovalSet removals) {
    Map<Group, Long> returning =
        line.erased().stream()
            .filter(row -> row.status() == ViewRow.Status.COUNTED)
            .collect(
                Collectors.groupingBy(
                    row -> groupOf(row, line), HashMap::new, Collectors.counting()));
    // A line with less detail does not list the groups by their fields, so all its rows count.
    if (line.stored().line().detail() == Line.Detail.FIELDS) {
      for (Cell cell : line.stored().line().groups()) {
        // This removes the group only if the line counts exactly as many rows in it as are erased.
        returning.remove(new Group(cell.stream(), cell.site(), cell.fields()), cell.sums().count());
      }
      Summary summary = line.statement().summary();
      String key = line.stored().line().key();
      // The counts differ too if cy's first sale was erased last week, and the second is now.
      // So look which groups still have a row in the view.
      if (key != null
          && !returning.isEmpty()
          && hasErasureSince(summary, removals)
          && hasNoExpiredRow(summary, removals)) {
        Set<Group> staying = new HashSet<>();
        books.forEachEntry(
            line.statement(),
            key,
            row -> {
              if (!seen.contains(row.ref())) {
                staying.add(groupOf(row, line));
              }
            });
        returning.keySet().retainAll(staying);
      }
    }
    returning
        .values()
        .forEach(entries -> count(impact.staysInTotals(), line.statement().period(), entries));
  }

  /**
   * Whether rows may have been erased since the statement counted them. If not, its counts hold.
   */
  private static boolean hasErasureSince(Summary summary, RemovalSet removals) {
    return removals.erasures().latest >= summary.place().opened();
  }

  /**
   * Whether all expiries end before the statement's earliest row. An expired row has left the view
   * too, and would be taken for an erased one.
   */
  private boolean hasNoExpiredRow(Summary summary, RemovalSet removals) {
    return removals.expiries().latestOf(view.definition(), stream -> true)
        < summary.figures().earliest();
  }

  /** A row's group in a line. The view may have more fields by now than the statement knows. */
  private static Group groupOf(ViewRow row, BilledLine line) {
    int fields = line.statement().heading().definition().fields().size();
    return new Group(row.stream(), row.site(), row.reading().fields().subList(0, fields));
  }
}
