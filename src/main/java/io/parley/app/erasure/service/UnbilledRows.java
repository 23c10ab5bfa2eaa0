package io.parley.app.erasure.service;

import io.parley.app.erasure.service.Impact.ViewPeriod;
import io.parley.app.statement.Chain;
import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Selection;
import io.parley.app.view.service.View;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the rows that an erasure takes from one view before a statement has billed or credited
 * them.
 */
final class UnbilledRows {
  /** A view cannot look a row up by its entry, so this many pages are read to find the rest. */
  private static final int MAX_PAGES = 100;

  private final View view;
  private final Search search;
  private final Predicate<ViewRow> taken;

  /** The events' times of the counted rows that are taken. */
  private final Map<EntryRef, Long> found = new HashMap<>();

  /** The other rows that are taken, which corrections concern. */
  private final Map<EntryRef, ViewRow> revised = new HashMap<>();

  UnbilledRows(View view, Search search, Predicate<ViewRow> taken) {
    this.view = view;
    this.search = search;
    this.taken = taken;
  }

  /** Takes any row of the view that counts, or that a correction concerns. */
  void see(ViewRow row) {
    if (taken.test(row) && row.status() == ViewRow.Status.COUNTED) {
      found.put(row.ref(), row.reading().time());
    } else if (taken.test(row)) {
      revised.put(row.ref(), row);
    }
  }

  boolean isEmpty() {
    return found.isEmpty() && revised.isEmpty();
  }

  /**
   * Looks for the rows that it has not seen yet, and counts all by period.
   *
   * @param entries those that are erased, and that the view may count
   * @param unknown in each log, the last entry that may be erased although it is not listed
   */
  Map<ViewPeriod, Long> count(
      Chain chain, Collection<EntryRef> entries, Collection<EntryRef> unknown) {
    scan(chain, new HashSet<>(entries), unknown);
    Map<ViewPeriod, Long> counts = new TreeMap<>(Comparator.comparing(ViewPeriod::period));
    found.forEach(
        (entry, time) -> {
          Period period = view.definition().periodAt(time);
          if (!view.definition().excludes(period) && !entry.isCoveredBy(chain.cursor(period))) {
            counts.merge(new ViewPeriod(view.name(), period.name()), 1L, Long::sum);
          }
        });
    for (ViewRow row : revised.values()) {
      if (row.status() == ViewRow.Status.VOIDED && row.reading().rejection() == null) {
        Period period = view.definition().periodAt(row.reading().time());
        if (awaitsCredit(row, chain.cursor(period))) {
          counts.merge(new ViewPeriod(view.name(), period.name()), 1L, Long::sum);
        }
      }
    }
    return counts;
  }

  /** The next statement needs the row's values, to take them back. */
  private static boolean awaitsCredit(ViewRow row, VersionVector billed) {
    return row.ref().isCoveredBy(billed) && !row.isVoidedAt(billed);
  }

  /** Reads the newest rows first, and skips the periods that have billed all that is missing. */
  private void scan(Chain chain, Set<EntryRef> missing, Collection<EntryRef> unknown) {
    missing.removeAll(found.keySet());
    missing.removeAll(revised.keySet());
    long before = EventTime.MAX;
    String after = null;
    for (int pages = 0; !missing.isEmpty() || !unknown.isEmpty(); pages++) {
      if (pages == MAX_PAGES || !search.mayGoOn(view)) {
        search.incomplete.add(view.name());
        return;
      }
      ResultPage<ViewRow> page = read(before, after);
      page.items().forEach(this::see);
      page.items().forEach(row -> missing.remove(row.ref()));
      after = page.next();
      if (after == null) {
        return;
      }
      if (!page.items().isEmpty()) {
        ViewRow last = page.items().get(page.items().size() - 1);
        Period period = view.definition().periodAt(last.reading().time());
        if (Stream.concat(missing.stream(), unknown.stream())
            .allMatch(entry -> entry.isCoveredBy(chain.cursor(period)))) {
          before = period.start();
          after = null;
        }
      }
    }
  }

  private ResultPage<ViewRow> read(long before, @Nullable String after) {
    Selection earlier =
        new Selection(stream -> true, EventTime.MIN, before, null, Map.of(), Set.of());
    return view.read(false, reader -> reader.search(earlier, after, Search.PAGE)).value();
  }
}
