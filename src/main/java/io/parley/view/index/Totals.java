package io.parley.view.index;

import io.parley.replica.ErasureCell;
import io.parley.view.Measure;
import io.parley.view.Window;
import io.parley.view.query.ResultPage;
import io.parley.view.query.Selection;
import io.parley.view.query.Total;
import io.parley.view.query.TotalsQuery;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Key;
import io.parley.view.rows.SortedRows.Row;
import java.nio.BufferUnderflowException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes one page of totals. It adds up the cells that lie wholly in a window, and reads rows
 * only for what they leave.
 */
final class Totals {
  private static final int CHUNK = 2048;

  /** A page ends after the window in which it has done the work of reading this many rows (I8). */
  private static final int MAX_WORK = 1_000_000;

  private static final int WORK_OF_A_QUERY = 50;

  /** For more keys with stale cells, one scan of the window is cheaper than their postings. */
  private static final int MAX_STALE_KEYS = 64;

  /** The stale cells of one window. */
  private record Stale(Set<Key> ids, Set<@Nullable String> keys) {}

  private final ViewReader reader;
  private final ViewReader.ClosedPeriods closed;
  private final Keys keys;
  private final ZoneId zone;
  private final List<Measure> measures;
  private final TotalsQuery query;
  private final Selection selection;
  private final List<Grain> grains;
  private final boolean needsExtremes;
  private long work;

  Totals(ViewReader reader, TotalsQuery query, ViewReader.ClosedPeriods closed) {
    this.closed = closed;
    this.reader = reader;
    this.keys = reader.keys;
    this.zone = reader.view.zone();
    this.measures = reader.view.values();
    this.query = query;
    this.selection = query.selection();
    List<Measure.Kind> kinds = query.values().stream().map(i -> measures.get(i).kind()).toList();
    this.needsExtremes = !List.of(Measure.Kind.COUNT, Measure.Kind.SUM).containsAll(kinds);
    this.grains =
        kinds.contains(Measure.Kind.UNIQUE)
            ? List.of()
            : Grain.serving(
                selection.needsKey() || query.by().contains(Selection.KEY),
                selection.needsFields() || query.by().stream().anyMatch(index -> index >= 0));
  }

  /** Where a page begins: at a time, and perhaps after a group of that time's window. */
  private record Place(long time, @Nullable List<@Nullable String> after) {
    String token() {
      Bytes.Writer out = new Bytes.Writer().fixed(time).natural(after == null ? 0 : 1);
      if (after != null) {
        after.forEach(out::text);
      }
      return ViewReader.token(out.toBytes());
    }

    static Place parse(String token, TotalsQuery query) {
      Bytes.Reader in = new Bytes.Reader(ViewReader.bytesOf(token));
      try {
        long time = in.fixed();
        List<@Nullable String> after = in.natural() == 0 ? null : new ArrayList<>();
        for (int i = 0; after != null && i < query.by().size(); i++) {
          after.add(in.text());
        }
        if (!in.hasMore() && time >= query.selection().from() && time <= query.selection().to()) {
          return new Place(time, after);
        }
      } catch (BufferUnderflowException | IllegalArgumentException | ArithmeticException e) {
        // As for one of another query.
      }
      throw ViewReader.wrongToken();
    }
  }

  ResultPage<Total> page(@Nullable String after, int limit) {
    Place place = after == null ? new Place(selection.from(), null) : Place.parse(after, query);
    List<Total> totals = new ArrayList<>();
    Window window = query.window();
    for (OptionalLong first = firstTime(place.time());
        first.isPresent();
        first = firstTime(place.time())) {
      if (totals.size() == limit || work > MAX_WORK) {
        return new ResultPage<>(totals, place.token());
      }
      long start = window == null ? selection.from() : reader.view.start(window, first.getAsLong());
      long end = window == null ? selection.to() : reader.view.end(window, start);
      long from = Math.max(start, selection.from());
      Groups groups =
          new Groups(
              measures, query, from <= place.time() ? place.after() : null, limit - totals.size());
      addWithClosed(groups, from, Math.min(end, selection.to()));
      totals.addAll(groups.totals(start, end));
      if (groups.hasMore()) {
        return new ResultPage<>(
            totals, new Place(from, totals.get(totals.size() - 1).group()).token());
      }
      place = new Place(end, null);
    }
    return new ResultPage<>(totals, null);
  }

  /** The first time from this one on that lies in an hour with entries. */
  private OptionalLong firstTime(long time) {
    if (time >= selection.to()) {
      return OptionalLong.empty();
    }
    OptionalLong hour = firstWindow(Grain.HOURS, Window.HOUR.start(time, zone), selection.to());
    return LongStream.concat(
            hour.stream().map(start -> Math.max(time, start)),
            closed.periods().tailMap(time).keySet().stream().limit(1).mapToLong(Long::longValue))
        .min();
  }

  private void addWithClosed(Groups groups, long from, long to) {
    long at = from;
    for (Map.Entry<Long, Long> period : closed.periods().subMap(from, to).entrySet()) {
      add(groups, at, period.getKey(), grains);
      closed
          .source()
          .read(
              period.getKey(),
              cell -> {
                ViewReader.requireWithinLimit(++work);
                if (selection.matches(cell.stream(), cell.site(), cell.key(), cell.fields())) {
                  groups.add(cell);
                }
              },
              row -> {
                if (selection.matches(
                    row.stream(), row.site(), row.reading().key(), row.reading().fields())) {
                  groups.add(row);
                }
              });
      at = period.getValue();
    }
    add(groups, at, to, grains);
  }

  private OptionalLong firstWindow(Grain grain, long from, long to) {
    count(0);
    return reader.rows.range(keys.cells(grain, from), keys.cells(grain, to), 1).stream()
        .mapToLong(row -> startOf(grain, row))
        .findFirst();
  }

  private void count(int rowsOfQuery) {
    work += WORK_OF_A_QUERY + rowsOfQuery;
    ViewReader.requireWithinLimit(work);
  }

  private long startOf(Grain grain, Row cell) {
    return new Bytes.Reader(cell.key().without(keys.cells(grain)).bytes()).fixed();
  }

  private void add(Groups groups, long from, long to, List<Grain> usable) {
    if (from >= to) {
      return;
    }
    if (usable.isEmpty()) {
      addRows(groups, reader.terms(selection), from, to, row -> true);
      return;
    }
    Grain grain = usable.get(0);
    List<Grain> finer = usable.subList(1, usable.size());
    long first = grain.window.start(from, zone) == from ? from : grain.window.end(from, zone);
    long last = grain.window.start(to, zone);
    if (first >= last) {
      add(groups, from, to, finer);
      return;
    }
    add(groups, from, first, finer);
    addCells(groups, grain, first, last);
    add(groups, last, to, finer);
  }

  private void addCells(Groups groups, Grain grain, long from, long to) {
    Map<Long, Stale> stale = new HashMap<>();
    Consumer<Row> add =
        row -> {
          Cell cell = Cell.decode(row.content(), measures);
          if (!selection.matches(cell.stream(), cell.site(), cell.key(), cell.fields())) {
            return;
          }
          if (needsExtremes && cell.sums().isStale()) {
            Stale ofWindow =
                stale.computeIfAbsent(
                    startOf(grain, row), start -> new Stale(new HashSet<>(), new HashSet<>()));
            ofWindow.ids().add(cell.id());
            ofWindow.keys().add(cell.key());
          } else {
            groups.add(cell);
          }
        };
    if (selection.needsKey()) {
      for (OptionalLong start = firstWindow(grain, from, to);
          start.isPresent();
          start = firstWindow(grain, start.getAsLong() + 1, to)) {
        Key ofKey = keys.cells(grain, start.getAsLong()).plus(Keys.hash(selection.key()));
        forEach(ofKey, ofKey.end(), add);
      }
    } else {
      forEach(keys.cells(grain, from), keys.cells(grain, to), add);
    }
    stale.forEach((start, cells) -> addStale(groups, grain, start, cells));
  }

  private void forEach(Key from, Key to, Consumer<Row> action) {
    for (Key at = from; ; ) {
      List<Row> chunk = reader.rows.range(at, to, CHUNK);
      count(chunk.size());
      chunk.forEach(action);
      if (chunk.size() < CHUNK) {
        return;
      }
      at = chunk.get(CHUNK - 1).key().next();
    }
  }

  private void addStale(Groups groups, Grain grain, long start, Stale cells) {
    long end = grain.window.end(start, zone);
    Predicate<ViewRow> isStale = row -> cells.ids().contains(Cell.of(grain, row, List.of()).id());
    if (cells.keys().contains(null) || cells.keys().size() > MAX_STALE_KEYS) {
      addRows(groups, reader.terms(selection), start, end, isStale);
      return;
    }
    for (String key : cells.keys()) {
      if (key != null) {
        List<Key> terms = List.of(keys.keyed(ErasureCell.hashOf(key)));
        addRows(groups, terms, start, end, isStale.and(row -> key.equals(row.reading().key())));
      }
    }
  }

  private void addRows(
      Groups groups, List<Key> terms, long from, long to, Predicate<ViewRow> wanted) {
    RowScan scan = new RowScan(reader.rows, keys, terms, Keys.before(to), Keys.before(from));
    while (scan.hasMore()) {
      List<ViewRow> chunk = scan.next(CHUNK);
      count(chunk.size());
      for (ViewRow row : chunk) {
        if (ViewReader.counts(selection, row) && wanted.test(row)) {
          groups.add(row);
        }
      }
    }
  }
}
