package io.parley.app.load;

import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Line;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Ties stored events to the rows of a file that have their ids. A row belongs to its
 * <b>partner</b>, whatever their content. An event that was stored without that id is a partner too
 * if it has the row's values in the id's columns, so a stream may get those columns late.
 */
final class Partners {
  /** The columns that the file lacks, of the partners that differ from their rows. */
  final Set<String> lackedColumns = new LinkedHashSet<>();

  /** Whether a partner has another key than the {@code --key} of this load. */
  boolean hasOtherKey;

  /** Further events with a row's id or number, for which the file has no row. */
  final List<Event> surplus = new ArrayList<>();

  private final FileRows file;
  private final LoadOptions options;

  /** The {@link FileRows#cells} of each partner as it was loaded, by the hash of its id. */
  private final HashTable cells = new HashTable();

  /** The {@link FileRows#number}s of those partners. */
  private final HashTable numbers = new HashTable();

  /** How many rows with each hash have such a partner. */
  private final HashTable rows = new HashTable();

  /** Those of them that differ from their row, or that a person has corrected. */
  private final Map<String, Event> differing = new HashMap<>();

  /** The partners that lack the id, by their {@link FileRows#number}. */
  private final Map<Long, Event> byColumns = new HashMap<>();

  private boolean empty = true;

  Partners(FileRows file, LoadOptions options) {
    this.file = file;
    this.options = options;
  }

  /** Returns whether a row has the event's id. */
  boolean matchById(Event event) {
    String id = event.id();
    long row = id == null ? 0 : file.rowWith(HashTable.hash(id));
    if (row != 0) {
      add(event, row);
    }
    return row != 0;
  }

  /** Makes an event with an id the partner of a row with this hash. */
  void add(Event event, long row) {
    String id = String.valueOf(event.id());
    if (file.hash(event.asLoaded()) != row || !event.original().isEmpty()) {
      differing.put(id, event);
      note(event);
    }
    rows.put(row, rows.get(row) + 1);
    numbers.put(file.number(event.asLoaded()), 1);
    cells.put(HashTable.hash(id), FileRows.cells(event.key(), event.asLoaded()));
    empty = false;
  }

  private void note(Event event) {
    String key = options.text(Option.KEY);
    lackedColumns.addAll(file.lackedColumns(event.asLoaded()));
    hasOtherKey |= key != null && event.key() != null && !key.equals(event.key());
  }

  /** Whether one row has the event's values in the columns that the user has named. */
  boolean mayMatch(Event event) {
    return options.has(Option.ID_FIELD)
        && !options.has(Option.ROW_IDS, Option.LINES)
        && file.rowWith(file.number(event.asLoaded())) != 0
        && file.isRelated(event, event.asLoaded());
  }

  /** Takes an event that {@link #mayMatch}. */
  void matchByColumns(Event event) {
    byColumns.merge(
        file.number(event.asLoaded()),
        event,
        (earlier, next) -> {
          surplus.add(rank(next) > rank(earlier) ? earlier : next);
          return rank(next) > rank(earlier) ? next : earlier;
        });
    note(event);
    empty = false;
  }

  /** The best partner counts, equals its row, and has a person's correction. */
  private int rank(Event event) {
    Map<?, ?> row = event.asLoaded();
    return (event.fields().isEmpty() ? 0 : 4)
        + (file.hash(row) == file.rowWith(file.number(row)) ? 2 : 0)
        + (event.original().isEmpty() ? 0 : 1);
  }

  boolean isEmpty() {
    return empty;
  }

  /** How many rows with this hash belong to the event with their id. */
  long rowsWith(long hash) {
    return rows.get(hash);
  }

  boolean has(Line line) {
    return cellsOf(line) != 0 || withoutId(line) != null;
  }

  private long cellsOf(Line line) {
    String id = line.id();
    return id == null ? 0 : cells.get(HashTable.hash(id));
  }

  /** The row's partner if that lacks its id; or null. */
  @Nullable Event withoutId(Line line) {
    return byColumns.isEmpty() || cellsOf(line) != 0
        ? null
        : byColumns.get(file.number(line.fields()));
  }

  /** The row's partner; null if it has none, or one with its id and values. */
  @Nullable Event of(Line line) {
    return differing.containsKey(line.id()) ? differing.get(line.id()) : withoutId(line);
  }

  /** Whether its partner was loaded with the row's values. */
  boolean hasSameValues(Line line) {
    Event partner = of(line);
    return partner == null
        ? cellsOf(line) != 0
        : file.hash(partner.asLoaded()) == file.hash(line.fields());
  }

  /** Whether it was loaded with the row's key and cells, perhaps in another order. */
  boolean hasSameCells(Line line) {
    Event partner = withoutId(line);
    return FileRows.cells(line.key(), line.fields())
        == (partner == null ? cellsOf(line) : FileRows.cells(partner.key(), partner.asLoaded()));
  }

  /** Returns the events that count and are left over after the last event. */
  Collection<Event> unclaimed() {
    List<Event> all = new ArrayList<>(surplus);
    byColumns.forEach(
        (number, event) -> {
          if (numbers.get(number) != 0) {
            all.add(event);
          }
        });
    all.removeIf(event -> event.fields().isEmpty());
    return all;
  }
}
